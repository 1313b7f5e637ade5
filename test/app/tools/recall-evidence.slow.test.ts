import { describe, expect, it } from 'vitest';
import { logOf, timeAt } from '../../analysis/diagnosis/diagnose-files.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { startServer, textOf } from '../start-server.ts';

const POOL = 'no connection in the pool after 5000 ms';
const LOCK = 'session is still waiting for a table lock';
const DISK = 'could not write the journal: No space left on device';

/** The store logs its lines from second 245, and the application fails from second 251. */
function incident(
  folder: string,
  effect: string | undefined,
  ...storeLines: string[]
): Record<string, string> {
  return {
    [`${folder}/app.log`]: logOf(400, (i) =>
      effect && i > 250 && i < 330 ? `ERROR ${effect}` : `INFO served request ${i}`,
    ),
    [`${folder}/store.log`]: logOf(400, (i) => [
      i % 20 === 0 && `INFO checkpoint wrote ${100 + i} dirty buffers`,
      ...(i > 244 && i < 256 ? storeLines : []),
    ]),
  };
}

async function setUp(...folders: Record<string, string>[]) {
  const { call } = await startServer(temporaryFolder(Object.assign({}, ...folders)));
  const data = async (name: string, args: object) => {
    const result = await call(name, args);
    expect(result.isError, textOf(result)).not.toBe(true);
    return result.structuredContent;
  };
  const analyze = (path: string, format = 'fields') => data('analyze_logs', { paths: [path], format });
  const remember = async (linked: string | undefined, quotes: string[], fields: object = {}) => {
    const { id } = await data('memory_create', {
      content: 'Cause: a migration. Fix: batches.',
      outcome: 'resolved',
      evidence: quotes.map((text) => ({ file: 'store.log', text })),
      ...(linked && { links: [{ to: (await analyze(linked)).analysis_id }] }),
      ...fields,
    });
    return id;
  };
  const search = async (query: string) => (await data('memory_search', { query })).results;
  return { analyze, remember, search };
}

const MONDAY = incident('monday', POOL, `INFO ${LOCK}`);

describe('the lines of a recalled memory', () => {
  it('are all present when the incident returns', async () => {
    const { analyze, remember } = await setUp(MONDAY);
    await remember('monday', [LOCK]);
    const [memory] = (await analyze('monday')).memories;
    expect(memory).toMatchObject({ score: 1, present: [LOCK, expect.stringContaining('in the pool')] });
    expect([memory.absent, memory.effect_only]).toEqual([undefined, undefined]);
  });

  it.each([[[LOCK]], [[POOL, LOCK]]])(
    'show that another cause shares only the effect: %j',
    async (quotes) => {
      const { analyze, remember } = await setUp(MONDAY, incident('friday', POOL, `FATAL ${DISK}`));
      await remember('monday', quotes);
      expect((await analyze('friday')).memories).toMatchObject([
        { effect_only: true, present: [expect.stringContaining('in the pool')], absent: [LOCK] },
      ]);
      expect((await analyze('friday', 'text')).page).toMatch(
        /^Seen before.*\n.*Only an effect is shared.*not in these logs: "session is still waiting/m,
      );
    },
  );

  it('show that without the evidence, the ordinary lines of the incident are an effect too', async () => {
    const retry = 'INFO client reconnects to the store';
    const { analyze, remember } = await setUp(
      incident('then', POOL, `INFO ${LOCK}`, retry),
      incident('now', POOL, retry),
    );
    await remember('then', [LOCK]);
    expect((await analyze('now')).memories).toMatchObject([{ effect_only: true, absent: [LOCK] }]);
  });

  it('put the memory whose evidence is there before one with the same effect', async () => {
    const { analyze, remember } = await setUp(MONDAY, incident('friday', POOL, `INFO ${DISK}`));
    const ids = [await remember(undefined, [DISK]), await remember('monday', [LOCK])];
    expect((await analyze('friday')).memories.map(({ id }) => id)).toEqual(ids);
  });

  it('are called an effect without evidence only if another of them is absent', async () => {
    const refused = 'connect to 10.0.0.4:5432: connection refused';
    const { analyze, remember } = await setUp(
      incident('then', refused, `INFO ${LOCK}`),
      incident('now', refused),
    );
    await remember('then', []);
    expect((await analyze('then')).memories[0].effect_only).toBeUndefined();
    expect((await analyze('now')).memories).toMatchObject([{ effect_only: true, absent: [LOCK] }]);
  });

  it.each([
    ['pool exhausted: 10 of 10 connections in use', 'then'],
    ['pool exhausted: 10 of 10 connections in use', undefined],
    ['circuit breaker opened for the payment gateway', 'then'],
    ['connect to the ledger replica failed: connection refused', 'then'],
  ])('are called an effect only without the evidence %j, with the link %s', async (cause, linked) => {
    const timeout = 'checkout failed: request timed out';
    const { analyze, remember } = await setUp(
      incident('then', timeout, `WARN ${cause}`),
      incident('other-error', 'report aborted: HTTP 502', `WARN ${cause}`),
      incident('other-cause', timeout, 'WARN certificate for db expired'),
    );
    await remember(linked, [cause]);
    const labels = async (path: string) =>
      ((await analyze(path)).memories ?? []).map(({ effect_only = false }) => effect_only);
    expect(await labels('then')).toEqual([false]);
    expect(await labels('other-error')).toEqual([false]);
    expect(await labels('other-cause')).not.toContain(false);
  });

  it.each([
    ['worker 3 exited with code 137', 'worker 8 exited with code 137', 'worker 3 exited with code 2'],
    ['batch done ok=50 failed=450', 'batch done ok=9 failed=7', 'batch done ok=500 failed=0'],
    [
      'replica changed state=degraded',
      'replica changed id=4 state=degraded',
      'replica changed state=healthy',
    ],
    [
      'evicted pod web-6d5f7c-kxqzp now',
      'evicted pod web-7b8c4d-mbrtw now',
      'created pod web-6d5f7c-kxqzp now',
    ],
    [`${timeAt(9)} INFO [db] ${LOCK}`, LOCK, 'session is no longer waiting for a table lock'],
    ['session is still wai…table lock', LOCK, 'session is still idle'],
    [
      '{"time":"2025-01-01T00:00:00Z","level":"info","msg":"lease of shard 4 moved"}',
      'lease of shard 9 moved',
      'lease of shard 4 kept',
    ],
  ])('have %j in %j, and not in %j', async (quote, same, other) => {
    const { analyze, remember } = await setUp(
      incident('bare', POOL),
      incident('same', POOL, `INFO ${same}`),
      incident('other', POOL, `INFO ${other}`),
    );
    await remember('bare', [quote]);
    expect((await analyze('same')).memories[0].absent).toBeUndefined();
    expect((await analyze('other')).memories[0].absent).toHaveLength(1);
  });

  it('are found in a stack trace, in one of many JSON values, and in a table', async () => {
    const { analyze, remember } = await setUp(incident('bare', POOL), {
      ...incident('today', POOL),
      'today/worker.log': `${timeAt(3)} INFO gave up\njava.io.IOException: wrapper\n\tat a.B.c(B.java:1)\nCaused by: java.io.IOException: segment is sealed\n`,
      'today/sync.jsonl': Array.from({ length: 300 }, (_, i) =>
        JSON.stringify({
          time: timeAt(i),
          level: 'info',
          msg: 'polled',
          peer: i === 222 ? 'not in the ring' : `p${i}`,
        }),
      ).join('\n'),
      'today/audit.csv': `time,level,message,outcome\n${timeAt(1)},info,opened the books,granted\n${timeAt(2)},info,closed the books,postponed\n`,
    });
    const quotes = [
      'IOException: wrapper <- IOException: segment is sealed at B.java:1',
      'not in the ring',
      'closed the books outcome=postponed',
    ];
    await remember('bare', quotes);
    expect((await analyze('today')).memories[0]).toMatchObject({ present: quotes, more_present: 1 });
  });

  it('are found in the description of an object', async () => {
    const pod = (reason: string) =>
      `apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n  namespace: shop\nstatus:\n  phase: Pending\n  message: ${reason}\n`;
    const quote = 'volume is attached to another node';
    const { analyze, remember } = await setUp(
      incident('bare', POOL),
      incident('same', POOL),
      incident('other', POOL),
      {
        'same/pod.yaml': pod(quote),
        'other/pod.yaml': pod('image cannot be pulled'),
      },
    );
    await remember('bare', [quote, POOL]);
    expect((await analyze('same')).memories[0].present).toContain(quote);
    expect((await analyze('other')).memories[0].absent).toEqual([quote]);
  });

  it('do not include the code that it cites', async () => {
    const { analyze, remember } = await setUp(MONDAY);
    await remember('monday', [], {
      evidence: [{ file: 'src/pool.ts', line: 9, text: 'await pool.acquire()' }],
    });
    const [{ score, absent }] = (await analyze('monday')).memories;
    expect([score, absent]).toEqual([1, undefined]);
  });
});

describe('recall by evidence', () => {
  it.each([
    ['monday', [LOCK]],
    ['monday', [POOL, LOCK]],
    ['monday', ['waiting for a table lock']],
    [undefined, [LOCK]],
  ])('finds the same cause under another error, with the link %s and %j', async (linked, quotes) => {
    const { analyze, remember } = await setUp(
      MONDAY,
      incident('other', 'invoice export was abandoned', `INFO ${LOCK}`),
      incident('calm', undefined),
    );
    const id = await remember(linked, quotes);
    const [memory] = (await analyze('other')).memories;
    expect(memory).toMatchObject({ id, present: [quotes.at(-1)] });
    expect(memory.effect_only).toBeUndefined();
    expect((await analyze('calm')).memories).toBeUndefined();
  });

  it('finds an error that is logged all along, and a line of a short paste', async () => {
    const { analyze, remember } = await setUp({
      'steady.log': logOf(300, (i) => [`INFO served request ${i}`, i % 9 === 0 && 'ERROR deadlock detected']),
      'short.log': logOf(3, (i) => [`INFO ${LOCK}`, i === 2 && `ERROR ${POOL}`]),
    });
    const ids = [await remember(undefined, ['deadlock detected']), await remember(undefined, [LOCK])];
    expect((await analyze('steady.log')).memories).toMatchObject([{ id: ids[0] }]);
    expect((await analyze('short.log')).memories).toMatchObject([{ id: ids[1] }]);
  });

  it('ignores a routine line, and a typical effect that is a small part of the evidence', async () => {
    const refused = 'cannot call the gateway: connection refused';
    const { analyze, remember } = await setUp(incident('today', 'upstream connection refused by peer'));
    await remember(undefined, ['checkpoint wrote 7 dirty buffers']);
    await remember(undefined, ['connection refused', LOCK, refused]);
    expect((await analyze('today')).memories).toBeUndefined();
  });
});

describe('a search', () => {
  const MISMATCH = 'ledger checksum mismatch in segment';

  it.each([MISMATCH, `${timeAt(77)} ERROR [sync] ${MISMATCH} 4711 request=9f3a2c`])(
    'finds a long memory by the error of its analysis: %s',
    async (query) => {
      const { remember, search } = await setUp(incident('sync', `${MISMATCH} 12`));
      const id = await remember('sync', [], { content: 'Bad RAM on one host. '.repeat(300) });
      const [hit] = await search(query);
      expect(hit).toMatchObject({ id, why: expect.stringContaining(`its analysis had "${MISMATCH}`) });
      expect(hit.weak).toBeUndefined();
      expect(await search('served request')).toBeUndefined();
    },
  );

  it('finds a memory by an error that its analysis had all along', async () => {
    const { remember, search } = await setUp({
      'a.log': logOf(300, (i) => [`INFO served request ${i}`, i % 9 === 0 && `ERROR ${MISMATCH} ${i}`]),
    });
    const id = await remember('a.log', []);
    expect(await search(MISMATCH)).toMatchObject([{ id }]);
  });

  it('says what a hit ruled out, if the query names it', async () => {
    const { remember, search } = await setUp();
    await remember(undefined, [], { ruled_out: ['slow disk', 'connection leak'] });
    expect((await search('leaking connections'))[0].why).toMatch(/; it ruled out "connection leak"$/);
    expect((await search('migration'))[0].why).not.toContain('ruled out');
  });

  it('says that a wrong lead was ruled out', async () => {
    const { remember, search } = await setUp();
    await remember(undefined, [], { outcome: 'wrong-lead' });
    expect((await search('migration'))[0].why).toContain('was ruled out');
  });
});
