/** Translates MCP tool names, parameters and suggested calls to command-line syntax. */

import { type MarkdownStyle, PLAIN_STYLE, type SuggestedCall } from '../safety/markup.ts';
import type { CommandInput, CommandSpec } from './define-command.ts';

/** The command that runs each tool. */
const COMMAND_OF_TOOL: ReadonlyMap<string, string> = new Map([
  ['analyze_logs', 'analyze'],
  ['query_logs', 'query'],
  ['match_failure_pattern', 'match'],
  ['reconstruct_trace', 'trace'],
  ['analyze_metrics', 'metrics'],
  ['check_history', 'check-history'],
  ['compare_state', 'compare-state'],
  ['fetch_telemetry', 'fetch'],
  ...['search', 'get', 'create', 'update', 'delete', 'stats'].map(
    (verb) => [`memory_${verb}`, `memory ${verb}`] as const,
  ),
]);

/** Options whose names differ from their parameters by more than dashes. */
const RENAMED: ReadonlyMap<string, string> = new Map([
  ['paths', 'logs'],
  ['baseline_paths', 'baseline'],
  ['output_path', 'output'],
  ['report_path', 'report'],
  ['alternatives', 'alternative'],
  ['symptoms', 'symptom'],
  ['links', 'link'],
  ['thresholds', 'threshold'],
]);

/** The usual option of a parameter, without the leading dashes. */
function optionName(parameter: string): string {
  return RENAMED.get(parameter) ?? parameter.replaceAll('_', '-');
}

/** The inverse of `optionName`. */
export function parameterName(option: string): string {
  return [...RENAMED].find(([, renamed]) => renamed === option)?.[0] ?? option.replaceAll('-', '_');
}

/**
 * The flag or operand that sets a parameter in a command, such as `--max-bytes` or `FILE`. A nested parameter
 * (`around.before`) has its own flag or that of its parent. Undefined if the command cannot set it.
 */
export function parameterFlag(parameter: string, command: CommandSpec): string | undefined {
  const [parent = '', ...nested] = parameter.split('.');
  const has = (option: string): boolean => Object.hasOwn(command.options, option);
  const option = [optionName(parent), parent].find(has);
  if (option !== undefined) return `--${nested.find(has) ?? option}`;
  return new Map(Object.entries(command.operands ?? {})).get(parent);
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

/** Parameters whose option is given once for each value, because a value may contain commas. */
export const REPEATED_PARAMETERS: ReadonlySet<string> = new Set([
  'exclude',
  'where',
  'baseline_paths',
  'alternatives',
  'thresholds',
  'series',
]);

/**
 * The style that shows suggested calls as POSIX shell commands. An analysis id is replaced by the `paths` that were
 * read, if they are known, because rebuilding the analysis takes longer than most queries.
 */
export function commandStyle(paths: readonly string[]): MarkdownStyle {
  return { ...PLAIN_STYLE, call: (call) => commandLine(call, paths) };
}

function commandLine(call: SuggestedCall, readPaths: readonly string[]): string {
  const command = COMMAND_OF_TOOL.get(call.tool);
  if (command === undefined) return PLAIN_STYLE.call(call);
  const { analysis_id, paths, path, id, ids, ...options } = call.arguments;
  if ((paths ?? path ?? readPaths[0]) === undefined) options.analysis_id = analysis_id;
  const flags = Object.entries(options).flatMap(([name, value]) => optionWords(name, value));
  const isMemory = command.startsWith('memory');
  const operands = isMemory ? toStrings(ids ?? id) : toStrings(paths ?? path ?? readPaths).map(pathOperand);
  const words =
    isMemory && operands.some((operand) => operand.startsWith('-'))
      ? [...flags, '--', ...operands.map(shellQuote)]
      : [...operands.map(shellQuote), ...flags];
  return ['dsdebug', command, ...words].join(' ');
}

/** Keeps a path from being read as an option. `-` alone is standard input. */
function pathOperand(path: string): string {
  return path.startsWith('-') && path !== '-' ? `./${path}` : path;
}

/** The quoted words that set one parameter. */
function optionWords(parameter: string, value: unknown): string[] {
  const values = parameter === 'initial_value' ? toStrings(JSON.stringify(value)) : toStrings(value);
  if (values.length === 0) return [];
  if (parameter === 'around' && isObject(value)) {
    const { file, line, before, after } = value;
    return [
      ...optionWords('around', `${file}:${line}`),
      ...optionWords('before', before),
      ...optionWords('after', after),
    ];
  }
  const option = shellQuote(`--${optionName(parameter)}`);
  if (REPEATED_PARAMETERS.has(parameter)) return values.map((each) => `${option}=${shellQuote(each)}`);
  const text = values.join(',');
  if (value === true && parameter !== 'initial_value') return [option];
  return text.startsWith('-') ? [`${option}=${shellQuote(text)}`] : [option, shellQuote(text)];
}

function toStrings(value: unknown): string[] {
  return [value ?? []].flat().map(String);
}

export function shellQuote(word: string): string {
  return /^[\w./:,@%+-][\w./:,@%+=-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
