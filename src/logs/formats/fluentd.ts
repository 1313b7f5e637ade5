import { unwrap } from './envelopes/unwrap.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';

/** Reads a file that Fluentd writes: `TIME<tab>tag<tab>{"log":"text"}`. */
export function readFluentd(text: string, end: number, context: FormatContext): ReadResult {
  const tab = text.indexOf('\t', end + 1);
  if (tab < 0 || text.charCodeAt(tab + 1) !== 123) return undefined;
  const timeMs = context.time.ms;
  const event = unwrap(text.slice(tab + 1), 'fluentd', { timeMs }, context);
  return event.format === 'fluentd' ? createEvent('fluentd', event.message, { timeMs }) : event;
}
