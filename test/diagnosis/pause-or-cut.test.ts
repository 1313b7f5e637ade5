import { expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { every, service } from './write-log.ts';

const START = '0 info "service starting"\n0.3 info "listening"\n1 info "opened segment" "n":1';

/** The first finding about a store that two fellows miss from second 50 to 66. */
function findingWith(onWaking = '') {
  const fellow = (from: number): string =>
    service('store')(
      START,
      every(2, 2, 120, 'info "segment flushed" "n":#'),
      every(3, from, 66, 'warn "peer store1 is not responding"'),
      `${from + 18} info "peer store1 is reachable again"`,
    );
  const logs = {
    'store1.log': service('store')(START, onWaking),
    'store2.log': fellow(50),
    'store3.log': fellow(50.5),
  };
  return diagnoseLogs(logs)[0];
}

const titleOf = (onWaking = '') => findingWith(onWaking)?.title;

it('says of a silence that nothing explains that the node stood still or was out of reach', () => {
  expect(titleOf()).toMatch(/^store1 was paused or unreachable for /);
});

it('says that it stood still where it tells so itself on waking', () => {
  expect(titleOf('67 warn "event loop was blocked for 16000 ms"')).toMatch(/^store1 was paused for /);
});

it('leaves it open where a node that seldom writes only finds its connections reset: it does so after a cut too', () => {
  expect(titleOf('67 warn "connection reset by peer"')).toMatch(/^store1 was paused or unreachable for /);
});

it('advises first to tell the two apart where it is left open, and only there', () => {
  expect(findingWith()?.recommendations?.[0]).toMatch(/store1 for whether it was paused .* or partitioned/);
  expect(findingWith('67 warn "event loop was blocked for 16000 ms"')?.recommendations?.[0]).toMatch(
    /^find what paused store1/,
  );
});

it('quotes no line that was written on waking as the last before the silence', () => {
  const waking = '67 info "opened segment" "n":2\n67.05 warn "connection reset by peer"';
  const before = findingWith(waking)?.evidence.filter(({ note }) => note === 'last line before the gap');
  expect(before?.filter(({ time = '' }) => time > '2026-11-20T10:00:50')).toEqual([]);
});

it.each([
  [1_200, 'low'],
  [9_000, 'high'],
])('tells a stall of %i ms that nobody missed as %s', (ms, severity) => {
  const work = (from: number, to: number): string => every(0.1, from, to, 'info "segment flushed" "n":#');
  const wokeS = 60 + ms / 1_000;
  const log = service('store')(
    work(0, 60),
    `${wokeS} warn "event loop was blocked for ${ms} ms"`,
    work(wokeS + 0.1, 120),
  );
  expect(diagnoseLogs({ 'store1.log': log })[0]).toMatchObject({ pattern: 'process-pause', severity });
});
