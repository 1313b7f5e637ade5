// Replicas that are given their source by its name, as in Kubernetes; the logs are written for the tests.
import { expect, it } from 'vitest';
import { modelOf } from './diagnose-logs.ts';
import { every, redis } from './write-log.ts';

/** Whom the third member means by the master that it loses, where it has said this before and the second leads later. */
function lostBy(before: string): string[] | undefined {
  const saves = (role: string): string => every(5, 2, 90, `${role} * DB saved on disk`);
  const { input } = modelOf({
    'kiwi.log': redis(11)(saves('M')),
    'lime.log': redis(12)(saves('S'), '70 M * MASTER MODE enabled'),
    'pear.log': redis(13)(
      saves('S'),
      before,
      '40 S # Connection with master lost.',
      '71 S * Connecting to MASTER lime:6379',
    ),
  });
  return input.observations
    .find(({ signal }) => signal === 'peer-unreachable')
    ?.subjects.map(({ name }) => name);
}

it('takes the master that a replica loses for the one it had connected to', () => {
  expect(lostBy('1 S * Connecting to MASTER kiwi:6379')).toEqual(['kiwi']);
});

it('does not take it for one that it only speaks of', () => {
  expect(lostBy('1 S * Sending a report to kiwi:6379')).not.toEqual(['kiwi']);
});
