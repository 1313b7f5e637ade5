import { expect, it } from 'vitest';
import type { LogEvent } from '#formats/logs/event';
import { lineNumberAt } from '#formats/logs/event';
import { readTable } from '../../telemetry/table/read-table.ts';

async function read(text: string): Promise<LogEvent[]> {
  const { access, rows } = await readTable({ 'a.log': text });
  return rows.map((row) => access.reader.event(row));
}

const LINES = ['INFO up', 'ERROR boom', '\tat f', '\tat g', 'INFO down'].map(
  (text, i) => `2024-01-15T10:00:0${i}.000000000Z stdout F ${text}`,
);
const log = (lines: readonly string[]): string => lines.join('\n');

it('gives the records of a file that is newest first in time order, each line under its own number', async () => {
  const turned = await read(log(LINES.toReversed()));
  const straight = await read(log(LINES));
  expect(turned.map(({ message, rest }) => [message, rest])).toEqual(
    straight.map(({ message, rest }) => [message, rest]),
  );
  expect(turned.map(({ line }) => line)).toEqual([5, 4, 1]);
  expect([0, 1, 2].map((offset) => turned[1] && lineNumberAt(turned[1], offset))).toEqual([4, 3, 2]);
});

it('counts the records of a search that is one long line, earliest first', async () => {
  const hits = Array.from({ length: 900 }, (_, i) => ({
    _source: {
      '@timestamp': new Date(Date.UTC(2024, 0, 15) - i * 1_000).toISOString(),
      message: `beat ${i}`,
    },
  }));
  const events = await read(JSON.stringify({ took: 3, hits: { hits } }));
  expect(events).toHaveLength(900);
  expect([events[0], events[899]].map((event) => [event?.line, event?.message])).toEqual([
    [1, 'beat 899'],
    [900, 'beat 0'],
  ]);
  expect(events[0]?.raw).toBe(JSON.stringify(hits[899]));
});

it('reads an export from its end, whose columns its first line names', async () => {
  const rows = [
    'timestamp,host,message',
    '2024-01-15T10:00:02Z,a,"b\nc"',
    '2024-01-15T10:00:01Z,a,d',
    '2024-01-15T10:00:00Z,a,e',
  ];
  const turned = await read(rows.join('\n'));
  expect(turned.map(({ line, message }) => [line, message])).toEqual([
    [5, 'e'],
    [4, 'd'],
    [2, 'b'],
  ]);
});
