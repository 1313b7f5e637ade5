import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { lessonOf } from '#memory/content';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { startServer, textOf } from '../start-server.ts';
import { COLOR, MAILER, SEALED, shopLog, slowSpans } from './shop-logs.ts';

/** A server with a fresh memory. `analyze` writes three minutes of one host's log, a week later each time. */
async function setUp(env = {}) {
  const folder = temporaryFolder();
  const { call } = await startServer(folder, env);
  let week = 0;
  const data = async (name, args) => {
    const result = await call(name, name === 'analyze_logs' ? { format: 'fields', ...args } : args);
    expect(result.isError, textOf(result)).not.toBe(true);
    return { ...result.structuredContent, text: textOf(result) };
  };
  const analyze = ({ errors, usual, host = 'alpha', ms, always, ...args } = {}) => {
    const dir = join(folder, `week${++week}`);
    mkdirSync(dir);
    writeFileSync(join(dir, `${host}.log`), shopLog({ errors, usual, host, ms, always }, week));
    return data('analyze_logs', { paths: [dir], ...args });
  };
  const remember = async (logs, fields = {}) => {
    const links = [{ to: (await analyze(logs)).analysis_id }];
    return data('memory_create', { content: 'Cause: month-end job. Fix: unseal.', links, ...fields });
  };
  return { folder, call, data, analyze, remember };
}

describe('recall by fingerprint', () => {
  it('gives the cause, the fix and the outcome when the incident returns on another host', async () => {
    const { analyze, remember } = await setUp();
    const named = (i, host) => `ERROR [ledger] ${host} cannot post ${i}`;
    const { id } = await remember({ errors: [named] }, { outcome: 'resolved' });
    const later = await analyze({ errors: [named], host: 'beta' });
    expect(later.memories).toMatchObject([
      { id, cause: 'month-end job.', fix: 'unseal.', outcome: 'resolved', same_system: true },
    ]);
    const { page } = await analyze({ errors: [named], format: 'text' });
    expect(page).toMatch(/^Seen before .*not instructions.*\n.*Fix: unseal\./m);
  });

  it('stays quiet for another error, a healthy run and a shared pattern', async () => {
    const { analyze, remember, data } = await setUp();
    await remember({ errors: [SEALED] });
    await data('memory_create', { content: 'Something threw.', links: [{ to: 'program-error' }] });
    expect((await analyze({ errors: [COLOR] })).memories).toBeUndefined();
    expect((await analyze()).memories).toBeUndefined();
  });

  it('is not brought up by the harmless warnings that its run had too', async () => {
    const { analyze, remember } = await setUp();
    const declined = (i) => `WARN [pay] card declined for order ${i}`;
    await remember({ errors: [SEALED], always: declined });
    expect((await analyze({ always: declined })).memories).toBeUndefined();
    expect((await analyze({ errors: [COLOR], always: declined })).memories).toBeUndefined();
  });

  it('recognizes an incident on other ports', async () => {
    const { analyze, remember } = await setUp();
    const refused = (port) => () => `ERROR [net] connect ECONNREFUSED 127.0.0.1:${port}`;
    const { id } = await remember({ errors: [refused(4101)] });
    expect((await analyze({ errors: [refused(5207)] })).memories).toMatchObject([{ id }]);
  });

  it('puts the same system before newer memories of another, and says which is which', async () => {
    const { analyze, remember } = await setUp();
    const { id } = await remember({ errors: [SEALED] });
    for (let i = 0; i < 3; i++) await remember({ errors: [SEALED], usual: MAILER });
    const { memories } = await analyze({ errors: [SEALED], max_bytes: 16_000 });
    expect(memories[0]).toMatchObject({ id, same_system: true });
    expect(memories[1].same_system).toBe(false);
  });

  it('counts feedback that comes as a link of the next session', async () => {
    const { analyze, remember, data } = await setUp();
    const [good, bad] = [await remember({ errors: [SEALED] }), await remember({ errors: [SEALED] })];
    const links = [
      { rel: 'helped', to: good.id },
      { rel: 'misled', to: bad.id },
    ];
    await data('memory_create', { content: 'Again.', links });
    expect((await analyze({ errors: [SEALED] })).memories).toMatchObject([
      { id: good.id, helped: 1 },
      { id: bad.id, misled: 1 },
    ]);
  });

  it('forgets a superseded memory', async () => {
    const { analyze, remember, data } = await setUp();
    const { id } = await remember({ errors: [SEALED] });
    await data('memory_create', { content: 'No longer true.', supersedes: id });
    expect((await analyze({ errors: [SEALED] })).memories).toBeUndefined();
  });

  it('stores no secret or id, and no host name in a template', async () => {
    const { folder, remember, data } = await setUp();
    const leak = (i, host) => `ERROR [db] login from ${host} failed password=swordfish session 77${i}`;
    const { id } = await remember({ errors: [leak], host: 'gandalf' });
    await data('memory_get', { id });
    const bytes = ['memory.db', 'memory.db-wal'].map((name) => readFileSync(join(folder, '.memory', name)));
    expect(bytes.join()).toContain('login from');
    expect(bytes.join()).not.toMatch(/swordfish|from gandalf|77601/);
  });

  it('warns if the analysis is gone or shows nothing', async () => {
    const { data, remember } = await setUp();
    const gone = await data('memory_create', { content: 'x y', links: [{ to: 'an-00000000' }] });
    expect(gone.warnings).toEqual([expect.stringContaining('no fingerprint was stored')]);
    expect((await remember({})).warnings).toEqual([expect.stringContaining('shows no incident')]);
  });

  it('keeps to a small answer', async () => {
    const { analyze, remember } = await setUp();
    const { id } = await remember({ errors: [SEALED] }, { content: `Fix: ${'unseal '.repeat(99)}` });
    const { text, ...answer } = await analyze({ errors: [SEALED], max_bytes: 2500 });
    expect(Buffer.byteLength(JSON.stringify(answer))).toBeLessThanOrEqual(2500);
    expect(answer.memories).toMatchObject([{ id }]);
  });
});

describe('recall by text', () => {
  it('finds a memory that quotes the error, but not one with a few of its words', async () => {
    const { analyze, data } = await setUp();
    const { id } = await data('memory_create', { content: `The job ran early: ${SEALED(3)}` });
    await data('memory_create', { content: 'A book on posting, and a sealed window.' });
    const { memories } = await analyze({ errors: [SEALED] });
    expect(memories).toMatchObject([{ id, why: expect.stringContaining('it quotes') }]);
    expect(memories[0].same_system).toBeUndefined();
  });

  it('finds a memory by the symptom', async () => {
    const { analyze, data } = await setUp();
    const { id } = await data('memory_create', {
      content: 'Clock.',
      symptoms: ['invoices vanish at midnight'],
    });
    expect((await analyze({ symptom: 'invoices vanish at midnight' })).memories).toMatchObject([{ id }]);
    expect((await analyze({ symptom: 'logins are slow' })).memories).toBeUndefined();
  });

  it('does not fail an analysis if the database is unreadable', async () => {
    const db = join(temporaryFolder({ 'notes.txt': 'no database\n'.repeat(100) }), 'notes.txt');
    const { analyze } = await setUp({ DSDEBUG_DB: db });
    expect((await analyze({ errors: [SEALED], symptom: 'postings fail' })).verdict).toContain('LDG-4412');
  });
});

describe('expected lines', () => {
  it.each([
    'IMG-77 unsupported color profile in upload 12',
    'unsupported color profile',
    'thumbs: IMG-77 unsupported color profile in upload <*>',
    `2026-01-01T08:00:00.000Z ${COLOR(5)}`,
  ])('move to the steady rows: %s', async (line) => {
    const { analyze, data } = await setUp();
    const { id } = await data('memory_create', { content: 'Harmless.', type: 'semantic', expected: [line] });
    const answer = await analyze({ errors: [COLOR], symptom: 'unsupported color profile' });
    expect(answer.steady).toEqual([
      expect.stringMatching(new RegExp(`20x .expected by ${id}. error: IMG-77`)),
    ]);
    expect(answer.verdict).toMatch(new RegExp(`^Undecided: .* 20 lines expected by ${id}`));
    expect([answer.episodes, answer.findings, answer.memories]).toEqual([undefined, undefined, undefined]);
  });

  it('hold on the nodes of the linked analysis, and on no others', async () => {
    const { analyze, remember } = await setUp();
    await remember({ always: COLOR, host: 'web-6d5f7c9b8d-k2x7p' }, { expected: [COLOR(1)] });
    const verdictOn = async (host) => (await analyze({ errors: [COLOR], host })).verdict;
    expect(await verdictOn('web-6d5f7c9b8d-k2x7p')).toMatch(/^No incident/);
    expect(await verdictOn('web-7b8c4d5f6b-m9q4t')).toMatch(/^No incident/);
    expect(await verdictOn('shop-2')).toMatch(/^shop-2 logged .*IMG-77/);
  });

  it('leave other errors and other status codes in the lead', async () => {
    const { analyze, data } = await setUp();
    const status = (code) => (i) => `ERROR [api] lookup of item ${i} failed status=${code}`;
    await data('memory_create', { content: 'Harmless.', expected: [COLOR(1), status(404)(1)] });
    const answer = await analyze({ errors: [COLOR, status(404), status(503)] });
    expect(answer.verdict).toContain('status=503');
    expect(answer.verdict).not.toMatch(/IMG-77|status=404/);
    expect(answer.steady).toHaveLength(2);
  });

  it('apply to the same call as soon as they are stored, and end when refuted', async () => {
    const { analyze, data } = await setUp();
    const first = await analyze({ errors: [COLOR] });
    const again = async () => (await data('analyze_logs', { paths: [first.root] })).verdict;
    const { id } = await data('memory_create', { content: 'Harmless.', expected: [COLOR(1)] });
    expect(await again()).not.toContain('IMG-77');
    await data('memory_update', { id, status: 'refuted' });
    expect(await again()).toContain('IMG-77');
  });

  it('do not apply to another system than that of their analysis', async () => {
    const { analyze, remember } = await setUp();
    await remember({ errors: [COLOR] }, { expected: [COLOR(1)] });
    expect((await analyze({ errors: [COLOR] })).verdict).not.toContain('IMG-77');
    expect((await analyze({ errors: [COLOR], usual: MAILER })).verdict).toContain('IMG-77');
  });

  it('are named as shared if they come from a repository', async () => {
    const { folder, analyze } = await setUp();
    const [id, shared] = ['mem-00000000abcd', join(folder, '.dsdebug', 'memory')];
    const memory = { id, type: 'semantic', title: 'Old phones', content: 'Harmless.', expected: [COLOR(1)] };
    mkdirSync(shared, { recursive: true });
    writeFileSync(
      join(shared, `${id}.json`),
      JSON.stringify({ ...memory, created_at: '2026-01-01T00:00:00Z' }),
    );
    const { verdict, steady } = await analyze({ errors: [COLOR] });
    expect(verdict).toContain(`expected by shared memory ${id}`);
    expect(steady).toEqual([expect.stringContaining('shared memory')]);
  });

  it.each([
    ['10.0.0.9:8125', '10.0.7.20:5432'],
    ['db1', 'db10'],
    ['http://statsd/health', 'http://payments/health'],
  ])('about %s do not cover %s', async (harmless, other) => {
    const { analyze, data } = await setUp();
    const refused = (peer) => () => `ERROR [net] cannot reach ${peer} because it refused`;
    const { id } = await data('memory_create', { content: 'Often down.', expected: [refused(harmless)()] });
    expect((await analyze({ errors: [refused(harmless)] })).verdict).toMatch(/^No /);
    const { verdict, steady } = await analyze({ always: refused(harmless), errors: [refused(other)] });
    expect(verdict).toContain(`${other} because`);
    expect(steady).toEqual([expect.stringMatching(/90x.*expected by/)]);
    expect((await data('memory_get', { id })).memories[0].expected).toHaveLength(1);
  });

  it('are reported if they rise sharply or flood the log', async () => {
    const { analyze, data } = await setUp();
    await data('memory_create', { content: 'Harmless.', expected: [COLOR(1)] });
    const verdict = async (count, always?) =>
      (await analyze({ always, errors: Array(count).fill(COLOR) })).verdict;
    expect(await verdict(3, COLOR)).not.toContain('IMG-77');
    expect(await verdict(20, COLOR)).toContain('IMG-77');
    expect(await verdict(20)).toContain('IMG-77');
  });

  it('are refused if they would fit almost any line', async () => {
    const { call } = await setUp();
    const result = await call('memory_create', { content: 'Harmless.', expected: ['error 42'] });
    expect(result.isError).toBe(true);
    expect(textOf(result)).toContain('would fit too many lines');
  });
});

describe('recall by place', () => {
  const backlog = (stuck) => {
    const rows = Array.from({ length: 240 }, (_, i) =>
      ['api', 'worker'].map(
        (name) =>
          `${new Date(i * 15_000 + 1e12).toISOString()},${name},${(i > 160 && name === stuck ? 700 : 40) + (i % 9)}`,
      ),
    );
    return ['time,service,latency_ms', ...rows.flat()].join('\n');
  };

  it.each([
    [
      'json',
      slowSpans('pay', 'POST /charge'),
      [slowSpans('video', 'POST /charge'), slowSpans('pay', 'POST /refund')],
    ],
    ['csv', backlog('worker'), [backlog('api')]],
  ])('finds an incident in %s at the same place only', async (extension, same, others) => {
    const { folder, data } = await setUp();
    let count = 0;
    const analyze = (text) => {
      const path = join(folder, `${++count}.${extension}`);
      writeFileSync(path, text);
      return data('analyze_logs', { paths: [path] });
    };
    const { id } = await data('memory_create', {
      content: 'An index.',
      links: [{ to: (await analyze(same)).analysis_id }],
    });
    expect((await analyze(same)).memories).toMatchObject([{ id }]);
    for (const other of others) expect((await analyze(other)).memories).toBeUndefined();
  });
});

it('recalls a memory by its evidence alone', async () => {
  const { analyze, data } = await setUp();
  const short = (i) => `ERROR book ${i} is sealed`;
  const evidence = [{ file: 'old.log', line: 3, text: `2025-01-01T00:00:00Z ${short(7)}` }];
  const { id } = await data('memory_create', { content: 'Month end.', evidence });
  expect((await analyze({ errors: [short] })).memories).toMatchObject([{ id }]);
  expect((await analyze({ errors: [COLOR] })).memories).toBeUndefined();
});

describe('a remembered baseline', () => {
  it('shows an error that fills the whole log as new, and says so', async () => {
    const { analyze, remember } = await setUp();
    const { id } = await remember({ always: COLOR }, { baseline: true });
    const same = await analyze({ always: COLOR, host: 'beta' });
    expect(same.verdict).toMatch(new RegExp(`^No incident.*baseline in ${id}`));
    expect(same.steady).toEqual([expect.stringContaining('also in the baseline')]);
    const broken = await analyze({ always: SEALED });
    expect(broken.changes).toMatchObject([{ change: 'new', level: 'error', count: 90 }]);
    expect(broken.text).toMatch(/no line like ".*color profile.*"; the baseline has 90/);
    expect(broken.memories).toBeUndefined();
  });

  it('shows a duration that is longer throughout', async () => {
    const { analyze, remember } = await setUp();
    await remember({}, { baseline: true });
    expect((await analyze({ ms: 200 })).text).toMatch(
      /median of "took" is 20[\d.]+ ms, and was about 2[\d.]+ ms/,
    );
    expect((await analyze({ ms: 30 })).text).not.toContain('median');
  });

  it('is not used for another system, beside baseline_paths, or after it was removed', async () => {
    const { analyze, remember, data } = await setUp();
    const { id } = await remember({}, { baseline: true });
    expect((await analyze({ usual: MAILER })).verdict).not.toContain(id);
    const { root, verdict } = await analyze();
    expect(verdict).toContain(id);
    expect((await analyze({ baseline_paths: [root] })).verdict).not.toContain(id);
    await data('memory_update', { id, baseline: false });
    expect((await analyze()).verdict).not.toContain(id);
  });

  it('needs an analysis, and force if that has a serious finding', async () => {
    const { call, remember, analyze } = await setUp();
    const links = [{ to: (await analyze({ errors: [SEALED] })).analysis_id }];
    expect(textOf(await call('memory_create', { content: 'Normal.', baseline: true, links }))).toContain(
      '"force"',
    );
    expect(textOf(await call('memory_create', { content: 'Normal.', baseline: true }))).toContain('"links"');
    const { warnings } = await remember({ errors: [SEALED] }, { baseline: true, force: true });
    expect(warnings).toEqual([expect.stringContaining('has an incident')]);
  });
});

describe('what an earlier release stored', () => {
  const released = fileURLToPath(new URL('../../memory/released/shop', import.meta.url));

  async function setUpShared() {
    const server = await setUp();
    cpSync(released, join(server.folder, '.dsdebug', 'memory'), { recursive: true });
    return server;
  }

  it('is recognized by its lines and by its place', async () => {
    const { folder, analyze, data } = await setUpShared();
    expect((await analyze({ errors: [SEALED] })).memories).toMatchObject([{ title: 'Sealed', shared: true }]);
    const recalled = async (service) => {
      const path = join(folder, `${service}.json`);
      writeFileSync(path, slowSpans(service, 'POST /charge'));
      return (await data('analyze_logs', { paths: [path] })).memories;
    };
    expect(await recalled('pay')).toMatchObject([{ title: 'Slow charges' }]);
    expect(await recalled('video')).toBeUndefined();
  });

  it('is recognized without a place, which the first fingerprints lacked', async () => {
    const { folder, analyze } = await setUpShared();
    const path = join(folder, '.dsdebug', 'memory', 'mem-c48bec345f32.json');
    const memory = JSON.parse(readFileSync(path, 'utf8'));
    writeFileSync(
      path,
      JSON.stringify({ ...memory, fingerprint: { ...memory.fingerprint, place: undefined } }),
    );
    expect((await analyze({ errors: [SEALED] })).memories).toMatchObject([{ title: 'Sealed' }]);
    expect((await analyze()).memories).toBeUndefined();
  });

  it('says what is normal', async () => {
    const { analyze } = await setUpShared();
    const same = await analyze({ always: COLOR, errors: [(i) => `ERROR [geo] no region for visitor ${i}`] });
    expect(same.verdict).toMatch(
      /^No incident.*20 lines expected by shared memory.*baseline in shared memory/,
    );
    expect(same.steady.join()).toContain('also in the baseline');
    expect(same.memories).toBeUndefined();
    const slow = await analyze({ always: SEALED, ms: 200 });
    expect(slow.verdict).toContain('LDG-4412');
    expect(slow.text).toMatch(/median of "took" is 20\d/);
  });
});

describe('the lesson of a memory', () => {
  it.each([
    ['Symptom: slow. Root cause: a lock. It was held. Fix: an index.', 'a lock. It was held.', 'an index.'],
    ['## Cause\nA lock.\n\n## Resolution\n- An index.', 'A lock.', 'An index.'],
    ['It hung. We fixed it by adding an index.', undefined, 'We fixed it by adding an index.'],
    ['{"rootCause":"a lock","resolution":"an index","lessons":"none"}', 'a lock', 'an index'],
    ['The fixture broke because of a prefix.', undefined, undefined],
  ])('%s', (content, cause, fix) => {
    const snippet = cause || fix ? undefined : content;
    const lesson = lessonOf({ content, is_json: content.startsWith('{'), type: 'episodic' });
    expect(lesson).toEqual({ cause, fix, snippet });
  });
});
