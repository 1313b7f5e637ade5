// What a logged start or stop excuses, and when requests that were rejected have failed.
import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf } from './diagnose-files.ts';

const ALL_CLEAR = /^No (?:incident|failure)/;
const isDown = (s: number) => s > 120 && s < 133;
const request = (line: string, status: number) =>
  `INFO 10.0.0.7 "${line} HTTP/1.1" ${status} 92 "-" "loader" 0.012`;

/** store-2 restarts in order. Meanwhile the two others log `others`, and it logs `restarting`. */
function restart(others: string | false, restarting: string | false = false) {
  const work = request('PUT /points', 200);
  const peer = logOf(300, (s) => [work, isDown(s) && others]);
  const restarted = logOf(300, (s) => {
    if (s === 120) return 'INFO SIGTERM received; starting graceful shutdown';
    if (s === 133) return 'INFO HTTP listening on 6333';
    return isDown(s) ? s < 125 && restarting : work;
  });
  return diagnoseFiles({
    'store-0.log': peer,
    'store-1.log': peer.replaceAll('0.012', '0.013'),
    'store-2.log': restarted,
  });
}

describe('a planned restart', () => {
  it.each([
    'WARN cannot reach store-2: connection refused',
    'ERROR dial tcp 10.0.0.9:6335: connect: connection refused',
    'ERROR heartbeat to store-2 failed: connection refused',
    'ERROR failed to get version of store-2: connection refused',
    'WARN store-2 lags behind, skipping its shard',
  ])('excuses the report %s', async (line) => {
    const { verdict, page } = await restart(line);
    expect(verdict).toMatch(ALL_CLEAR);
    expect(page).not.toContain('Errors and warnings');
  });

  it.each([
    request('PUT /points', 500),
    request('GET /search', 503),
    'ERROR write failed: cannot reach store-2: connection refused',
    'ERROR checkout failed for cart 201: connect ECONNREFUSED store-2:6379',
    'ERROR payment 201 aborted: connect ECONNREFUSED store-2:6379',
    'ERROR job 17 failed after 3 attempts',
    'ERROR index is locked: permission denied',
  ])('does not excuse %s on other nodes', async (line) => {
    expect((await restart(line)).verdict).not.toMatch(ALL_CLEAR);
  });

  it('does not excuse a warning that work was dropped', async () => {
    expect((await restart('WARN dropping message 7: store-2 unavailable')).verdict).not.toContain(
      'no new warnings',
    );
  });

  it('does not excuse a report about a third node', async () => {
    const { page } = await restart('ERROR cannot reach store-0: connection refused');
    expect(page).toMatch(/\dx error store-1, store-0: cannot reach|\dx error store-0, store-1: cannot reach/);
  });

  it('excuses the warnings of its node, but not its failed requests', async () => {
    expect((await restart(false, 'WARN flush interrupted: timeout')).verdict).toMatch(ALL_CLEAR);
    expect((await restart(false, request('PUT /points', 503))).verdict).not.toMatch(ALL_CLEAR);
  });
});

describe('the start or stop of one node', () => {
  const web = (isFailing: (s: number) => boolean) =>
    logOf(300, (s) => request('POST /orders', isFailing(s) ? 500 : 200));

  it('does not excuse the requests that fail elsewhere while it starts', async () => {
    const db = logOf(300, (s) =>
      s === 0
        ? 'INFO Starting PostgreSQL 16.4'
        : s === 14
          ? 'INFO database system is ready to accept connections'
          : s > 14 && 'INFO checkpoint done',
    );
    expect((await diagnoseFiles({ 'db.log': db, 'web.log': web((s) => s < 14) })).verdict).not.toMatch(
      ALL_CLEAR,
    );
  });

  it('does not excuse an error of a node that logs no start, but later trouble leads', async () => {
    const db = logOf(300, (s) => (s === 0 ? 'INFO Starting PostgreSQL 16.4' : 'INFO checkpoint done'));
    const verdictWith = async (late: string | false) => {
      const queue = logOf(300, (s) => ['INFO polled', s === 1 && 'ERROR ring is empty', s > 200 && late]);
      return (await diagnoseFiles({ 'db.log': db, 'queue.log': queue })).verdict;
    };
    expect(await verdictWith(false)).toMatch(/^queue logged "ring is empty"/);
    expect(await verdictWith('WARN task replay failed')).toMatch(/^queue logged "task replay failed"/);
  });

  it('excuses its own failed probes while it starts', async () => {
    const starting = (line: string) =>
      logOf(300, (s) => {
        if (s === 0) return 'INFO Starting PostgreSQL 16.4';
        return s === 14
          ? 'INFO database system is ready to accept connections'
          : request(line, s < 14 ? 503 : 200);
      });
    expect((await diagnoseFiles({ 'db.log': starting('GET /readyz') })).verdict).toMatch(ALL_CLEAR);
    expect((await diagnoseFiles({ 'db.log': starting('GET /orders') })).verdict).not.toMatch(ALL_CLEAR);
  });

  it('does not excuse the requests that fail elsewhere after its last line', async () => {
    const db = logOf(294, (s) =>
      s === 293 ? 'INFO SIGTERM received; starting graceful shutdown' : 'INFO checkpoint done',
    );
    expect((await diagnoseFiles({ 'db.log': db, 'web.log': web((s) => s > 293) })).verdict).not.toMatch(
      ALL_CLEAR,
    );
  });
});

describe('requests that end in 404', () => {
  const verdictOf = async (seconds: number, lineAt: (s: number) => string) =>
    (await diagnoseFiles({ 'web.log': logOf(seconds, lineAt) })).verdict;

  it.each([4, 200])('have failed if all %i do', async (count) => {
    expect(await verdictOf(count, () => request('POST /orders', 404))).toContain(
      `rejected ${count} of ${count} times`,
    );
  });

  it('have failed if they are all that the main route answers', async () => {
    const verdict = await verdictOf(200, (s) =>
      s % 10 ? request('POST /orders', 404) : request('GET /', 200),
    );
    expect(verdict).toContain('Requests on web were rejected 180 of 200 times');
  });

  it('have failed if only health probes succeed', async () => {
    const verdict = await verdictOf(200, (s) =>
      s % 2 ? request('POST /orders', 404) : request('GET /healthz', 200),
    );
    expect(verdict).toContain('other than health probes on web were rejected 100 of 100 times');
  });

  it('are ordinary if the route also finds things, or is seldom asked for', async () => {
    expect(await verdictOf(200, (s) => request(`GET /cache/${s}`, s % 3 ? 404 : 200))).toMatch(ALL_CLEAR);
    expect(
      await verdictOf(200, (s) => (s % 10 ? request('GET /', 200) : request('GET /favicon.ico', 404))),
    ).toMatch(ALL_CLEAR);
  });
});
