import { type LogEvent } from '../../event.ts';

/** The format of a record of Rust's `tracing` whose first line ends with its module; message and fields follow, indented. */
export const TRACING_PRETTY = 'tracing-pretty';

/** `raft::node::election`, `my_crate`; not `pg_controldata:`, which announces what a command printed. */
const MODULE = /^[a-z][a-z\d]{0,60}(?:_|::)[\w:]{0,200}\w$/;
const INDENTED = /^ {2}\S/;
const FIELD = /^ {4}([\w.]{1,40}): (.{1,200})/;
const MAX_LINES = 20;

/** Takes the message of a record from its second line, where what passed for it is only the name of a module. */
export function finishTracingPretty(event: LogEvent): void {
  const second = (event.own ?? event).rest?.[0] ?? '';
  if (!INDENTED.test(second) || !MODULE.test(event.message)) return;
  event.format = TRACING_PRETTY;
  event.component = event.message;
  event.message = second.trim();
}

/** The value of the first field of such a record, or of a span that it is in, whose name fits. */
export function prettyField(event: LogEvent, name: RegExp): string | undefined {
  if (event.format !== TRACING_PRETTY) return undefined;
  for (const line of (event.own ?? event).rest?.slice(0, MAX_LINES) ?? []) {
    const [, key, value] = FIELD.exec(line) ?? [];
    if (key !== undefined && name.test(key)) return value?.trim();
  }
  return undefined;
}
