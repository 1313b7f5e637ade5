import { describe, expect, it } from 'vitest';
import { modelOf } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';
import { every } from '../write-log.ts';

const misses = (other: string): string =>
  every(5, 50, 80, `warn "connection timed out" "target":"${other}","via":"172.30.0.3"`);

/** Who is missed where the first two of four members say so. */
function missedIn(one: string, two: string): string[] {
  const logs = Object.fromEntries(
    [one, two, '', ''].map((said, i) => [
      `farm${i + 1}.log`,
      app(`farm${i + 1}`, `0.4 info "listening on 10.0.0.${i + 1}:80"`, said),
    ]),
  );
  const edges = modelOf(logs).outages.flatMap((outage) => outage.edges);
  return [...new Set(edges.map(({ subject }) => subject.name))].sort();
}

describe('an address that no log claims', () => {
  it('is that of the node beside which two name it', () => {
    expect(missedIn(misses('farm3'), misses('farm3'))).toEqual(['farm3']);
  });

  it('is that of the node beside which a lone witness always names it', () => {
    expect(missedIn(misses('farm3'), '')).toEqual(['farm3']);
  });

  it('stays a node of its own where a lone witness names it beside several', () => {
    expect(missedIn(`${misses('farm3')}\n${misses('farm4')}`, '')).toContain('172.30.0.3');
  });

  it('stays a node of its own where it stands beside several', () => {
    expect(missedIn(misses('farm3'), misses('farm4'))).toContain('172.30.0.3');
  });
});
