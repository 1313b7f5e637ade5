import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const LEADS = 'info "became leader"';
const SLOW = every(2, 50, 80, 'warn "slow fdatasync" "took":"2.1s"');

/** What is said of the slow disk of kv1, where the members write so much besides. */
function told(...more: [string, string, string]): string | undefined {
  const logs = more.map((own, i) => [
    `kv${i + 1}.log`,
    service(`kv${i + 1}`)(every(1, 0, 120, 'info "applied" "index":#'), i === 0 ? SLOW : '', own),
  ]);
  return diagnoseLogs(Object.fromEntries(logs)).find(({ pattern }) => pattern === 'slow-disk')?.summary;
}

describe('the lead', () => {
  it('is told where the node at fault had it, with the line', () => {
    expect(told(`5.5 ${LEADS}`, '', '')).toMatch(/ kv1 was the leader \(kv1\.log:7\)\.$/);
  });
  it('is told of the one who took it meanwhile', () => {
    expect(told(`5.5 ${LEADS}`, '', `55.5 ${LEADS}`)).toContain('kv3 became leader at 10:00:55 (kv3.log:57)');
  });
  it('is told of the one who took it where the logs do not say who had it', () => {
    expect(told('', `55.5 ${LEADS}`, '')).toMatch(/\. kv2 became leader at 10:00:55/);
  });
  it('is not told where another member had it', () => {
    expect(told('', `5.5 ${LEADS}`, `55.5 ${LEADS}`)).not.toContain('lead');
  });
  it('is not told of one who had passed it on before', () => {
    expect(told(`5.5 ${LEADS}`, `25.5 ${LEADS}`, '')).not.toContain('lead');
  });
  it('is not told of one who took it only afterwards', () => {
    expect(told(`5.5 ${LEADS}`, `110.5 ${LEADS}`, '')).not.toContain('kv2');
  });
});
