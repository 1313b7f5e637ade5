import { UserError } from '../logs/user-error.ts';
import { importMemories } from '../memory/import-memories.ts';
import { sanitize } from '../safety/safe-output.ts';
import type { Terminal } from './define-command.ts';
import { textLines } from './text-lines.ts';

/** Reads exported lines into the memory, from a file or from stdin. Status 2 where a line was left out. */
export async function importFromFile(
  path: string | undefined,
  terminal: Terminal,
  json: boolean,
): Promise<number> {
  if (path === undefined)
    throw new UserError('no file given. Usage: dsdebug memory import FILE (- for standard input)');
  const { added, updated, unchanged, faults, faultCount, warnings } = await importMemories(textLines(path));
  if (json) {
    const answer = { added, updated, unchanged, left_out: faultCount, faults, warnings };
    terminal.out(`${JSON.stringify(sanitize(answer))}\n`);
  } else terminal.out(`${added} added, ${updated} updated, ${unchanged} unchanged, ${faultCount} skipped\n`);
  for (const warning of [...faults, ...warnings]) terminal.err(`dsdebug: ${warning}\n`);
  return faultCount > 0 ? 2 : 0;
}
