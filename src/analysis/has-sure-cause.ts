import type { Finding } from './finding.ts';

const SURE = 0.8;

/** Whether a root cause is right four times in five. Where none is, the reader must judge, and is shown more of the logs. */
export function hasSureCause(findings: readonly Finding[]): boolean {
  return findings.some(({ role, confidence }) => role === 'root-cause' && confidence >= SURE);
}
