import { describe, expect, it } from 'vitest';
import { eventsOfText } from '#formats/logs/text-events';

const LINES = [
  'Jan 15 10:30:45 web1 shop[7]: cannot write "orders"',
  '\tat shop.Cart.add(Cart.java:7)',
  '',
  '{"time":"2026-01-15T10:30:46Z","level":"warn","msg":"slow"}',
];
const NOW = { nowMs: Date.parse('2026-02-01T00:00:00Z') };
const read = (lines: readonly string[]) => eventsOfText(`${lines.join('\n')}\n`, NOW).events;

describe('a margin', () => {
  it.each<[string, (line: string, number: number) => string]>([
    ['grep -n', (line, number) => `${number}${number % 2 === 0 ? ':' : '-'}${line}`],
    ['cat -n', (line, number) => `${String(number).padStart(6)}\t${line}`],
    ['an editor', (line, number) => `${number} | ${line}`],
    ['a ticket', (line) => `    ${line}`],
    ['a mail', (line) => `> ${line}`.trimEnd()],
  ])('from %s is not part of the records', (_, withMargin) => {
    const found = read(LINES.map((line, i) => withMargin(line, 98 + i)));
    expect(found).toMatchObject([
      { line: 1, raw: LINES[0], node: 'web1', pid: 7, timeMs: Date.parse('2026-01-15T10:30:45Z') },
      { line: 4, raw: LINES[3], level: 'warn' },
    ]);
  });

  it.each([
    [
      'the id of one process',
      ['7:M 15 Jan 2026 10:30:45.123 * ready', '7:M 15 Jan 2026 10:30:46.123 * saved'],
    ],
    [
      'increasing process IDs',
      ['7:M 15 Jan 2026 10:30:45.123 * ready', '8:C 15 Jan 2026 10:30:46.123 * saved'],
    ],
    ['the hours of a clock', ['10:30:45 INFO ready', '11:30:45 INFO saved']],
    ['a change of year', ['2025-12-31 23:59:59 INFO ready', '2026-01-01 00:00:01 INFO saved']],
    ['the indentation of a stack trace alone', ['  at a (a.js:1)', '  at b (b.js:2)']],
  ])('is not detected in %s', (_, lines) => {
    expect(read(lines)[0]?.raw).toBe(lines[0]);
  });
});
