import { readFileSync } from 'node:fs';
import { groupBy } from '../../common/collections.ts';
import { nearestName } from '../../common/nearest-name.ts';
import type { Flag, Flags } from '../../common/safety/command-line.ts';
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
import { runSync, SYNC_OPTIONS } from './memory-sync.ts';
import { runTool } from './run-tool.ts';
import { JSON_OPTION, type RawArguments, toolOptions } from './tool-options.ts';
import { parameterFlag } from './translate.ts';

const TOOLS: Readonly<Record<string, ToolSpec>> = {
  search: memorySearchTool,
  get: memoryGetTool,
  create: memoryCreateTool,
  update: memoryUpdateTool,
  delete: memoryDeleteTool,
  stats: memoryStatsTool,
};
const VERBS = [...Object.keys(TOOLS), 'sync', 'export', 'import'];

/** For create and update, these filters of a search are short for `--link NAME=TO`. */
const LINK_FLAGS = ['module', 'pattern'];

export const command = defineCommand({
  name: 'memory',
  summary: 'Search, store, share, export and import the results of past investigations',
  usage: `${VERBS.join('|')} [ID...|WORDS...|FILE] [options]`,
  operands: { id: 'ID', ids: 'ID...' },
  options: { ...mergedOptions(), json: JSON_OPTION },
  async run(input, terminal) {
    const [verb = '', ...rest] = input.positionals;
    if (verb === 'sync') {
      checkApplicable(input, verb, SYNC_OPTIONS, ['ID...', '--project', '--dry-run']);
      return runSync(rest, input, terminal);
    }
    if (verb === 'export') return exportToFile(rest[0] ?? '-', terminal);
    if (verb === 'import') return importFromFile(rest[0], terminal, input.flag('json'));
    const tool = Object.hasOwn(TOOLS, verb) ? TOOLS[verb] : undefined;
    if (tool === undefined) throw new UserError(unknownVerb(verb));
    const operands = positionalArguments(verb, rest);
    const accepted = Object.keys(tool.input.shape).flatMap(
      (name) => parameterFlag(name, input.command) ?? [],
    );
    checkApplicable(input, verb, optionsOf(tool), accepted);
    const args = { ...(!input.flag('query') && operands), ...composedArguments(input, tool) };
    const answer = await runTool(tool, args, input, terminal);
    return answer === undefined ? 2 : 0;
  },
});

/** The flags of a subcommand. */
function optionsOf(tool: ToolSpec): Flags {
  const flags = toolOptions(tool, { except: ['id', 'ids'] });
  const { link } = flags;
  if (link === undefined) return flags;
  const short = LINK_FLAGS.map((name) => [name, { ...link, help: 'Link to it' }]);
  return { ...flags, ...Object.fromEntries(short) };
}

/** The subcommands share one list of options. The help of each says what it means for which of them. */
function mergedOptions(): Flags {
  const verbs = Object.entries(TOOLS).map(([verb, tool]) => ({ verb, flags: optionsOf(tool) }));
  const uses = [...verbs, { verb: 'sync', flags: SYNC_OPTIONS }].flatMap(({ verb, flags }) =>
    Object.entries(flags).map(([name, flag]) => ({ verb, name, flag })),
  );
  const options: Record<string, Flag> = {};
  for (const { name, flag } of uses) {
    const meanings = groupBy(
      uses.filter((use) => use.name === name),
      (use) => use.flag.help.replace(/^./, (letter) => letter.toLowerCase()),
    );
    const help = [...meanings].map(([text, group]) => `${group.map(({ verb }) => verb).join(', ')}: ${text}`);
    options[name] ??= { ...flag, help: help.join('; ') };
  }
  return options;
}

function unknownVerb(verb: string): string {
  const near = nearestName(verb, VERBS);
  const asked =
    verb === ''
      ? 'memory needs a subcommand'
      : `unknown subcommand "${verb}"${near ? `; did you mean ${near}?` : ''}`;
  return `${asked} (dsdebug memory ${VERBS.join('|')})`;
}

/** Throws a `UserError` for an option that belongs to another subcommand. */
function checkApplicable(input: CommandInput, verb: string, flags: Flags, accepted: readonly string[]): void {
  const own = { ...flags, json: JSON_OPTION };
  const stray = Object.keys(command.options).find((name) => input.flag(name) && !Object.hasOwn(own, name));
  if (stray === undefined) return;
  throw new UserError(`--${stray} does not apply to memory ${verb}, which accepts ${accepted.join(', ')}.`);
}

/** The arguments of create and update that are not the plain value of a flag. */
function composedArguments(input: CommandInput, tool: ToolSpec): RawArguments<typeof memoryCreateTool.input> {
  if (!('links' in tool.input.shape)) return {};
  const links = [
    ...input.all('link').map(parseLink),
    ...LINK_FLAGS.filter(input.flag).map((rel) => ({ rel, to: input.text(rel) })),
  ];
  return {
    ...(input.text('content') === '-' && { content: readFileSync(0, 'utf8') }),
    ...(input.flag('evidence') && { evidence: input.all('evidence').map(parseEvidence) }),
    ...(links.length > 0 && { links }),
  };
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

function parseLink(text: string): { rel?: string; to: string } {
  const [, rel, to] = /^([\w-]{1,40})=(.+)$/.exec(text) ?? [];
  return rel === undefined || to === undefined ? { to: text } : { rel, to };
}

function parseEvidence(text: string): { file: string; line?: number; text?: string } {
  const [, file, line, quote] = /^(.+?):(\d{1,12})(?::(.*))?$/s.exec(text) ?? [];
  if (file === undefined) return { file: text };
  return { file, line: Number(line), ...(quote !== undefined && { text: quote.trim() }) };
}
