// Whether the fault is of one member or of whoever leads; the logs are written for the tests.
import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { etcd, every } from '../write-log.ts';

const MEMBERS = [1, 2, 3];

/** The findings where each turn (ten seconds long, from second 60 on) befalls one member, and another then leads. */
function findingsOf(
  befall: (member: number, hit: number, atS: number) => string,
  hits: number[],
  leaders: number[],
) {
  const turnAt = (n: number): number => 60 + 20 * n;
  const log = (i: number): string =>
    etcd(
      `0 info "starting an etcd server" "name":"etcd${i}"\n0.5 info "ready to serve client requests"`,
      `0.9 info "raft.node: etcd${i} elected leader etcd1 at term 2"`,
      every(1, 1, 60, 'info "applied request"'),
      every(1, turnAt(hits.length), 220, 'info "applied request"'),
      ...hits.flatMap((hit, n) => [
        befall(i, hit, turnAt(n)),
        `${turnAt(n) + (i === hit ? 10.2 : 2)} info "raft.node: etcd${i} elected leader etcd${leaders[n]} at term ${n + 3}"`,
        every(1, turnAt(n) + 11, turnAt(n + 1), 'info "applied request"'),
      ]),
    );
  return diagnoseLogs(Object.fromEntries(MEMBERS.map((i) => [`etcd${i}.log`, log(i)])));
}

const misses = (other: number, atS: number): string =>
  `${every(1, atS + 1, atS + 9, `warn "dial etcd${other}:2380: i/o timeout"`)}\n${atS + 10.1} info "peer etcd${other} became active"`;

describe('leaders that stand still', () => {
  const pause = (member: number, hit: number, atS: number): string =>
    member === hit ? `${atS + 10} warn "event loop was blocked for 10000 ms"` : misses(hit, atS);

  it('are first of all a churn where it befalls each in turn', () => {
    const findings = findingsOf(pause, [1, 2, 3, 1], [2, 3, 1, 2]);
    expect(findings[0]?.pattern).toBe('leader-election-churn');
    expect(findings[0]?.recommendations?.[0]).toContain('whichever member is leader');
  });
  it('are the culprits of that churn, and one that only took the lead is none', () =>
    expect(findingsOf(pause, [1, 2, 1], [2, 1, 3])[0]).toMatchObject({
      pattern: 'leader-election-churn',
      culprits: ['etcd1', 'etcd2'],
    }));
  it('are no churn where two are replaced once each', () =>
    expect(findingsOf(pause, [1, 2], [2, 3]).map(({ pattern }) => pattern)).not.toContain(
      'leader-election-churn',
    ));
  it('are the pauses of one where it befalls that one alone', () =>
    expect(findingsOf(pause, [1, 1, 1, 1], [2, 3, 2, 3])[0]?.pattern).toBe('process-pause'));
});

describe('leaders that are cut off', () => {
  const cut = (member: number, hit: number, atS: number): string =>
    MEMBERS.filter((other) => other !== member && [other, member].includes(hit))
      .map((other) => misses(other, atS))
      .join('\n');

  it('are no member that flaps where it befalls two in turn', () =>
    expect(findingsOf(cut, [1, 2, 1, 2, 1], [2, 1, 2, 1, 2])[0]?.pattern).toBe('leader-election-churn'));
  it('are one that flaps where it befalls that one alone', () =>
    expect(findingsOf(cut, [1, 1, 1, 1, 1], [2, 3, 2, 3, 2])[0]).toMatchObject({
      pattern: 'membership-flapping',
      summary: expect.stringContaining('repeatedly'),
    }));
});
