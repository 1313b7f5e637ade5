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
  expect(titleOf()).toMatch(/^store1 stood still or was out of reach for /);
});

it('says that it stood still where it tells so itself on waking', () => {
  expect(titleOf('67 warn "event loop was blocked for 16000 ms"')).toMatch(/^store1 stood still for /);
});

it('leaves it open where a node that seldom writes only finds its connections reset: it does so after a cut too', () => {
  expect(titleOf('67 warn "connection reset by peer"')).toMatch(
    /^store1 stood still or was out of reach for /,
  );
});

it('advises first to tell the two apart where it is left open, and only there', () => {
  expect(findingWith()?.recommendations?.[0]).toMatch(/^find whether store1 stood still .* or was cut off/);
  expect(findingWith('67 warn "event loop was blocked for 16000 ms"')?.recommendations?.[0]).toMatch(
    /^find what stopped store1/,
  );
});
