import { describe, expect, it } from 'vitest';
import { isGaugeName, roleOfField, wordsOfName } from '#formats/logs/fields/names';

describe('field names', () => {
  it.each<[string, string[]]>([
    ['poolIdleMs', ['pool', 'idle', 'ms']],
    ['queue.depth_total', ['queue', 'depth', 'total']],
    ['p99', ['p99']],
  ])('splits %s', (name, words) => {
    expect(wordsOfName(name)).toEqual(words);
  });

  it.each<[string, ReturnType<typeof roleOfField>]>([
    ['durationMs', { kind: 'duration', factorMs: 1 }],
    ['elapsed_seconds', { kind: 'duration', factorMs: 1000 }],
    ['took', { kind: 'duration', factorMs: 1 }],
    ['offset', { kind: 'position' }],
    ['traceId', { kind: 'ignored' }],
    ['attr.connectionId', { kind: 'ignored' }],
    ['status', { kind: 'ignored' }],
    ['watchType', { kind: 'ignored' }],
    ['uptimeSec', { kind: 'ignored' }],
    ['waiting', { kind: 'plain' }],
  ])('reads the role of %s', (name, role) => {
    expect(roleOfField(name)).toEqual(role);
  });

  it('distinguishes gauges from other numbers', () => {
    expect(['heapUsedMb', 'queueDepth', 'open'].every(isGaugeName)).toBe(true);
    expect(['requests', 'attempts'].some(isGaugeName)).toBe(false);
  });
});

describe('a name with the word time', () => {
  it('is in seconds only as nginx spells it', () => {
    expect(roleOfField('request_time')).toMatchObject({ factorMs: 1000 });
    expect(roleOfField('requestTime')).toMatchObject({ factorMs: 1 });
  });
  it.each(['responseTime', 'upstream_response_time', 'db_time_ms'])('%s is a duration', (name) => {
    expect(roleOfField(name).kind).toBe('duration');
  });
  it.each(['time', 'startTime', 'event_time_ms'])('%s is a timestamp', (name) => {
    expect(roleOfField(name).kind).toBe('ignored');
  });
});
