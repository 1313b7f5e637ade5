import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { every, postgres, service } from './write-log.ts';

const work = every(1, 1, 120, 'info "applied" "n":#');
const full = (peer: string): string => every(2, 50, 80, `warn "error reply from ${peer}: too many clients"`);

function exhausted(second: string, third: string): string[] {
  return diagnoseLogs({
    'kv1.log': service('kv1')(work, '5.5 info "replica kv2 connected"\n5.6 info "replica kv3 connected"'),
    'kv2.log': service('kv2')(work, second),
    'kv3.log': service('kv3')(work, third),
  })
    .filter(({ pattern }) => pattern === 'connection-exhaustion')
    .flatMap(({ culprits }) => culprits);
}

describe('a shortage that members tell of', () => {
  it('is of the one fellow whom they all name', () => {
    expect(exhausted(full('kv1'), full('kv1'))).toEqual(['kv1']);
  });
  it('is their own where they name nobody', () => {
    const own = every(2, 50, 80, 'warn "accept: too many open files"');
    expect(exhausted(own, own).sort()).toEqual(['kv2', 'kv3']);
  });
});

describe('a replica', () => {
  const first = (text: string) =>
    diagnoseLogs({ 'db2.log': postgres(7)(every(5, 0, 120, 'LOG:  restartpoint starting: time'), text) })[0];

  it('is told to have stopped applying where it says so once', () => {
    expect(first('51 LOG:  recovery has paused')?.title).toBe('db2 stopped applying changes from its source');
  });
  it('is not where it only tells how far it is', () => {
    expect(first('51 LOG:  recovery restart point at 0/4000028')).toBeUndefined();
  });
});
