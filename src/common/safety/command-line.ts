/** Writes tool calls as shell commands, quoted so that no name from a log can add to them. */

import { type MarkdownStyle, PLAIN_STYLE, type SuggestedCall } from './markup.ts';

/** An option as Node's `parseArgs` defines it, plus its help text. */
export interface OptionSpec {
  type: 'string' | 'boolean';
  /** Placeholder of the value on the help page. */
  value?: string;
  /** Makes the value optional; it then defaults to the first choice. */
  choices?: readonly [string, ...string[]];
  help: string;
}

/** An option that sets an argument of a tool. */
export interface Flag extends OptionSpec {
  /** Its name in the schema, with a dot for a member of an object: `around.before`. */
  argument: string;
  /** A `list` is split at commas. A `repeated` flag is given once for each item. */
  form: 'single' | 'list' | 'repeated' | 'json';
}

/** By their names, without the leading dashes. */
export type Flags = Readonly<Record<string, Flag>>;

/** The command that runs each tool. */
export const COMMAND_OF_TOOL: ReadonlyMap<string, string> = new Map([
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
export function optionName(parameter: string): string {
  return RENAMED.get(parameter) ?? parameter.replaceAll('_', '-');
}

/** The inverse of `optionName`. */
export function parameterName(option: string): string {
  return [...RENAMED].find(([, renamed]) => renamed === option)?.[0] ?? option.replaceAll('-', '_');
}

/** A tool's name, or a parameter of `analyze_logs` in double quotes. */
const TOOL_TERM =
  /\b[a-z]{5,11}_(?:logs|state|metrics|trace)\b|"(?:since|until|nodes|timezone|date_order|baseline_paths|max_findings)"/g;

/** Rewrites advice from an analysis for the reader of a report, who has the command line and no tools. */
export function inPlainTerms(text: string): string {
  return text.replace(/\b(more|listed) in changes\b/g, '$1 in the appendix').replace(TOOL_TERM, (term) => {
    if (term.startsWith('"')) return `--${optionName(term.slice(1, -1))}`;
    return COMMAND_OF_TOOL.has(term) ? `dsdebug ${COMMAND_OF_TOOL.get(term)}` : term;
  });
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

/** A suggested call as a POSIX shell command. */
export function commandLine(call: SuggestedCall, readPaths: readonly string[]): string {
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
