import { unwrap } from './envelopes/unwrap.ts';
import { type FormatContext, type ReadResult } from './format.ts';
import { recordOfMembers } from './json/record.ts';
import { logfmtFields } from './text/pairs.ts';

/** Loki's `logcli`: `TIME {app="loki", pod="loki-0"} text`. */
export function readLogcli(text: string, pos: number, context: FormatContext): ReadResult {
  const close = text.indexOf('} ', pos);
  if (close < 0 || !/^ \{\w+="/.test(text.slice(pos, pos + 80))) return undefined;
  const timeMs = context.time.ms;
  const labels = recordOfMembers(logfmtFields(text.slice(0, close), pos + 2, true) ?? {}, '', context);
  const parts = { timeMs, node: labels.node, level: labels.level, component: labels.component };
  return unwrap(text.slice(close + 2), 'logcli', parts, context);
}
