/**
 * `dsdebug memory`: the subcommands for *memories*, the stored results of past investigations. Most run a
 * `memory_*` tool.
 */

import { readFileSync } from 'node:fs';
import { toUtf8 } from '#formats/files/encoding';
import type { ToolSpec } from '../tools/define-tool.ts';
import {
  memoryCreateTool,
  memoryDeleteTool,
  memoryGetTool,
  memorySearchTool,
  memoryStatsTool,
  memoryUpdateTool,
} from '../tools/memory.ts';
import type { CommandGroup, CommandInput, CommandSpec } from './define-command.ts';
import { exportCommand, importCommand } from './memory-backup.ts';
import { syncCommand } from './memory-sync.ts';
import { toolCommand } from './tool-command.ts';

/** For create and update, these are short for `--link NAME=TO`. */
const LINK_OPTIONS: CommandSpec['options'] = {
  module: { type: 'string', value: 'PATH', help: 'Link to this module' },
  pattern: { type: 'string', value: 'SLUG', help: 'Link to this failure pattern' },
};

export const command: CommandGroup = {
  name: 'memory',
  summary: 'Search, store, share, export and import the results of past investigations',
  commands: [
    memoryCommand(memorySearchTool, {
      operands: '[WORDS...]',
      read: ({ positionals, flag }) =>
        positionals.length === 0 || flag('query') ? {} : { query: positionals.join(' ') },
    }),
    memoryCommand(memoryGetTool, {
      operands: '[ID...]',
      read: ({ positionals: ids }) => (ids.length > 1 ? { ids } : { id: ids[0] }),
    }),
    memoryCommand(memoryCreateTool, { options: LINK_OPTIONS, read: composedArguments }),
    memoryCommand(memoryUpdateTool, {
      operands: '<ID>',
      options: LINK_OPTIONS,
      read: (input) => ({ id: input.positionals[0], ...composedArguments(input) }),
    }),
    memoryCommand(memoryDeleteTool, { operands: '[ID]', read: ({ positionals: [id] }) => ({ id }) }),
    memoryCommand(memoryStatsTool, {}),
    syncCommand,
    exportCommand,
    importCommand,
  ],
};

/** The subcommand `NAME` of the tool `memory_NAME`. */
function memoryCommand(tool: ToolSpec, spec: Partial<Parameters<typeof toolCommand>[1]>): CommandSpec {
  return toolCommand(tool, {
    name: tool.name.replace('memory_', ''),
    summary: tool.title,
    usage: `${spec.operands ?? ''} [options]`.trim(),
    operandNames: { id: 'ID', ids: 'ID...' },
    ...spec,
  });
}

/** The arguments of create and update that are not the plain value of a flag. */
function composedArguments(input: CommandInput): Record<string, unknown> {
  const short = Object.keys(LINK_OPTIONS).filter(input.flag);
  const links = [...input.all('link').map(parseLink), ...short.map((rel) => ({ rel, to: input.text(rel) }))];
  return {
    ...(input.text('content') === '-' && { content: toUtf8(readFileSync(0)).toString() }),
    ...(input.flag('evidence') && { evidence: input.all('evidence').map(parseEvidence) }),
    ...(links.length > 0 && { links }),
  };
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
