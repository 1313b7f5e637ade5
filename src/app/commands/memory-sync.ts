/**
 * `dsdebug memory sync`: shares *memories*, the stored results of past investigations, as files in the project's
 * repository, and prints what changed.
 */

import { counted } from '#common/plural';
import { sanitize } from '#common/safety/safe-output';
import { type SyncAnswer, syncMemories } from '#memory/sharing/sync';
import type { CommandInput, CommandSpec, Terminal } from './define-command.ts';
import { JSON_OPTION } from './tool-command.ts';

export const syncCommand: CommandSpec = {
  name: 'sync',
  summary: "Share the project's memories through files in its repository",
  usage: '[ID...] [options]',
  operands: '[ID...]',
  options: {
    project: {
      type: 'string',
      value: 'NAME',
      help: "Share this project's memories (default: the name of the repository's folder)",
    },
    'dry-run': { type: 'boolean', help: 'Show what would change, and write no file' },
    json: JSON_OPTION,
  },
  run: runSync,
};

const MAX_ABSENT = 5;

/** Syncs the project in the working directory. Returns exit status 2 if a file or a memory was skipped. */
async function runSync(input: CommandInput, terminal: Terminal): Promise<number> {
  const isDryRun = input.flag('dry-run');
  const answer = sanitize(
    await syncMemories(process.cwd(), { ids: input.positionals, project: input.text('project'), isDryRun }),
  );
  const { folder, project, changes, shared, absent, warnings } = answer;
  const lines = [
    ...changes.map(({ action, id, title = '' }) => `${action.padEnd(8)} ${id} ${title}`.trim()),
    ...changes.flatMap(describeConflict),
    `${isDryRun ? 'Dry run: would make' : 'Made'} ${counted(changes.length, 'change')}, leaving ${counted(shared, 'shared memory')} in ${folder}.`,
    `Sync shares the memories of project "${project}", and those without a project that were created in this repository. Working memories stay private.`,
  ];
  if (answer.private > 0)
    lines.push(
      `Kept private: ${counted(answer.private, 'other memory')}. To share more, give their ids or --project NAME.`,
    );
  if (absent.length > 0) {
    const listed = absent.slice(0, MAX_ABSENT).join(', ') + (absent.length > MAX_ABSENT ? ', ...' : '');
    lines.push(
      `Shared by you, but removed or on another branch: ${listed}. To write one again, give its id.`,
    );
  }
  if (!isDryRun && changes.some(({ action }) => action !== 'erased'))
    lines.push('Review and commit the files. A shared memory is found only where this folder is in use.');
  terminal.out(
    `${input.flag('json') ? JSON.stringify({ dry_run: isDryRun, ...answer }) : lines.join('\n')}\n`,
  );
  for (const warning of warnings) terminal.err(`dsdebug: ${warning}\n`);
  return warnings.length > 0 ? 2 : 0;
}

function describeConflict({ action, id, conflicts }: SyncAnswer['changes'][number]): string[] {
  if (conflicts === undefined) return [];
  const advice =
    action === 'deleted'
      ? 'Their version is in git; restore the file to keep it.'
      : 'The file keeps their values, and its content has yours as "Conflicting edit"; a fingerprint or baseline must be linked again. Choose with dsdebug memory update.';
  return [
    `Conflict: somebody else also changed ${id}, against your change of ${conflicts.join(', ')}. ${advice}`,
  ];
}
