import { describe, expect, it } from 'vitest';
import { formatTime } from '#common/iso';
import { parseRequestedRange, parseTime, parseTimeRange } from '#formats/logs/times/parse-time';

const iso = (text: string, edge: 'start' | 'end') => new Date(parseTime(text, 'since', edge)).toISOString();

describe('parseTime', () => {
  it.each([
    ['2026-11-02T10:00:57Z', '2026-11-02T10:00:57.000Z'],
    ['2026-11-02T10:00:57', '2026-11-02T10:00:57.000Z'],
    ['2026-11-02 10:00:57,25', '2026-11-02T10:00:57.250Z'],
    ['2026-11-02T12:00:57+02:00', '2026-11-02T10:00:57.000Z'],
    ['2026-11-02T12:00:57.5+0200', '2026-11-02T10:00:57.500Z'],
    ['2026-11-02T10:00', '2026-11-02T10:00:00.000Z'],
    ['2026-11-02', '2026-11-02T00:00:00.000Z'],
    ['1793613657', '2026-11-02T10:00:57.000Z'],
    ['1793613657123', '2026-11-02T10:00:57.123Z'],
  ])('reads %s', (text, expected) => {
    expect(iso(text, 'start')).toBe(expected);
  });

  it.each([
    ['2026-11-02', '2026-11-02T23:59:59.999Z'],
    ['2026-11-02T10:00', '2026-11-02T10:00:59.999Z'],
    ['2026-11-02T10:00:57Z', '2026-11-02T10:00:57.999Z'],
    ['2026-11-02T10:00:57.1Z', '2026-11-02T10:00:57.199Z'],
    ['2026-11-02T10:00:57.123Z', '2026-11-02T10:00:57.123Z'],
  ])('includes the full last unit at the end of a range: %s', (text, expected) => {
    expect(iso(text, 'end')).toBe(expected);
  });

  it.each(['yesterday', '10:00', '2026-13-02', '2026-11-02T25:00:00Z', '', '12'])(
    'refuses %j and shows the form',
    (text) => {
      expect(() => parseTime(text, 'until', 'end')).toThrow(
        /"until" is not a valid time.*2026-11-02T10:00:00Z/,
      );
    },
  );

  it('refuses a range that ends before it begins', () => {
    expect(() => parseTimeRange('2026-11-02T10:00:00Z', '2026-11-02T09:00:00Z')).toThrow(/swap/);
  });
});

describe('parseRequestedRange', () => {
  const nowMs = Date.parse('2026-11-03T23:30:00Z');

  it.each([
    ['1h', '2026-11-03T22:30'],
    ['90m', '2026-11-03T22:00'],
    ['1h30m', '2026-11-03T22:00'],
    ['1.5 hours', '2026-11-03T22:00'],
    ['-2d', '2026-11-01T23:30'],
    ['10 Minutes ago', '2026-11-03T23:20'],
    ['an hour ago', '2026-11-03T22:30'],
    ['now', '2026-11-03T23:30'],
    ['now-1h', '2026-11-03T22:30'],
    ['today', '2026-11-03T00:00'],
    ['yesterday', '2026-11-02T00:00'],
    ['yesterday 1pm', '2026-11-02T13:00'],
  ])('counts %s from the present', (text, time) => {
    expect(parseRequestedRange(text, undefined, 'UTC', nowMs).sinceMs).toBe(Date.parse(`${time}Z`));
  });

  it('takes all of yesterday in the given zone', () => {
    expect(parseRequestedRange('yesterday', 'yesterday', 'Europe/Berlin', nowMs)).toMatchObject({
      sinceMs: Date.parse('2026-11-02T23:00:00Z'),
      untilMs: Date.parse('2026-11-03T22:59:59.999Z'),
    });
  });

  it.each(['12', '1 month', 'ago', 'now+1h', '1h 5', '25:00', '13pm', '999999999w', 'yesterday noon'])(
    'refuses %j and shows the forms',
    (text) =>
      expect(() => parseRequestedRange(text, undefined)).toThrow(
        /"since" is not a valid time.*10 minutes ago/,
      ),
  );

  it('accepts relative times but no time of day where there are no logs', () => {
    expect(parseTimeRange('2d').sinceMs).toBeLessThan(Date.now());
    expect(() => parseTimeRange('13:00')).toThrow(/"since" needs a date.*today 13:00/);
  });
});

describe('formatTime', () => {
  it('returns undefined for times outside the range of Date', () => {
    expect(formatTime(undefined)).toBeUndefined();
    expect(formatTime(1e17)).toBeUndefined();
  });
});
