import { describe, expect, it } from 'vitest';
import type { LogEvent } from '#formats/logs/event';
import { createContext } from '#formats/logs/file-context';
import { createLineParser } from '#formats/logs/parsers/dispatch';
import { streamName } from '#formats/logs/parsers/envelopes/origin';
import { createEvent, type FormatContext, type LogFormat } from '#formats/logs/parsers/format';
import { FORMATS } from '#formats/logs/parsers/registry';
import { eventsOfText } from '#formats/logs/text-events';

const NOW_MS = Date.parse('2024-06-01T00:00:00Z');

const parsers = new Map<LogFormat, FormatContext['readLine']>();

/** Parses a line with one format alone. The content of an envelope is still parsed with all formats. */
function parseWith(format: LogFormat, line: string): LogEvent | undefined {
  const parse = parsers.get(format) ?? createLineParser([format]);
  parsers.set(format, parse);
  const found = parse(line, createContext('', 'UTC', NOW_MS));
  return Array.isArray(found) ? found[0] : found;
}

it('has a unique name for each format', () => {
  expect(new Set(FORMATS.map(({ name }) => name)).size).toBe(FORMATS.length);
});

describe.each(FORMATS)('the format $name', (format) => {
  it.each(format.samples)('parses $text', ({ text, ...expected }) => {
    const event = eventsOfText(text, { nowMs: NOW_MS }).events.at(-1);
    expect({
      time: event?.timeMs === undefined ? undefined : new Date(Math.floor(event.timeMs)).toISOString(),
      level: event?.level,
      node: event && streamName(event),
      message: event?.message,
    }).toEqual(expected);
  });

  it.each(format.samples)('is the first to take $text', ({ text }) => {
    const start = eventsOfText(text, { nowMs: NOW_MS }).events.at(-1)?.raw ?? '';
    expect(parseWith(format, start)).toBeDefined();
    const earlier = FORMATS.slice(0, FORMATS.indexOf(format));
    const takers = earlier.filter((other) => parseWith(other, start) !== undefined);
    expect(takers.map(({ name }) => name)).toEqual([]);
  });
});

describe('the dispatcher', () => {
  it('offers a line that starts with a timestamp only to formats that expect one', () => {
    const format: LogFormat = {
      name: 'test',
      parse: (text) => createEvent('test', text, {}),
      samples: [{ text: '', message: '' }],
    };
    expect(parseWith(format, 'boom')).toBeDefined();
    expect(parseWith(format, '2024-01-15 10:30:45 boom')).toBeUndefined();
  });
});
