/** Translates the tool names and parameters in a message to those of the command that is running. */

import { COMMAND_OF_TOOL, findFlag } from '#common/safety/command-line';
import type { CommandInput, CommandSpec } from './define-command.ts';

/**
 * The flag or operand that sets a parameter in a command, such as `--max-bytes` or `FILE`. A nested parameter
 * (`around.before`) has its own flag or that of its parent. Undefined if the command cannot set it.
 */
export function parameterFlag(parameter: string, command: CommandSpec): string | undefined {
  const [parent = ''] = parameter.split('.');
  const named = parent.replaceAll('_', '-');
  const { options } = command;
  const option =
    findFlag(options, parameter)?.name ??
    findFlag(options, parent)?.name ??
    (Object.hasOwn(options, named) ? named : undefined);
  if (option !== undefined) return `--${option}`;
  return new Map(Object.entries(command.operandNames ?? {})).get(parent);
}

/**
 * A double-quoted text, or a snake_case word in running prose. A word that is part of a path, is followed by a colon or
 * follows a colon or comma is a name from the data: `a_log: is empty`, `Fields found: trace_id, span_id`.
 */
const REFERENCE = /"([^"]*)"|(?<![\w./\\'=-]|[:,] )[a-z]+(?:_[a-z]+)+(?![\w/\\':=-]|\.\w)/g;
const PARAMETER_PATH = /^[a-z_]+(?:\.\w+)*$/;

/**
 * Rewrites an error or advice for the command line. Messages refer to a parameter as `"max_bytes"` (a snake_case name
 * may go without quotes) and to a tool as `query_logs`; these become `--max-bytes` and `dsdebug query`.
 * Values that the user typed stay as they are wherever the message repeats them.
 */
export function inCommandLineTerms(message: string, { command, given }: CommandInput): string {
  const [label = ''] = message.split(': ', 1);
  const text =
    COMMAND_OF_TOOL.has(label) && !given.includes(label) ? message.slice(label.length + 2) : message;
  return text.replace(REFERENCE, (reference: string, quoted: string | undefined, at: number) => {
    const name = quoted ?? reference;
    const tool = quoted === undefined ? COMMAND_OF_TOOL.get(name) : undefined;
    const replacement = tool ? `dsdebug ${tool}` : PARAMETER_PATH.test(name) && parameterFlag(name, command);
    if (!replacement) return reference;
    // A sentence may begin with the parameter at fault, but never with its value.
    if (quoted !== undefined && (at === 0 || text.endsWith('. ', at))) return replacement;
    const start = quoted === undefined ? at : at + 1;
    return given.some((value) => covers(text, value, start, name.length)) ? reference : replacement;
  });
}

/** Whether `value` occurs in `text` at a place that includes the given range. */
function covers(text: string, value: string, start: number, length: number): boolean {
  const found = text.lastIndexOf(value, start);
  return found >= 0 && found + value.length >= start + length;
}
