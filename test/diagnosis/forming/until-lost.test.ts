import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';

const met = (peer: string): string => `1 info "connection established" "peer":"${peer}"`;
const lost = (peer: string): string =>
  `8 error "connection timed out" "peer":"${peer}"\n8.1 error "lost contact with ${peer}"`;

/** What is found where two of three members that start at second 0 write so. */
function found(one: string[], two: string[]): string[] {
  const logs = { 'n1.log': app('n1', ...one), 'n2.log': app('n2', ...two), 'n3.log': app('n3') };
  return diagnoseLogs(logs).map(({ pattern }) => pattern);
}

describe('timeouts in the first seconds after a start', () => {
  it('are a cut where two that had met each lose the other', () => {
    expect(found([met('n2'), lost('n2')], [met('n1'), lost('n1')])[0]).toMatch(/partition$/);
  });

  it('are forgiven where the two had not met yet', () => {
    expect(found([lost('n2')], [lost('n1')])).toEqual([]);
  });

  it('are forgiven where only one of them waits in vain', () => {
    expect(found([met('n2'), lost('n2')], [met('n1')])).toEqual([]);
  });
});
