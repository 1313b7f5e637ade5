import { readFileSync } from 'node:fs';
import { nearestName } from '../../common/nearest-name.ts';
import { UserError } from '../../common/user-error.ts';
import type { ToolSpec } from '../tools/define-tool.ts';
import {
  memoryCreateTool,
  memoryDeleteTool,
  memoryGetTool,
  memorySearchTool,
  memoryStatsTool,
  memoryUpdateTool,
} from '../tools/memory.ts';
import { type CommandInput, defineCommand } from './define-command.ts';
import { exportToFile, importFromFile } from './memory-backup.ts';
import { JSON_OPTION } from './options.ts';
import { runTool } from './run-tool.ts';
import { parameterFlag } from './translate.ts';

const TOOLS: Readonly<Record<string, ToolSpec>> = {
  search: memorySearchTool,
  get: memoryGetTool,
  create: memoryCreateTool,
  update: memoryUpdateTool,
  delete: memoryDeleteTool,
  stats: memoryStatsTool,
};
const VERBS = [...Object.keys(TOOLS), 'export', 'import'];

/** `LISTS` take comma-separated values. `REPEATED` options keep their commas and map to the named parameter. */
const LISTS = ['tags', 'promotes', 'ids'];
const REPEATED: Readonly<Record<string, string>> = {
  alternative: 'alternatives',
  symptom: 'symptoms',
  'ruled-out': 'ruled_out',
};

export const command = defineCommand({
  name: 'memory',
  summary: 'Search, store, export and import the results of past investigations',
  usage: `${VERBS.join('|')} [ID...|WORDS...|FILE] [options]`,
  operands: { id: 'ID', ids: 'ID...' },
  options: {
    query: { type: 'string', value: 'TEXT', help: 'search: symptoms or error text (same as WORDS)' },
    alternative: {
      type: 'string',
      multiple: true,
      value: 'TEXT',
      help: 'search: another phrasing; may be repeated',
    },
    type: {
      type: 'string',
      value: 'TYPE',
      help: 'procedural, episodic, semantic or working; search accepts a list',
    },
    'min-importance': { type: 'string', value: '0..1', help: 'search: minimum importance' },
    tags: {
      type: 'string',
      multiple: true,
      value: 'TAG,...',
      help: 'create, update: tags; search: required tags',
    },
    module: {
      type: 'string',
      value: 'PATH',
      help: 'get, search: memories linked to this module; create, update: link to it',
    },
    pattern: {
      type: 'string',
      value: 'SLUG',
      help: 'search: memories linked to this failure pattern; create, update: link to it',
    },
    since: { type: 'string', value: 'TIME', help: 'search, stats: created at or after this time' },
    until: { type: 'string', value: 'TIME', help: 'search, stats: created at or before this time' },
    limit: { type: 'string', value: 'N', help: 'search: maximum number of results (default: 10)' },
    'include-expired': { type: 'boolean', help: 'search: include expired memories' },
    'include-superseded': { type: 'boolean', help: 'search: include superseded memories' },
    history: { type: 'boolean', help: 'get: include previous values' },
    offset: { type: 'string', value: 'N', help: 'get: continue long content from this offset' },
    'max-bytes': {
      type: 'string',
      value: 'N',
      help: 'get: size limit of the answer (default: 16000, maximum: 40000)',
    },
    content: {
      type: 'string',
      value: 'TEXT',
      help: 'create, update: text or a JSON object, or - for standard input',
    },
    importance: { type: 'string', value: '0..1', help: 'create, update: importance (default: 0.5)' },
    title: {
      type: 'string',
      value: 'TEXT',
      help: 'create, update: one-line title (default: taken from the content)',
    },
    symptom: {
      type: 'string',
      multiple: true,
      value: 'TEXT',
      help: 'create, update: a symptom to find it by; may be repeated',
    },
    project: { type: 'string', value: 'NAME', help: 'create, update: project name' },
    system: { type: 'string', value: 'NAME', help: 'create, update: affected system, such as etcd or Kafka' },
    status: { type: 'string', value: 'STATUS', help: 'create, update: hypothesis, confirmed or refuted' },
    outcome: {
      type: 'string',
      value: 'OUTCOME',
      help: 'create, update: resolved, unresolved, mitigated or wrong-lead',
    },
    evidence: {
      type: 'string',
      multiple: true,
      value: 'FILE:LINE:TEXT',
      help: 'create, update: a supporting log line; may be repeated',
    },
    link: {
      type: 'string',
      multiple: true,
      value: '[REL=]TO',
      help: 'create, update: pattern, memory, analysis, module path or URL; may be repeated',
    },
    'ruled-out': {
      type: 'string',
      multiple: true,
      value: 'TEXT',
      help: 'create, update: an explanation that was ruled out; may be repeated',
    },
    'started-at': { type: 'string', value: 'TIME', help: 'create, update: when the incident started' },
    'ended-at': { type: 'string', value: 'TIME', help: 'create, update: when it was resolved' },
    'expires-at': { type: 'string', value: 'TIME', help: 'create, update: when the memory expires' },
    'ttl-hours': {
      type: 'string',
      value: 'N',
      help: 'create, update: hours until it expires (default for working memories: 24)',
    },
    supersedes: { type: 'string', value: 'ID', help: 'create: the memory it replaces' },
    promotes: {
      type: 'string',
      multiple: true,
      value: 'ID,...',
      help: 'create: the working memories it resolves',
    },
    'superseded-by': { type: 'string', value: 'ID', help: 'update: the memory that replaces it' },
    feedback: { type: 'string', value: 'RESULT', help: 'update: helped or misled' },
    note: { type: 'string', value: 'TEXT', help: 'update: reason for the change or feedback' },
    json: JSON_OPTION,
  },
  async run(input, terminal) {
    const [verb = '', ...rest] = input.positionals;
    if (verb === 'export') return exportToFile(rest[0] ?? '-', terminal);
    if (verb === 'import') return importFromFile(rest[0], terminal, input.flag('json'));
    const tool = Object.hasOwn(TOOLS, verb) ? TOOLS[verb] : undefined;
    if (tool === undefined) throw new UserError(unknownVerb(verb));
    const args = toolArguments(verb, rest, input);
    checkApplicable(args, verb, tool);
    const answer = await runTool(tool, args, input, terminal);
    return answer === undefined ? 2 : 0;
  },
});

function unknownVerb(verb: string): string {
  const near = nearestName(verb, VERBS);
  const asked =
    verb === ''
      ? 'memory needs a subcommand'
      : `unknown subcommand "${verb}"${near ? `; did you mean ${near}?` : ''}`;
  return `${asked} (dsdebug memory ${VERBS.join('|')})`;
}

/** The subcommands share one list of options. Throws a `UserError` for an option that belongs to another. */
function checkApplicable(args: Record<string, unknown>, verb: string, tool: ToolSpec): void {
  const parameters = Object.keys(tool.input.shape);
  const stray = Object.keys(args).find((name) => !parameters.includes(name));
  if (stray === undefined) return;
  const accepted = parameters.flatMap((name) => parameterFlag(name, command) ?? []);
  throw new UserError(
    `${parameterFlag(stray, command)} does not apply to memory ${verb}, which accepts ${accepted.join(', ')}.`,
  );
}

function toolArguments(verb: string, words: readonly string[], input: CommandInput): Record<string, unknown> {
  const args: Record<string, unknown> = positionalArguments(verb, words);
  for (const [name, { type }] of Object.entries(command.options)) {
    if (name === 'json' || name === 'link' || name === 'evidence' || REPEATED[name] !== undefined) continue;
    if (type === 'boolean' ? input.flag(name) : input.text(name) !== undefined)
      args[name.replaceAll('-', '_')] = type === 'boolean' ? true : optionValue(verb, name, input);
  }
  for (const [name, parameter] of Object.entries(REPEATED))
    if (input.all(name).length > 0) args[parameter] = input.all(name);
  if (input.all('evidence').length > 0) args.evidence = input.all('evidence').map(parseEvidence);
  const links = input.all('link').map(parseLink);
  if (verb === 'create' || verb === 'update') {
    for (const name of ['module', 'pattern']) {
      if (args[name] !== undefined) links.push({ rel: name, to: String(args[name]) });
      delete args[name];
    }
  }
  if (links.length > 0) args.links = links;
  return args;
}

/** Interprets the operands: the query of a search, or the ids for the other subcommands. */
function positionalArguments(verb: string, words: readonly string[]): Record<string, unknown> {
  if (words.length === 0) return {};
  if (verb === 'search') return { query: words.join(' ') };
  if (verb === 'get') return words.length === 1 ? { id: words[0] } : { ids: [...words] };
  if ((verb === 'update' || verb === 'delete') && words.length === 1) return { id: words[0] };
  throw new UserError(
    `unexpected argument "${words.at(verb === 'update' || verb === 'delete' ? 1 : 0)}" for memory ${verb}; see dsdebug memory --help`,
  );
}

function optionValue(verb: string, name: string, input: CommandInput): unknown {
  if (LISTS.includes(name) || (name === 'type' && verb === 'search')) return input.list(name);
  const text = input.text(name);
  return name === 'content' && text === '-' ? readFileSync(0, 'utf8') : text;
}

function parseLink(text: string): { rel?: string; to: string } {
  const [, rel, to] = /^([\w-]{1,40})=(.+)$/.exec(text) ?? [];
  return rel === undefined || to === undefined ? { to: text } : { rel, to };
}

function parseEvidence(text: string): { file: string; line?: number; text?: string } {
  const [, file, line, quote] = /^(.+?):(\d{1,12})(?::(.*))?$/s.exec(text) ?? [];
  if (file === undefined) return { file: text };
  return { file, line: Number(line), ...(quote !== undefined && { text: quote.trim() }) };
}
