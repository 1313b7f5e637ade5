import { type MarkdownStyle, PLAIN_STYLE, type SuggestedCall } from '../safety/markup.ts';
import { COMMAND_OF_TOOL, optionName } from './command-line-names.ts';

/** Parameters whose option is given once for each value, because a value may contain commas. */
const REPEATED: ReadonlySet<string> = new Set(['exclude', 'where', 'baseline_paths', 'alternatives']);

/**
 * The style that shows suggested calls as POSIX shell commands. An analysis lives only in the server, so its id is
 * replaced by the `paths` that were read.
 */
export function commandStyle(paths: readonly string[]): MarkdownStyle {
  return { ...PLAIN_STYLE, call: (call) => commandLine(call, paths) };
}

function commandLine(call: SuggestedCall, readPaths: readonly string[]): string {
  const command = COMMAND_OF_TOOL.get(call.tool);
  if (command === undefined) return PLAIN_STYLE.call(call);
  const { analysis_id, paths, path, id, ids, ...options } = call.arguments;
  const optionWords = Object.entries(options).flatMap(([name, value]) => optionOf(name, value));
  const isMemory = command.startsWith('memory');
  const operands = isMemory ? stringsOf(ids ?? id) : stringsOf(paths ?? path ?? readPaths).map(pathOperand);
  const words =
    isMemory && operands.some((operand) => operand.startsWith('-'))
      ? [...optionWords, '--', ...operands.map(shellQuote)]
      : [...operands.map(shellQuote), ...optionWords];
  return ['dsdebug', command, ...words].join(' ');
}

/** Keeps a path from being read as an option. `-` alone is standard input. */
function pathOperand(path: string): string {
  return path.startsWith('-') && path !== '-' ? `./${path}` : path;
}

/** The quoted words that set one parameter. */
function optionOf(parameter: string, value: unknown): string[] {
  const values = parameter === 'initial_value' ? stringsOf(JSON.stringify(value)) : stringsOf(value);
  if (values.length === 0) return [];
  if (parameter === 'around' && isObject(value)) {
    const { file, line, before, after } = value;
    return [
      ...optionOf('around', `${file}:${line}`),
      ...optionOf('before', before),
      ...optionOf('after', after),
    ];
  }
  const option = shellQuote(`--${optionName(parameter)}`);
  if (REPEATED.has(parameter)) return values.map((each) => `${option}=${shellQuote(each)}`);
  const text = values.join(',');
  if (value === true && parameter !== 'initial_value') return [option];
  return text.startsWith('-') ? [`${option}=${shellQuote(text)}`] : [option, shellQuote(text)];
}

function stringsOf(value: unknown): string[] {
  return [value ?? []].flat().map(String);
}

function shellQuote(word: string): string {
  return /^[\w./:,@%+-][\w./:,@%+=-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
