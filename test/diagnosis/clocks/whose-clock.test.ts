import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, service, skewed } from '../write-log.ts';

const job = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'info "job done" "n":#');
const accuses = every(5, 45, 70, 'warn "drift from worker2, clocks are out of sync, drift is 47 seconds"');

function blamedBy(...ofFirst: string[]): string[] {
  return diagnoseLogs({
    'worker1.log': service('worker1')(...ofFirst),
    'worker2.log': service('worker2')(job(1, 110)),
  }).flatMap(({ pattern, culprits }) => (pattern === 'clock-skew' ? culprits : []));
}

describe('a node that finds the clock of another wrong', () => {
  it('is believed where its own keeps time', () => {
    expect(blamedBy(job(1, 110), accuses)).toEqual(['worker2']);
  });
  it('is not where its own was put back', () => {
    expect(blamedBy(job(1, 40), skewed(-47, `${job(40, 70)}\n${accuses}`), job(70, 110))).toEqual([
      'worker1',
    ]);
  });
});
