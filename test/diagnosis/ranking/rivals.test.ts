import { describe, expect, it } from 'vitest';
import { diagnose } from '../../../src/diagnosis/diagnose.ts';
import { caseOf, type Logs } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';
import { loneSilence } from '../rules/lone-silence.ts';
import { every } from '../write-log.ts';

const against = (pattern: string, logs: Logs = {}): string | undefined =>
  diagnose([caseOf(logs)]).rivals.find((rival) => rival.pattern === pattern)?.why;

describe('what speaks against another explanation', () => {
  it('is that a silent node went on afterwards; what it wrote on waking is not of its silence', () => {
    expect(against('node-crash', loneSilence.fires[1]?.logs)).toBe(
      'desk-2 went on afterwards and did not start anew',
    );
  });

  it('is what a node wrote meanwhile', () => {
    const logs = { 'store.log': app('store', every(4, 60, 81, 'warn "slow fdatasync" "took":"2.5s"')) };
    expect(against('process-pause', logs)).toMatch(/^store wrote \d+ records meanwhile/);
  });
});
