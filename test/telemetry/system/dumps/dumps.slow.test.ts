import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { AnalysisAnswer } from '#analysis/diagnosis/answer-schema';
import { runCommand } from '../../../app/run-command.ts';

const root = mkdtempSync(join(tmpdir(), 'dumps-'));
afterAll(() => rmSync(root, { recursive: true }));

const fixture = (name: string): string => readFileSync(new URL(`fixtures/${name}`, import.meta.url), 'utf8');

function save(text: string, name = 'shop.log'): string {
  const path = join(mkdtempSync(join(root, 'case-')), name);
  writeFileSync(path, text);
  return path;
}

async function analyze(text: string, ...flags: string[]): Promise<AnalysisAnswer> {
  const { stdout } = await runCommand(['analyze', '--logs', save(text), '--json', ...flags]);
  return JSON.parse(stdout);
}

async function pageOf(text: string, ...flags: string[]): Promise<string> {
  return (await runCommand(['analyze', '--logs', save(text), ...flags])).stdout;
}

const stamp = (second: number): string => new Date(Date.UTC(2026, 2, 1, 10, 0, second)).toISOString();
const log = (from: number, count = 20): string =>
  Array.from({ length: count }, (_, i) => `${stamp(from + i)} INFO served order ${from + i}\n`).join('');
const eachLine = (text: string, wrap: (line: string) => string): string =>
  `${text.trimEnd().split('\n').map(wrap).join('\n')}\n`;

describe('a dump with a hang', () => {
  it.each([
    ['java-deadlock.txt', 'distributed-deadlock', 'thread "reserve" and thread "refund" wait for each other'],
    ['jdk25-jmx-deadlock.txt', 'distributed-deadlock', 'thread "debit" and thread "credit" wait'],
    ['jdk25-file-deadlock.txt', 'distributed-deadlock', 'wait for each other in Bank.both (Bank.java:12)'],
    ['jdk25-json-deadlock.txt', 'distributed-deadlock', 'thread "debit" and thread "credit" wait'],
    [
      'jdk25-jmx-held.txt',
      'lock-queue',
      'on a lock in Bank.quote (Bank.java:13); the holder, thread "reload"',
    ],
    ['jdk21-file-held.txt', 'lock-queue', '6 of 18 threads blocked on a lock in Bank.quote'],
    ['go-asleep.txt', 'distributed-deadlock', 'asleep; 7 goroutines are blocked on a mutex'],
    ['pg-cycle.txt', 'distributed-deadlock', 'session 14094 and session 14095 wait for each other'],
    [
      'java-held.txt',
      'lock-queue',
      '6 of 21 threads blocked on a monitor in Shop.lookup (Shop.java:13); the holder, thread "reload"',
    ],
    ['go-held.txt', 'lock-queue', '6 of 14 goroutines blocked on a mutex in main.(*Store).Put (shop.go:14)'],
    ['go-profile.txt', 'lock-queue', 'goroutines blocked on a mutex in main.(*Store).Put'],
    ['go-sigquit.txt', 'lock-queue', '6 of 20 goroutines blocked'],
    [
      'faulthandler-held.txt',
      'lock-queue',
      '6 of 15 threads blocked on a lock or semaphore in checkout (shop.py:9)',
    ],
    [
      'py-spy-held.txt',
      'lock-queue',
      '6 of 15 threads blocked on a lock or semaphore in checkout (shop.py:9)',
    ],
    [
      'pg-held.txt',
      'lock-queue',
      '4 of 10 sessions blocked on a lock for up to 984 ms in update orders set paid = ?',
    ],
    ['pg-held.csv', 'lock-queue', '4 of 10 sessions blocked'],
    ['pg-blockers.txt', 'lock-queue', 'the holder, session 13892, is idle in transaction'],
  ])('is a finding and a suspect in %s', async (name, pattern, words) => {
    const text = fixture(name);
    const { verdict, findings, suspects, summary } = await analyze(text);
    expect(verdict).toContain(words);
    expect(findings).toMatchObject([{ pattern, severity: 'high', culprits: ['shop'] }]);
    expect(findings[0]?.confidence).toBe(pattern === 'distributed-deadlock' ? 0.9 : 0.6);
    expect(suspects).toMatchObject([{ component: 'shop', file: 'shop.log' }]);
    expect(summary).toMatchObject({ files: 1, events: 0, dumps: 1 });
  });

  it('shows on the page, in the report and in the exit status', async () => {
    const report = join(root, 'report.md');
    const path = save(fixture('java-deadlock.txt'));
    const { stdout, status } = await runCommand([
      'analyze',
      '--logs',
      path,
      '--fail-on',
      'high',
      '--report',
      report,
    ]);
    const group = '6 threads are blocked on a monitor in Shop.lookup (Shop.java:13), behind thread "reserve"';
    expect(status).toBe(1);
    expect(stdout).toContain(`shop: ${group}  shop.log:93`);
    expect(readFileSync(report, 'utf8')).toContain(group);
  });

  it('is read from a table that a database client has formatted', async () => {
    const rows = [1, 2, 3, 4, 5].map((i) => `"13,00${i}",active,Lock,delete from orders\n`).join('');
    const { verdict } = await analyze(`Pid,State,Wait Event Type,Query\n${rows}`);
    expect(verdict).toContain('5 of 5 sessions blocked');
  });

  it('is an exhausted pool if threads poll for a connection', async () => {
    const text = fixture('java-idle.txt')
      .replaceAll('LinkedBlockingQueue.take(', 'SynchronousQueue.poll(')
      .replaceAll(
        'java.util.concurrent.ThreadPoolExecutor.getTask(',
        'com.zaxxer.hikari.pool.HikariPool.getConnection(',
      );
    expect((await analyze(text)).findings).toMatchObject([{ pattern: 'connection-exhaustion' }]);
  });

  it('may have threads with long names', async () => {
    const text = fixture('java-deadlock.txt').replaceAll('"reserve"', `"GET /${'items/'.repeat(200)}"`);
    expect((await analyze(text)).findings).toMatchObject([{ pattern: 'distributed-deadlock' }]);
  });

  it('is read from JSON on one line', async () => {
    const text = JSON.stringify(JSON.parse(fixture('jdk25-json-deadlock.txt')));
    expect((await analyze(text)).findings).toMatchObject([{ pattern: 'distributed-deadlock' }]);
  });

  it('may have only a name above each state', async () => {
    const thread = (i: number): string =>
      `"w-${i}"\n   java.lang.Thread.State: BLOCKED\n\tat shop.Pool.take(Pool.java:40)\n\n`;
    expect((await analyze([1, 2, 3, 4, 5].map(thread).join(''))).verdict).toContain('5 of 5 threads blocked');
  });

  it('is masked', async () => {
    const text = fixture('pg-cycle.txt').replaceAll(
      'update orders set paid = 9',
      "alter role app password 'Xk29sLq81mZ'",
    );
    const answer = JSON.stringify(await analyze(text, '--detail', 'full'));
    expect(answer).toContain('alter role');
    expect(answer).not.toContain('Xk29sLq81mZ');
  });

  it('counts the threads of one dump when a file has several', async () => {
    expect(await pageOf(fixture('go-held.txt').repeat(3))).toContain(
      '14 goroutines (6 blocked, 6 waiting, 1 running, 1 idle), in one of 3 dumps',
    );
  });

  it('says when a later dump has none', async () => {
    expect(await pageOf(fixture('java-held.txt') + fixture('java-idle.txt'))).toContain(
      'a later dump shows no hang',
    );
  });

  it.each([
    ['java-idle.txt', 'not seen again'],
    ['java-held.txt', 'still there'],
  ])('is compared with %s as %s', async (name, outcome) => {
    const { verification } = await analyze(fixture(name), '--before', save(fixture('java-held.txt')));
    expect(verification?.outcome).toBe(outcome);
  });
});

describe('a dump without a hang', () => {
  it.each([
    ['java-idle.txt', '20 threads'],
    ['jdk25-file-idle.txt', '10 threads'],
    ['go-idle.txt', '8 goroutines'],
    ['faulthandler-idle.txt', '7 threads'],
    ['py-spy-idle.txt', '7 threads'],
    ['pg-idle.txt', '5 sessions'],
  ])('is only counted in %s', async (name, count) => {
    const { verdict, findings = [], suspects } = await analyze(fixture(name));
    expect(verdict).toContain('No failure found in 1 dump');
    expect([findings, suspects]).toEqual([[], undefined]);
    expect(await pageOf(fixture(name))).toContain(count);
  });

  it.each([
    ['an empty deadlock section', `${fixture('jdk25-file-idle.txt')}Deadlocked threads:\n\n`],
    [
      'a deadlock section that says so',
      `${fixture('java-idle.txt')}Deadlock Detection:\n\nNo deadlocks found.\n`,
    ],
    [
      'the marks around such a section',
      `${fixture('java-idle.txt')}DeadLock. start ....\nDeadLock. end ....\n`,
    ],
    ['such a section above it', `=== Deadlock check ===\nDeadlocks found: 0\n${fixture('go-idle.txt')}`],
    [
      'its states after "in"',
      '"main" Id=1 in RUNNABLE\n    at shop.App.main(App.java:9)\n\n[deadlock analysis]\n',
    ],
    ['a generated method', fixture('go-idle.txt').replace(/\t\S+\.go:\d+/, '\t<autogenerated>:1')],
  ])('may have %s', async (_, text) => {
    expect((await analyze(text)).verdict).toBe('No failure found in 1 dump.');
  });

  it('may stand beside a line that states a deadlock', async () => {
    const { findings } = await analyze(
      `${log(0)}${fixture('java-idle.txt')}${stamp(20)} ERROR deadlock detected\n`,
    );
    expect(findings).toMatchObject([{ pattern: 'distributed-deadlock' }]);
  });

  it('may have a few goroutines at a lock, unless they have waited for minutes', async () => {
    const few = fixture('go-held.txt').split('\n\n').slice(0, 5).join('\n\n');
    expect((await analyze(few)).suspects).toBeUndefined();
    const old = await analyze(few.replaceAll('Lock]', 'Lock, 14 minutes]'));
    expect(old.verdict).toContain('2 of 5 goroutines blocked on a mutex for 14 minutes');
  });
});

describe('a dump that could hide a hang', () => {
  const spied = (id: number): string =>
    `Thread ${id} (idle): "t${id}"\n    flush (app/metrics.py:51)\n    caller${id} (app/main.py:${id})\n`;

  it.each([
    ['omits virtual threads', fixture('jdk25-jstack-virtual.txt')],
    ['omits virtual threads', log(0) + fixture('jdk25-jstack-virtual.txt') + log(20)],
    ['does not tell whether 2 threads are blocked', fixture('jdk21-json-deadlock.txt')],
    ['does not tell whether 2 threads are blocked', spied(1) + spied(2)],
    ['is cut off', fixture('jdk25-json-deadlock.txt').split('\n').slice(0, 40).join('\n')],
  ])('gives no all-clear: it %s', async (flaw, text) => {
    expect((await analyze(text)).verdict).toMatch(new RegExp(`^Undecided: .* the dump of shop ${flaw}`));
  });

  it('shows the line at which threads stand', async () => {
    expect(await pageOf(spied(1) + spied(2))).toContain('2 threads are in flush (metrics.py:51)');
  });

  it('does not show that a hang is gone', async () => {
    const [before, after] = [fixture('jdk21-file-held.txt'), fixture('jdk25-jstack-virtual.txt')];
    expect((await analyze(after, '--before', save(before))).verification?.outcome).toBe('not exercised');
    expect(await pageOf(`${before}${after}`)).not.toContain('a later dump shows no hang');
  });
});

describe('the time of a dump', () => {
  const between = log(0) + fixture('go-held.txt') + log(30);

  it.each([
    ['above it', fixture('java-held.txt'), '2027-01-04T20:00:00Z', '2027-01-04T20:10:00Z'],
    ['in its heading', fixture('jdk21-file-held.txt'), '2027-01-05T18:00:00Z', '2027-01-05T19:00:00Z'],
    ['in its JSON', fixture('jdk25-json-deadlock.txt'), '2027-01-05T18:00:00Z', '2027-01-05T19:00:00Z'],
    ['between two records', between, stamp(25), stamp(35)],
  ])('is %s', async (_, text, before, after) => {
    expect((await analyze(text, '--since', before)).findings).toHaveLength(1);
    const page = await pageOf(text, '--since', after);
    expect(page).toContain('Left out 1 dump');
    expect(page).not.toMatch(/blocked|deadlock/);
  });

  it('is read in the given zone', async () => {
    const flags = ['--until', '2027-01-04T19:10:00Z', '--timezone', '+01:00'];
    expect((await analyze(fixture('java-held.txt'), ...flags)).findings).toHaveLength(1);
  });
});

describe('a dump inside a log', () => {
  const wrappers: Record<string, (line: string) => string> = {
    nothing: (line) => line,
    'a timestamp': (line) => `${stamp(20)} ${line}`,
    CRI: (line) => `${stamp(20)} stdout F ${line}`,
    Compose: (line) => `shop-1  | ${line}`,
    "Docker's JSON": (line) => JSON.stringify({ log: `${line}\n`, stream: 'stdout', time: stamp(20) }),
  };
  describe.each(Object.entries(wrappers))('behind %s', (_, wrap) => {
    it.each(['java-held.txt', 'go-held.txt', 'faulthandler-held.txt', 'pg-held.txt'])(
      'leaves the records around %s',
      async (name) => {
        const dump = fixture(name).replace(/^2027.*\n/, '');
        const { summary, findings } = await analyze(eachLine(log(0) + dump + log(21), wrap));
        expect(summary).toMatchObject({ events: 40, dumps: 1 });
        expect(findings).toMatchObject([{ pattern: 'lock-queue', culprits: [summary.nodes[0]?.node] }]);
      },
    );
  });

  it('leaves the records between its lines', async () => {
    const lines = fixture('go-held.txt').split('\n');
    const { summary, verdict } = await analyze(
      `${log(0)}${lines.slice(0, 24).join('\n')}\n${log(20, 2)}${lines.slice(24).join('\n')}`,
    );
    expect(summary.events).toBe(22);
    expect(verdict).toContain('6 of 14 goroutines');
  });

  it('leaves an exception that is logged after it', async () => {
    const failure = `${stamp(20)} ERROR failed\n\tat shop.Cart.add(Cart.java:7)\n`;
    const page = await pageOf(log(0) + fixture('jdk25-jmx-held.txt') + failure + log(21));
    expect(page).toContain('Cart.java:7');
    expect(page).toContain('6 of 14 threads blocked');
  });

  it('is one deadlock when Go reports it', async () => {
    const { findings } = await analyze(log(0) + fixture('go-asleep.txt'));
    expect(findings).toMatchObject([{ pattern: 'distributed-deadlock' }]);
  });

  it('is left out if it is stamped before the requested time', async () => {
    const text = log(0) + eachLine(fixture('go-held.txt'), (line) => `${stamp(20)} ${line}`) + log(21);
    expect((await analyze(text, '--since', stamp(30))).findings).toBeUndefined();
  });

  it('can still be queried', async () => {
    const { analysis_id: id } = await analyze(log(0) + fixture('go-held.txt'));
    const { stdout } = await runCommand(['query', '--analysis-id', id, '--text', 'lockSlow', '--json']);
    expect(JSON.parse(stdout).total).toBeGreaterThan(0);
  });
});

describe('what is no dump', () => {
  it.each([
    ['a panic', fixture('go-panic.txt')],
    ['a panic beside blocked goroutines', `panic: no such order\n\n${fixture('go-held.txt')}`],
    ['a segmentation fault', `Fatal Python error: Segmentation fault\n\n${fixture('faulthandler-held.txt')}`],
    [
      'a crash with a long stack of the runtime',
      `fatal error: unexpected signal\n\nruntime stack:\n${'runtime.throw()\n\t/go/panic.go:1 +0x1\n'.repeat(40)}\n${fixture('go-held.txt')}`,
    ],
    [
      'a crash whose stacks are printed twice',
      `SIGSEGV: segmentation violation\n${fixture('go-held.txt')}\n-----\n\nSIGQUIT: quit\nPC=0x1 m=2 sigcode=0\n\n${fixture('go-held.txt')}`,
    ],
    ['a quoted line above a trace', '" virtual"\n\tat shop.Cart.add(Cart.java:7)\n'],
    ['a recovered panic', `${fixture('go-held.txt').split('\n\n')[0]}\n`],
    [
      'a line that names the columns',
      `${stamp(20)} INFO select pid, state, wait_event, query from pg_stat_activity\n`,
    ],
    ['another expanded table', '-[ RECORD 1 ]---\nname | wait_event\n'],
  ])('stays in the log: %s', async (_, text) => {
    const { summary } = await analyze(log(0) + text);
    expect(summary.dumps).toBeUndefined();
    expect(summary.lines).toBe((log(0) + text).trimEnd().split('\n').length);
  });
});

describe("the deadlock section of InnoDB's status", () => {
  const heading = (title: string): string => `------------\n${title}\n------------\n`;
  const status = (section: string): string =>
    `${log(0)}${stamp(20)} INFO status\n${heading('LATEST DETECTED DEADLOCK')}${section}${heading('TRANSACTIONS')}${log(21)}`;

  it('counts only if it has content', async () => {
    expect((await analyze(status(''))).verdict).toContain('No failure found');
    expect((await analyze(status('*** (1) TRANSACTION:\n'))).verdict).toContain('LATEST DETECTED DEADLOCK');
  });
});

describe('a wait that may be a hang', () => {
  it('is listed for goroutines on a channel', async () => {
    const page = await pageOf(fixture('go-handlers.txt'));
    expect(page).toContain('6 goroutines are waiting for a channel in main.main.func2');
  });

  const parked = (...frames: string[]): string =>
    [1, 2, 3]
      .map(
        (i) =>
          `"exec-${i}" #${i} prio=5 tid=0x${i}\n   java.lang.Thread.State: WAITING\n${frames.map((frame) => `\tat ${frame}(A.java:4)\n`).join('')}\n`,
      )
      .join('');
  const PARK = 'jdk.internal.misc.Unsafe.park';
  const TAKE = 'java.util.concurrent.LinkedBlockingQueue.take';

  it.each([
    ['a latch', parked(PARK, 'java.util.concurrent.CountDownLatch.await', 'shop.Stock.refill')],
    ['a monitor', parked('java.lang.Object.wait', 'shop.Stock.refill')],
    ['a queue', parked(PARK, TAKE, 'shop.Stock.refill')],
    [
      'an event in Python',
      [1, 2, 3]
        .map((i) => `Thread ${i} (idle): "t${i}"\n    wait (threading.py:320)\n    refill (stock.py:4)\n`)
        .join(''),
    ],
  ])('is shown with its place for %s, and gives no all-clear if it lasts', async (_, text) => {
    expect(await pageOf(text)).toMatch(/^No failure.*3 threads are waiting in \S*refill/s);
    expect((await analyze(text + text)).verdict).toMatch(/^Undecided: .*refill.*as in the dump before/);
  });

  it("is not that of a pool's workers for a task", async () => {
    const threads = 'org.apache.tomcat.util.threads';
    const text = parked(PARK, TAKE, `${threads}.TaskQueue.take`, `${threads}.ThreadPoolExecutor.getTask`);
    expect(await pageOf(text + text)).toMatch(/^No failure.*3 threads \(3 idle\)/s);
  });

  it('gives no all-clear after minutes, but does not hide that another hang is gone', async () => {
    const text = fixture('go-idle.txt').replaceAll('[chan receive]', '[chan receive, 45 minutes]');
    expect((await analyze(text)).verdict).toMatch(/^Undecided: .*for 45 minutes in main.worker/);
    expect((await analyze(text, '--before', save(fixture('go-held.txt')))).verification?.outcome).toBe(
      'not seen again',
    );
  });

  it('is found in sessions without a state', async () => {
    const rows = [1, 2, 3, 4, 5].map((pid) => ` ${pid} | Lock | select 1 from a`);
    const { verdict } = await analyze(
      [' pid | wait_event_type | query', '-----+---+---', ...rows].join('\n'),
    );
    expect(verdict).toContain('5 of 5 sessions blocked');
  });
});
