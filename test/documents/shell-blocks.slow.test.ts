import { describe, it } from 'vitest';
import { runCommand, shellWords } from '../app/run-command.ts';
import { expectBlockWorks, runInShell, SHELL_BLOCKS } from './shell-blocks.ts';

/** Whether a line runs the demo, or dsdebug in a pipeline, a list or with a redirection. `test/full` runs those blocks. */
function needsProcess(command: string): boolean {
  const unquoted = command.replace(/'[^']*'|"[^"]*"/g, '');
  if (command.includes('demo.mjs')) return true;
  return unquoted.includes('dsdebug ') && (!unquoted.startsWith('dsdebug ') || /[|&;<>]/.test(unquoted));
}

describe('a shell block of the documents works', () => {
  it.each(SHELL_BLOCKS.filter(({ commands }) => !commands.some(needsProcess)))('$name', (block) =>
    expectBlockWorks(block, (command, settings) =>
      // A recording takes over the signals of its process.
      command.startsWith('dsdebug ') && !command.startsWith('dsdebug record')
        ? runCommand(shellWords(command, settings.cwd).slice(1), settings)
        : runInShell(command, settings),
    ),
  );
});
