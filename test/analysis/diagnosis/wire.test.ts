import { describe, expect, it } from 'vitest';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

const SCRIPT = `EVAL --[[ Move a job to failed. ]] if not lock then return redis.error_reply("connection refused") end ${'local x = 1 '.repeat(70)}…`;

/** A healthy queue: it names failures, starts, leaders and owners, and waits for work in the second half. */
const queue = (s: number) => [
  s === 0 && `worker-1 -> db #3: ${SCRIPT}`,
  s === 0 && 'db -> worker-1 #3: OK (answered in 0.3 ms: EVAL)',
  `worker-1 -> db #3: EVALSHA 9f3c1a bull:mail:failed bull:mail:stalled job:${s} {"error":"TypeError: x is undefined","failedReason":"upload failed with an error","status":500,"failed":3}`,
  'db -> worker-1 #3: 1 (answered in 0.41 ms: EVALSHA)',
  `worker-${1 + (s % 2)} -> db #4: SET note job-${s >> 1} claimed by worker-${1 + (s % 2)} to=x`,
  `db -> worker-${1 + (s % 2)} #4: OK (answered in 0.2 ms: SET)`,
  s % 20 === 10 && 'db -> worker-2 #5: message Server started, listening on port 80; became leader in term 4',
  s === 70 && 'worker-2 -> db #4: PUBLISH log FATAL out of memory; connection to api refused, status 503',
  s === 70 && 'db -> worker-2 #4: 0 (answered in 0.2 ms: PUBLISH)',
  'worker-2 -> db #6: BZPOPMIN bull:mail:marker 5',
  `db -> worker-2 #6: (nil) (answered in ${s < 50 ? 0.4 : 990} ms: BZPOPMIN)`,
];

/** `reply` gives the words and the suffix of the answer in each second. */
const calls = (request: string, reply: (s: number) => string) =>
  logOf(100, (s) => [`api -> db #${s}: ${request}`, `db -> api #${s}: ${reply(s)}`]);

async function run(files: Record<string, string>, ...args: string[]) {
  const cwd = temporaryFolder(files);
  return (await runCommand(args, { cwd })).stdout;
}

describe('messages on the wire in analyze_logs', () => {
  it.each([100, 5])('takes no words of %i s of healthy traffic for a statement', async (seconds) => {
    const { page, findings } = await diagnoseFiles({ 'traffic.txt': logOf(seconds, queue) });
    expect(page).toMatch(/^No failure found in [\d,]+ records: no errors or warnings\.\nRead /);
    expect(findings ?? []).toEqual([]);
  });

  it('counts failed replies by operation, caller and callee', async () => {
    const { page } = await diagnoseFiles({
      'wire.log': calls('HSET job:7 a b', (s) =>
        s < 60 ? '1 (answered in 0.4 ms: HSET)' : 'READONLY replica (failed in 0.4 ms: HSET)',
      ),
    });
    expect(page).toContain(
      'HSET from api to db failed 40 of 40 times from 08:01:00 to 08:01:39 (before: 0 of 60)',
    );
    expect(page).toMatch(/40x error db: .*READONLY replica/);
  });

  it('tells rejected from failed replies', async () => {
    const { page } = await diagnoseFiles({
      'wire.log': calls('GET /tasks/7 HTTP/1.1', (s) =>
        s < 60
          ? `HTTP/1.1 200 OK (answered in 1 ms: GET /tasks/${s})`
          : `HTTP/1.1 404 Not Found (rejected in 1 ms: GET /tasks/${s})`,
      ),
    });
    expect(page).toMatch(
      /GET \/tasks\/\* from api to db was rejected 40 of 40 times .*\(status 404; before: 0 of 60\)/,
    );
  });

  it('reports slow replies, also behind a body that was cut', async () => {
    const { page } = await diagnoseFiles({
      'wire.log': calls('GET doc', (s) => `{"text":"abc… (answered in ${s < 60 ? 1 : 800} ms: GET)`),
    });
    expect(page).toMatch(/GET from api to db took over \d+ ms in 40 of 40 cases .*median 800 ms/);
  });

  it.each([
    (s: number) => `gRPC OK (answered after ${s < 60 ? 1 : 800} ms: /kv.Store/Watch)`,
    (s: number) =>
      s < 60
        ? 'gRPC OK (answered in 1 ms: /kv.Store/Watch)'
        : 'no longer awaited: api canceled the request (canceled after 800 ms: /kv.Store/Watch)',
  ])('takes the end of a stream neither for a slow nor for a failed reply', async (reply) => {
    const { page } = await diagnoseFiles({ 'wire.log': calls('gRPC /kv.Store/Watch k1', reply) });
    expect(page).toMatch(/^No failure found in 200 records: no errors or warnings\.\nRead /);
  });

  it('reads the outcome behind a body that was cut', async () => {
    const { page } = await diagnoseFiles({
      'wire.log': calls('GET doc', (s) => `{"text":"abc… (${s < 60 ? 'answered' : 'failed'} in 1 ms: GET)`),
    });
    expect(page).toContain('GET from api to db failed 40 of 40 times');
  });

  it('finds a silence of a log although its node sends messages', async () => {
    const files = {
      'api.log': logOf(100, (s) => (s < 40 || s > 70) && `INFO served batch ${s}`),
      'db.log': logOf(100, (s) => `INFO flushed ${s} pages`),
    };
    const { page } = await diagnoseFiles({
      ...files,
      'wire.log': calls('PING', () => 'PONG (answered in 1 ms: PING)'),
    });
    expect(page).toMatch(/api .*(logged nothing|silent)/);
  });
});

describe('a fix that only the wire shows', () => {
  const replies = {
    ok: 'HTTP/1.1 200 OK (answered in 1 ms: POST /order)',
    failed: 'HTTP/1.1 500 Oops (failed in 1 ms: POST /order)',
    rejected: 'HTTP/1.1 429 Too Many Requests (rejected in 1 ms: POST /order)',
    slow: 'HTTP/1.1 200 OK (answered in 600 ms: POST /order)',
    closed: 'no answer: db closed the connection (failed in 1 ms: POST /order)',
  };
  const wire = (ending: keyof typeof replies) =>
    calls('POST /order HTTP/1.1', (s) => replies[s < 40 ? 'ok' : ending]);
  const verdictOf = async (before: string, after: string) => {
    const files = { 'before/wire.log': before, 'after/wire.log': after };
    return (await diagnoseFiles(files, { paths: ['after'], before_paths: ['before'] })).verdict;
  };

  it.each(['failed', 'rejected', 'slow', 'closed'] as const)('is gone after %s requests', async (ending) => {
    expect(await verdictOf(wire(ending), wire('ok'))).toMatch(
      /^Not seen again: POST \/order from api to db .* 0 of 100/,
    );
  });

  it.each(['failed', 'rejected', 'slow', 'closed'] as const)('is none if they are now %s', async (ending) => {
    expect(await verdictOf(wire('failed'), wire(ending))).toMatch(/^Still there/);
  });

  it.each(['api', 'db'])('is not shown by another in place of %s', async (end) => {
    expect(await verdictOf(wire('failed'), wire('ok').replaceAll(end, 'other'))).toMatch(/^Not exercised/);
  });
});

describe('a request without an answer', () => {
  it.each([
    ['api', 'BZPOPMIN', /^No failure found/],
    ['db', 'BZPOPMIN', /^A tap noted/],
    ['api', 'HSET', /^A tap noted.*HSET from api to db failed 40 of 40/],
  ])('closed by %s in %s gives %s', async (closer, operation, verdict) => {
    const wire = calls(`${operation} a`, (s) =>
      s < 60
        ? `1 (answered in 1 ms: ${operation})`
        : `no answer: ${closer} closed the connection (failed in 1 ms: ${operation})`,
    );
    expect((await diagnoseFiles({ 'wire.log': wire })).verdict).toMatch(verdict);
  });
});

describe('messages on the wire in queries', () => {
  const files = { 'wire.log': logOf(50, queue), 'db.log': logOf(3, () => 'INFO saved') };

  it('gives a sender the node of its own log', async () => {
    const { summary } = await diagnoseFiles(files);
    expect(summary?.nodes?.map(({ node }) => node).sort()).toEqual(['db', 'worker-1', 'worker-2']);
    expect(summary?.nodes?.find(({ node }) => node === 'db')?.files).toHaveLength(2);
  });

  it.each([
    [['operation=SET', 'to=worker-2', 'connection=4', 'outcome=answered'], 25],
    [['duration_ms>0.4'], 50],
    [['to=x'], 0],
  ])('selects by %j', async (conditions, count) => {
    const where = conditions.flatMap((condition) => ['--where', condition]);
    expect(JSON.parse(await run(files, 'query', '.', ...where, '--json')).total).toBe(count);
  });

  it('takes the path of a reply from its request', async () => {
    const wire = calls(
      'PUT /owner HTTP/1.1',
      () => 'HTTP/1.1 200 OK GET /next (answered in 1 ms: PUT /owner)',
    );
    const answer = await run({ 'wire.log': wire }, 'query', '.', '--where', 'path=/owner', '--json');
    expect(JSON.parse(answer).total).toBe(200);
  });

  it.each(['INFO a -> b #3: done', 'a -> b: done', 'a -> b #x: done'])(
    'takes "%s" for a line',
    async (line) => {
      const { summary } = await diagnoseFiles({ 'app.log': logOf(3, () => line) });
      expect(summary?.nodes?.map(({ node }) => node)).toEqual(['app']);
    },
  );
});

describe('messages on the wire in reconstruct_trace', () => {
  const wireOf = (lines: [ms: number, text: string][]) =>
    lines.map(([ms, text]) => `${timeAt(ms / 1000)} ${text}\n`).join('');
  const NESTED: [number, string][] = [
    [0, 'test -> api #1: PUT /tasks/lint HTTP/1.1'],
    [2, 'api -> db #2: HSET task:lint owner ada'],
    [4, 'db -> api #2: ERR wrong type (failed in 2 ms: HSET)'],
    [9, 'api -> test #1: HTTP/1.1 500 Internal Server Error (failed in 9 ms: PUT /tasks/lint)'],
    [20, 'db -> worker #3: message jobs 7'],
  ];
  const trace = async (files: Record<string, string>, ...args: string[]) =>
    JSON.parse(await run(files, 'trace', '.', '--json', ...args));
  const edgesOf = ({
    flows,
  }: {
    flows: { edges: { from: string; to: string; count: number; errors: number }[] };
  }) => flows.edges.map(({ from, to, count, errors }) => `${from}>${to} ${count} ${errors}`).sort();

  it('gives flows, and nests a call in the only request that its sender serves', async () => {
    const answer = await trace(
      { 'wire.log': wireOf(NESTED), 'api.log': logOf(2, () => 'INFO up') },
      '--analyze-flow',
    );
    expect(answer.warnings).toBeUndefined();
    expect(edgesOf(answer)).toEqual(['api>db 1 1', 'db>worker 1 0', 'test>api 1 1']);
    expect(answer.summary.traces).toBe(2);
  });

  it('does not nest a call while its sender serves two requests', async () => {
    const other: [number, string][] = [
      [1, 'test -> api #7: GET /x HTTP/1.1'],
      [10, 'api -> test #7: HTTP/1.1 200 OK (answered in 9 ms: GET /x)'],
    ];
    const lines = [...NESTED, ...other].sort(([a], [b]) => a - b);
    expect((await trace({ 'wire.log': wireOf(lines) })).summary.traces).toBe(4);
  });

  it.each(['(cut)', '(then cut)'])('takes %s for no error, and finds a trace by its id', async (mark) => {
    const files = { 'wire.log': wireOf([[3, `db -> api #2: OK (answered in 2 ms: SET) ${mark}`]]) };
    const [{ trace_id, errors }] = (await trace(files)).traces;
    expect([trace_id, errors]).toEqual([expect.stringMatching(/^[\da-f]{16}$/), 0]);
    expect((await trace(files, '--trace-id', trace_id)).trace.span_count).toBe(2);
  });

  it.each([
    ['POST /order HTTP/1.1', 1],
    ['ping', 1],
    ['PUB orders 2 hi', 0],
  ])('takes "%s" without a reply for %i unmatched sends', async (words, count) => {
    const lines: [number, string][] = [
      [0, `api -> db #1: ${words}`],
      [10, 'api -> db #1: PING'],
      [15, 'db -> api #1: PONG (answered in 5 ms: PING)'],
    ];
    const { flows } = await trace({ 'wire.log': wireOf(lines) }, '--analyze-flow');
    expect(flows.unmatched_sends).toBe(count);
    if (count > 0) expect(flows.edges[0].p50_ms).toBe(5);
  });

  it.each([
    ['', 'db closed the connection'],
    [' (cut)', 'an injected fault cut the connection'],
  ])('takes no answer to a request%s for an error: %s', async (fate, reason) => {
    const files = {
      'wire.log': wireOf([
        [0, `api -> db #1: SET a 1${fate}`],
        [5, 'db -> api #1: no answer: db closed the connection (failed in 5 ms: SET)'],
      ]),
    };
    const answer = await trace(files, '--analyze-flow');
    expect(edgesOf(answer)).toEqual(['api>db 1 1']);
    expect(JSON.stringify(await trace(files, '--trace-id', answer.traces[0].trace_id))).toContain(reason);
  });

  it('draws the messages in their order', async () => {
    const { visualization } = await trace({ 'wire.log': wireOf(NESTED) }, '--visualize', 'sequence');
    expect(visualization.text).toMatch(
      /s1->>s2: PUT \/tasks\/lint.*\n.*s2->>s3: HSET.*\n.*s3--xs2: ERR wrong type\n.*s2--xs1: HTTP.*\n.*s3->>s4: message/,
    );
  });

  it('leaves out the calls that exported spans tell of, and keeps the others', async () => {
    const span = (id: string, name: string, kind: string, parentId?: string) => ({
      traceId: 'ab'.repeat(8),
      id: id.repeat(16),
      parentId: parentId?.repeat(16),
      name: 'put',
      kind,
      timestamp: Date.parse(timeAt(0)) * 1000,
      duration: 9000,
      localEndpoint: { serviceName: name },
    });
    const spans = JSON.stringify([span('1', 'test', 'CLIENT'), span('2', 'api', 'SERVER', '1')]);
    const answer = await trace({ 'wire.log': wireOf(NESTED), 'spans.json': spans }, '--analyze-flow');
    expect(edgesOf(answer)).toEqual(['api>db 1 1', 'db>worker 1 0', 'test>api 1 0']);
  });
});
