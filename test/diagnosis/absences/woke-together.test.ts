import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs, modelOf } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const MEMBERS = ['kv1', 'kv2', 'kv3'];
const LATE = 'warn "process was paused for 25s"';
const timedOut = (second: number, peer: string): string =>
  `${second} warn "connection timed out" "peer":"${peer}"`;

/** Three quiet members that write so much after their start, and a client. */
function cluster(words: readonly string[], ofClient = ''): Logs {
  const members = MEMBERS.map((name, i) => [
    `${name}.log`,
    service(name)(
      '0 info "server starting"\n1 info "ready to serve"',
      words[i] ?? '',
      '110 info "compacted"',
    ),
  ]);
  const client = service('shop')(every(1, 2, 120, 'info "page shown" "n":#'), ofClient);
  return { ...Object.fromEntries(members), 'shop.log': client };
}
const paused = (logs: Logs): string[] =>
  modelOf(logs)
    .pauses.map(({ node }) => node.name)
    .sort();
const ELECTS = [75, 75.01, 75.02].map((second) => `${second} info "starting a new election"`);
const waits = (fromS: number): string =>
  ['kv1', 'kv2'].map((name) => every(3, fromS, 75, `error "request to ${name} timed out"`)).join('\n');

describe('members that stood still together', () => {
  const givesUp = (other: string): string => `${timedOut(75.01, 'kv1')}\n${timedOut(75.02, other)}`;
  const together = cluster([`75 ${LATE}`, givesUp('kv3'), givesUp('kv2')]);

  it('are those whose timers run out just when one wakes that says it stood still', () => {
    expect(paused(together)).toEqual(MEMBERS);
  });
  it('are told as one fault of what they share, not as a lost quorum', () => {
    const [first] = diagnoseLogs(together);
    expect(first).toMatchObject({ pattern: 'process-pause', title: 'all 3 members were paused together' });
    expect(first?.recommendations?.[0]).toContain('hypervisor');
  });
  it('are all who call an election in one instant, long after a client began to wait for them', () => {
    expect(paused(cluster(ELECTS, waits(52)))).toEqual(MEMBERS);
  });
  it('are not those who missed the one that stood still meanwhile', () => {
    const missed = [55, 55.5].map((second) => `${timedOut(second, 'kv1')}\n${timedOut(75.01, 'kv1')}`);
    expect(paused(cluster([`75 ${LATE}`, ...missed]))).toEqual(['kv1']);
  });
  it('are not quiet members that call an election together', () => {
    expect(paused(cluster(ELECTS))).toEqual([]);
  });
  it('are not members that a client missed only when they missed each other', () => {
    expect(paused(cluster(ELECTS, waits(73)))).toEqual([]);
  });
});
