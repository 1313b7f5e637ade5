/**
 * Completes a record that Rust's `tracing` library wrote in its pretty format, where the message is on the
 * second line.
 */
import type { LogEvent } from '../../event.ts';

/**
 * The pretty format of Rust's `tracing`. The first line ends with the module, and message and fields follow
 * indented. It is recognized only when the record is complete, so it is not in the registry.
 */
const TRACING_PRETTY = 'tracing-pretty';

/** `raft::node::election` or `my_crate`, but not `pg_controldata:`, which introduces a command's output. */
const MODULE = /^[a-z][a-z\d]{0,60}(?:_|::)[\w:]{0,200}\w$/;
const INDENTED = /^ {2}\S/;

/** Takes the message from the second line if the parsed message is only a module name. */
export function finishTracingPretty(event: LogEvent): void {
  const second = (event.own ?? event).rest?.[0] ?? '';
  if (!INDENTED.test(second) || !MODULE.test(event.message)) return;
  event.format = TRACING_PRETTY;
  event.component = event.message;
  event.message = second.trim();
}
