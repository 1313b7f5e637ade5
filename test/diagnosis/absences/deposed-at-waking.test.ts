import { describe, expect, it } from 'vitest';
import { modelOf } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const START = '0 info "service starting"\n0.3 info "listening"';
const ELECTED = '50 info "became leader at term 2"';

/** Who stood still, where the first of three members says little and the second is elected in its silence. */
function paused(first: string, second: string): string[] {
  const works = every(2, 2, 120, 'info "segment flushed" "n":#');
  return modelOf({
    'bus1.log': service('bus')(START, first),
    'bus2.log': service('bus')(START, works, second),
    'bus3.log': service('bus')(START, works),
  }).pauses.map(({ node }) => node.name);
}

describe('a quiet member that misses its quorum', () => {
  const ALONE = '80 warn "has no quorum, stalled"';

  it('stood still where its fellows answer in that very moment', () =>
    expect(paused(ALONE, `${ELECTED}\n80.1 info "became leader at term 3"`)).toEqual(['bus1']));

  it('stood still where it learns in that very moment who took its place', () =>
    expect(paused(`${ALONE}\n80.1 info "new leader is bus2"`, ELECTED)).toEqual(['bus1']));

  it('stood still where a fellow loses its leader in that very moment', () =>
    expect(paused(ALONE, `${ELECTED}\n80.1 info "no leader"`)).toEqual(['bus1']));

  it('did not where it alone has no leader then', () =>
    expect(paused(`${ALONE}\n80.1 info "no leader"`, ELECTED)).toEqual([]));

  it('did not where it learns that only much later', () =>
    expect(paused(`${ALONE}\n100 info "new leader is bus2"`, ELECTED)).toEqual([]));

  it('did not where they answer only much later', () =>
    expect(paused(ALONE, `${ELECTED}\n100 info "became leader at term 3"`)).toEqual([]));

  it('did not where nobody was elected in its silence', () =>
    expect(paused(ALONE, '80.1 info "became leader at term 3"')).toEqual([]));
});

describe('a leader that ends its silence with the loss of the lead', () => {
  const lostTo = (name: string): string =>
    `1 info "became leader at term 1"\n80 warn "lost leadership, the lease is held by ${name}"`;

  it('stood still where it names the one that was elected meanwhile', () =>
    expect(paused(lostTo('bus2'), ELECTED)).toEqual(['bus1']));

  it('is not taken to where it speaks of a third', () => expect(paused(lostTo('bus3'), ELECTED)).toEqual([]));
});
