import { unwrap } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';
import { recordOfMembers } from './json/record.ts';
import { logfmtFields } from './text/pairs.ts';

function readLogcli(text: string, pos: number, context: FormatContext): ReadResult {
  const close = text.indexOf('} ', pos);
  if (close < 0 || !/^ \{\w+="/.test(text.slice(pos, pos + 80))) return undefined;
  const timeMs = context.time.ms;
  const labels = recordOfMembers(logfmtFields(text.slice(0, close), pos + 2) ?? {}, '', context);
  const parts = { timeMs, node: labels.node, level: labels.level, component: labels.component };
  return unwrap(text.slice(close + 2), 'logcli', parts, context);
}

/** The output of Loki's `logcli`. */
export const logcliFormat: LogFormat = {
  name: 'logcli',
  after: 'time',
  lead: /^ \{/,
  parse: readLogcli,
  samples: [
    {
      text: '2024-01-15T10:30:45Z {app="api", pod="api-0"} listening',
      time: '2024-01-15T10:30:45.000Z',
      node: 'api-0',
      message: 'listening',
    },
  ],
};
