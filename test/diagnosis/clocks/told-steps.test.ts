import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, redis } from '../write-log.ts';

/** Whether a clock is blamed where one record amid a log is dated two minutes early. */
function isBlamed(text: string): boolean {
  const log = redis(9)(
    every(10, 200, 300, 'X * Sentinel new configuration saved on disk'),
    `255~-120 ${text}`,
  );
  return diagnoseLogs({ 'sentinel1.log': log }).some(({ pattern }) => pattern === 'clock-skew');
}

describe('a single record that is dated early', () => {
  it('shows a step of the clock where it says itself that its time is amiss', () => {
    expect(isBlamed('X # +tilt #tilt mode entered')).toBe(true);
  });
  it('shows nothing where it tells of something else', () => {
    expect(isBlamed('X * DB saved on disk')).toBe(false);
  });
  it('shows nothing where it may be dated when a pause began', () => {
    expect(isBlamed('X # process was paused for 120s')).toBe(false);
  });
});
