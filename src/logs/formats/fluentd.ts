import { codeAt, OPEN_BRACE } from '../../common/chars.ts';
import { unwrap } from './envelopes/unwrap.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

function readFluentd(text: string, end: number, context: FormatContext): ReadResult {
  const tab = text.indexOf('\t', end + 1);
  if (tab < 0 || codeAt(text, tab + 1) !== OPEN_BRACE) return undefined;
  const timeMs = context.time.ms;
  const event = unwrap(text.slice(tab + 1), 'fluentd', { timeMs }, context);
  return event.format === 'fluentd' ? createEvent('fluentd', event.message, { timeMs }) : event;
}

/** Fluentd's file output: time, tag and a JSON record, separated by tabs. */
export const fluentdFormat: LogFormat = {
  name: 'fluentd',
  after: 'time',
  lead: /^\t/,
  parse: readFluentd,
  samples: [
    {
      text: '2024-01-15T10:30:45+00:00\tapp.web\t{"log":"listening"}',
      time: '2024-01-15T10:30:45.000Z',
      message: 'listening',
    },
  ],
};
