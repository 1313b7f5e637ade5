/** Shows the progress and the result of `dsdebug record --repeat`. */

import { join } from 'node:path';
import { counted } from '#common/plural';
import { pathOperand, shellQuote } from '#common/safety/command-line';
import { sanitizeLines } from '#common/safety/safe-output';
import { answerOfRepeats } from '#experiments/answers/repeat-answer';
import { SUBFOLDERS } from '#experiments/recording/folders';
import type { Repeat } from '#experiments/strategies/repeat';
import type { Terminal } from '../define-command.ts';
import { runProgram } from '../program.ts';
import type { RecordSettings } from './settings.ts';

const BAR_CHARS = 20;

/** `██████░░░░ 3 of 5 runs: 1 failed, 2 passed` */
export function progressBar({ runs, wanted, progress }: Repeat): string {
  const done = Math.round((BAR_CHARS * runs.length) / wanted);
  return `${'█'.repeat(done)}${'░'.repeat(BAR_CHARS - done)} ${progress}`;
}

/** Prints the counts of the runs. If some runs failed and some passed, also prints what distinguishes them. */
export async function printRepeats(
  repeat: Repeat,
  { out, system }: RecordSettings,
  terminal: Terminal,
): Promise<void> {
  const { runs, wanted, failed, passed } = repeat;
  const { faults, summary, failedWith } = answerOfRepeats(runs, system.fresh);
  const finished = runs.length;
  const interruption =
    finished < wanted ? [`Interrupted after ${finished} of ${counted(wanted, 'run')}.`] : [];
  terminal.out(
    `${sanitizeLines([...faults, [...interruption, ...summary].join(' '), ...failedWith].join('\n'))}\n`,
  );
  if (failed === 0) return;
  if (passed > 0) {
    const { command: diff } = await import('../diff.ts');
    const [bad = '', good = ''] = [SUBFOLDERS.failed, SUBFOLDERS.passed].map((name) =>
      pathOperand(join(out, name)),
    );
    await runProgram([diff], ['diff', bad, '--baseline', good, '--unit', 'folder'], terminal);
  }
  terminal.err(`Next: dsdebug analyze ${shellQuote(pathOperand(out))}\n`);
}
