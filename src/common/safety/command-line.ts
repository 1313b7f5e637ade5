/** Writes tool calls as shell commands, quoted so that no name from a log can add to them. */

import { isObject } from '../json.ts';
import { PLAIN_STYLE, type SuggestedCall } from './markup.ts';
import { quoteFor } from './shell-syntax.ts';

/** An option of a command, with its help text. */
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
  ['query_sql', 'sql'],
  ['find_differences', 'diff'],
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

/** The usual option of a parameter, without the leading dashes: `max-bytes`, or `report` for `report_path`. */
export function optionName(parameter: string): string {
  return parameter.replace(/_paths?$/, '').replaceAll('_', '-');
}

/** The flag that sets an argument, and its name. */
export function findFlag(
  options: Readonly<Record<string, OptionSpec | Flag>>,
  argument: string,
): (Flag & { name: string }) | undefined {
  for (const [name, option] of Object.entries(options))
    if ('argument' in option && option.argument === argument) return { ...option, name };
  return undefined;
}

/** A tool's name, or a parameter of `analyze_logs` in double quotes. */
const TOOL_TERM =
  /\b[a-z]{5,11}_(?:logs|state|metrics|trace)\b|"(?:since|until|nodes|timezone|date_order|node_from|baseline_paths|before_paths|max_findings)"/g;

/** Rewrites advice from an analysis for the reader of a report, who has the command line and no tools. */
export function inPlainTerms(text: string): string {
  return text.replace(/\b(more|listed) in changes\b/g, '$1 in the appendix').replace(TOOL_TERM, (term) => {
    if (term.startsWith('"')) return `--${optionName(term.slice(1, -1))}`;
    return COMMAND_OF_TOOL.has(term) ? `dsdebug ${COMMAND_OF_TOOL.get(term)}` : term;
  });
}

/**
 * A suggested call as a shell command. An analysis id is replaced by the paths that were read, if they are
 * known, because rebuilding the analysis takes longer than most queries.
 * @param flags those of the tool that is called
 */
export function commandLine(call: SuggestedCall, flags: Flags, readPaths: readonly string[]): string {
  const command = COMMAND_OF_TOOL.get(call.tool);
  if (command === undefined) return PLAIN_STYLE.call(call);
  const { analysis_id, paths, path, id, ids, ...options } = call.arguments;
  if ((paths ?? path ?? readPaths[0]) === undefined) options.analysis_id = analysis_id;
  const settings = Object.entries(options).flatMap(([name, value]) => optionWords(flags, name, value));
  const isMemory = command.startsWith('memory');
  const inputs = command === 'fetch' ? [] : readPaths;
  const operands = isMemory ? toStrings(ids ?? id) : toStrings(paths ?? path ?? inputs).map(pathOperand);
  const words =
    isMemory && operands.some((operand) => operand.startsWith('-'))
      ? [...settings, '--', ...operands.map(shellQuote)]
      : [...operands.map(shellQuote), ...settings];
  return ['dsdebug', command, ...words].join(' ');
}

/** Keeps a path from being read as an option. `-` alone is standard input. */
export function pathOperand(path: string): string {
  return path.startsWith('-') && path !== '-' ? `./${path}` : path;
}

/** The quoted words that set one parameter. */
function optionWords(flags: Flags, parameter: string, value: unknown): string[] {
  const { name = optionName(parameter), form, type = 'boolean' } = findFlag(flags, parameter) ?? {};
  if (form === 'single' && isObject(value)) {
    const members = Object.entries(value).map(([key, member]) => [`${parameter}.${key}`, member] as const);
    const joined = members.filter(([path]) => findFlag(flags, path) === undefined);
    const separate = members.filter((member) => !joined.includes(member));
    return [
      ...optionWords(flags, parameter, joined.map(([, member]) => member).join(':')),
      ...separate.flatMap(([path, member]) => optionWords(flags, path, member)),
    ];
  }
  // A link of a memory is written as its target.
  const items = [value].flat().map((item) => (isObject(item) && 'to' in item ? item.to : item));
  const values = toStrings(
    form === 'json' ? JSON.stringify(value) : items.filter((item) => item !== undefined),
  );
  if (values.length === 0) return [];
  const option = shellQuote(`--${name}`);
  if (form === 'repeated') return values.map((each) => `${option}=${shellQuote(each)}`);
  if (type === 'boolean' && typeof value === 'boolean') return value ? [option] : [];
  const text = values.join(',');
  return text.startsWith('-') ? [`${option}=${shellQuote(text)}`] : [option, shellQuote(text)];
}

function toStrings(value: unknown): string[] {
  return [value ?? []].flat().map(String);
}

/** A word for this machine's shell. */
export function shellQuote(word: string): string {
  return quoteFor(process.platform, word);
}
