import { describe, expect, it } from 'vitest';
import { modelOf } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

/** How a life ends that has some last words, stops one part at 40 s and is followed by another. */
function endingAfter(...last: string[]): string | undefined {
  const log = service('kv1')(
    '0 info "service starting"',
    every(1, 1, 39, 'info "key stored"'),
    ...last,
    '40 warn "indexer stopped"',
    '60 info "service starting"',
  );
  return [...modelOf({ 'kv1.log': log }).lives.values()][0]?.[0]?.ending;
}

describe('a process that stops a part of itself and ends', () => {
  const TOLD = '39.9 warn "the operator told relayd to exit"';

  it('ended in order where it was told to, in words of its own', () => {
    expect(endingAfter(TOLD)).toBe('orderly');
  });
  it('did not where nobody told it', () => {
    expect(endingAfter()).toBe('unclean');
  });
  it('did not where it had just lost the others', () => {
    expect(endingAfter('35 error "dial kv2:70: no route to host"', TOLD)).toBe('unclean');
  });
});
