import { describe, expect, it } from 'vitest';
import { modelOf } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const works = (stepS: number, fromS: number, toS: number): string =>
  every(stepS, fromS, toS, 'info "task finished"');

/** Who stood still, where one of two workers writes nothing for some seconds and the other twice as much. */
function pausedAfter(seconds: number): string[] {
  const toS = 60 + seconds;
  return modelOf({
    'writer-1.log': service('writer')(works(0.2, 1, 60), works(0.2, toS, 120)),
    'writer-2.log': service('writer')(works(0.2, 1, 60), works(0.1, 60, toS), works(0.2, toS, 120)),
  }).pauses.map(({ node }) => node.name);
}

describe('a worker whose fellow does its part', () => {
  it('stood still where that lasts', () => expect(pausedAfter(20)).toEqual(['writer-1']));
  it('got no task by chance where it is some seconds', () => expect(pausedAfter(6)).toEqual([]));
});
