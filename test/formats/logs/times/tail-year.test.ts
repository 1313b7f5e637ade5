import { describe, expect, it } from 'vitest';
import { createContext } from '#formats/logs/file-context';
import { DAY_MS } from '#formats/logs/times/calendar';

const WRITTEN_MS = Date.UTC(2024, 8, 1);

/** The latest time that a record can have, if one line is among many with a full date. */
function latestMs(line: string): number {
  const dated = '2024-05-06T10:00:00Z INFO served\n'.repeat(20);
  return createContext(`${dated}${line}\n${dated}`, 'UTC', WRITTEN_MS).time.latestMs;
}

describe('the tail of a log with full dates', () => {
  it.each(['May  6 09:00:00 db1 cron[7]: started', 'I0506 09:00:00.000001 7 main.go:1] started'])(
    'limits the year if one record has none: %s',
    (line) => expect(latestMs(line)).toBe(Date.UTC(2024, 4, 6, 10) + DAY_MS),
  );

  it('sets no limit for a time of day in a message', () => {
    expect(latestMs('2024-05-06T10:00:00Z INFO next run at 11:30:00')).toBe(WRITTEN_MS + DAY_MS);
  });
});
