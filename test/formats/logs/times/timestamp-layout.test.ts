import { expect, it } from 'vitest';
import { TimestampLayout } from '#formats/logs/times/timestamp-layout';
import { TimestampParser } from '#formats/logs/times/timestamp-parser';

it('agrees with the parser, also in the repeated hour', () => {
  const time = new TimestampParser({ timezone: 'Europe/Berlin', latestMs: Date.parse('2026-01-01') });
  const lineAt = (clock: string): string => `2025-10-26 ${clock}:00 INFO order is paid`;
  const face = TimestampLayout.of(lineAt('01:10'), 0, time);
  const read = (clock: string): string =>
    new Date(face?.read(Buffer.from(lineAt(clock)), 0, time) ?? 0).toISOString().slice(11, 16);
  const inUtc = ['01:50', '02:00', '02:59', '02:00', '02:30', '03:00'].map(read);
  expect(inUtc).toEqual(['23:50', '00:00', '00:59', '01:00', '01:30', '02:00']);
});
