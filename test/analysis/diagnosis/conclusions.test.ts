// The page draws no conclusion that another cause with the same logs would make false.
import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

describe('a node that is silent while its peers time out', () => {
  it.each(['heartbeat to peer db-3 failed: i/o timeout', 'peer db-3: read timed out'])(
    'may be paused or cut off: %s',
    async (complaint) => {
      const isOut = (s: number) => s >= 200 && s < 260;
      const peer = (n: number) =>
        logOf(400, (s) => [`INFO applied batch ${s + n}`, isOut(s) && `WARN ${complaint}`]);
      const silent = logOf(400, (s) => !isOut(s) && `INFO applied batch ${s}`);
      const { verdict, findings } = await diagnoseFiles({
        'db-1.log': peer(1),
        'db-2.log': peer(2),
        'db-3.log': silent,
      });
      expect(verdict).toMatch(/^db-3 logged nothing from 08:03:19 to 08:04:20/);
      expect(findings[0]).toMatchObject({
        confidence: 0.6,
        title: expect.stringContaining('fits process-pause and network-partition'),
      });
    },
  );
});

describe('a root cause', () => {
  const crash = {
    'api.log': logOf(303, (s) => (s < 302 ? 'INFO order saved in 4 ms' : 'FATAL cannot go on, exiting')),
    'web.log': logOf(400, (s) =>
      s <= 302 ? 'INFO page served' : 'ERROR cannot reach api: connection refused',
    ),
  };
  const db = (fromS: number, error: string) =>
    logOf(400, (s) => (s >= fromS && s % 5 === 0 ? `ERROR ${error}` : `INFO checkpoint ${s} done`));

  it('is named if it is the only basic problem', async () => {
    expect((await diagnoseFiles({ ...crash, 'db.log': db(Infinity, '') })).verdict).toMatch(
      /^Root cause: api/,
    );
  });

  it.each([
    [320, 'could not write block: No space left on device'],
    [380, 'could not write block: No space left on device'],
    [300, 'write failed: No space left on device'],
    [350, 'x509: certificate has expired or is not yet valid'],
  ])('is not named beside a second one that is stamped %i s: %s', async (fromS, error) => {
    expect((await diagnoseFiles({ ...crash, 'db.log': db(fromS, error) })).verdict).not.toContain(
      'Root cause',
    );
  });
});

describe('a phrase in an info line', () => {
  const patternsOf = async (line: (s: number) => string) => {
    const log = Array.from({ length: 400 }, (_, s) => `${line(s)}\n`).join('');
    const { findings = [], verdict } = await diagnoseFiles({ 'bot.log': log });
    return { patterns: findings.map(({ pattern }) => pattern), verdict };
  };
  const isLate = (s: number) => s > 300 && s % 10 === 0;
  const plain = (text: string) => (s: number) => `${timeAt(s)} INFO ${isLate(s) ? text : 'session opened'}`;
  const json = (members: object) => (s: number) =>
    JSON.stringify({ time: timeAt(s), level: 'info', msg: 'session opened', ...(isLate(s) && members) });

  it.each([
    ['double quotes', plain('user asked: how do I fix "No space left on device" on my laptop?')],
    ['single quotes', plain("search for 'java.lang.OutOfMemoryError: Java heap space' gave 12 hits")],
    ['a field', plain('ticket created title="deadlock detected in my app"')],
    ['a subject', plain('ticket 306 created with subject: No space left on device')],
    ['a chat', plain('chat message from bob: my job failed, it is out of memory')],
    ['a JSON member', json({ msg: 'ticket created', title: 'No space left on device' })],
    ['a quotation in a JSON message', json({ msg: 'indexed the page "No space left on device"' })],
    ['words of failed work', plain('user asked: "why has my payment job failed again"')],
  ])('states nothing in %s', async (_, line) => {
    const { patterns, verdict } = await patternsOf(line);
    expect(patterns).toEqual([]);
    expect(verdict).toMatch(/^No (?:failure|incident)/);
  });

  it.each([
    ['without quotes', plain('write: No space left on device')],
    ['as an error', plain('retrying err="No space left on device"')],
    ['after a failure', plain('write failed: "No space left on device"')],
    ['as the message', json({ msg: 'No space left on device' })],
    ['in the member error', json({ msg: 'retrying', error: 'No space left on device' })],
  ])('counts %s', async (_, line) => {
    expect((await patternsOf(line)).patterns).toEqual(['disk-full']);
  });
});

describe('a new start', () => {
  it.each(['Drain complete, goodbye', 'applied entry 7'])(
    'is told with the line before it, and is no crash: %s',
    async (last) => {
      const life = (s: number) => (s % 200 === 0 ? 'INFO Starting PostgreSQL 16.4' : `INFO served read ${s}`);
      const log = logOf(400, (s) => (s === 170 ? `INFO ${last}` : (s < 170 || s >= 200) && life(s)));
      const { page } = await diagnoseFiles({ 'db.log': log }, { detail: 'full' });
      expect(page).toContain(
        `db logged a new start at 08:03:20 (previous record: 08:02:50); last line before: "${last}"`,
      );
      expect(page).not.toMatch(/crash|no shutdown/);
    },
  );

  it.each([[[110]], [[110, 160, 210, 260]]])('at %j ends the tenure of a leader', async (starts) => {
    const node = (says: Record<number, string>, restarts: number[] = []) =>
      logOf(600, (s) => [
        (s === 0 || restarts.includes(s)) && 'INFO server is serving on port=7000',
        s in says && `INFO ${says[s]}`,
        s % 3 === 0 &&
          !restarts.some((start) => s > start - 8 && s <= start) &&
          `INFO applied entry index=${s}`,
      ]);
    const { page } = await diagnoseFiles({
      'n1.log': node({ 2: 'Node becomes leader', 501: 'Node becomes leader' }, starts),
      'n2.log': node({ 115: 'Node becomes leader', 500: 'Node stepped down' }),
    });
    expect(page).toContain('n1 from 08:00:02, then n2 from 08:01:55, then n1 from 08:08:21');
    expect(page).not.toMatch(/both claimed|Two leaders/);
  });
});

describe('no all-clear', () => {
  it.each(['Error 137', 'Killed'])('is given for tests whose command make reports as %s', async (ending) => {
    const passed = 'ok  \texample.com/a\t0.01s\n';
    expect((await diagnoseFiles({ 'out.log': passed })).verdict).toContain('The tests passed');
    const { verdict } = await diagnoseFiles({
      'out.log': `${passed}make: *** [Makefile:4: test] ${ending}\n`,
    });
    expect(verdict).toMatch(/^The job failed/);
    expect(verdict).not.toContain('passed');
  });

  it('is given for a dump in which most threads wait for a result at one place of the application', async () => {
    const waiting = (id: number) =>
      [
        `"exec-${id}" #${id} daemon prio=5 os_prio=0 tid=0x00007f${id} nid=0x1${id} waiting on condition  [0x00007f]`,
        '   java.lang.Thread.State: WAITING (parking)',
        '\tat java.util.concurrent.CompletableFuture.get(java.base@21/CompletableFuture.java:2072)',
        '\tat com.shop.Checkout.pay(Checkout.java:44)\n\n',
      ].join('\n');
    const verdictOf = async (count: number) => {
      const threads = Array.from({ length: count }, (_, i) => waiting(i + 1)).join('');
      const dump = `Full thread dump OpenJDK 64-Bit Server VM (21.0.1+12 mixed mode):\n\n${threads}JNI global refs: 15, weak refs: 0\n`;
      return (await diagnoseFiles({ 'dump.txt': dump })).verdict;
    };
    expect(await verdictOf(8)).toMatch(/^Undecided.*8 threads are waiting .*Checkout.java:44/);
    expect(await verdictOf(3)).toMatch(/^No failure/);
  });
});
