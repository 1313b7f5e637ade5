import { describe, expect, it } from 'vitest';
import { streamName } from '#formats/logs/parsers/envelopes/origin';
import { eventsOfText } from '#formats/logs/text-events';

/** Example lines and what must be parsed from their first record. */
export interface Sample {
  name: string;
  text: string;
  /** ISO time in milliseconds. If omitted, the record must have no time. */
  time?: string;
  level?: string;
  node?: string;
  /** Checked where given. */
  message?: string;
  /** Checked where given. */
  component?: string;
  /** How many records the text holds. */
  events?: number;
}

/** The present for samples whose times have no year. */
const NOW_MS = Date.parse('2024-06-01T00:00:00Z');

/** Checks the time, level and node of each sample, and the other fields if they are given. */
export function expectSamples(title: string, samples: readonly Sample[]): void {
  describe(`reads ${title}`, () => {
    it.each(samples)('$name', ({ text, time, level, node, message, component, events }) => {
      const found = eventsOfText(text, { nowMs: NOW_MS }).events;
      const first = found[0];
      const timeMs = first?.timeMs;
      const parsed = timeMs === undefined ? undefined : new Date(Math.floor(timeMs)).toISOString();
      expect({ time: parsed, level: first?.level, node: first && streamName(first) }).toEqual({
        time,
        level,
        node,
      });
      if (message !== undefined) expect(first?.message).toBe(message);
      if (component !== undefined) expect(first?.component).toBe(component);
      if (events !== undefined) expect(found).toHaveLength(events);
    });
  });
}
