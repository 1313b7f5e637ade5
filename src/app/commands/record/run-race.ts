/**
 * Runs `dsdebug race`, which interleaves the steps of two commands to find a race between them, and prints its
 * progress and its report.
 */

import { constants } from 'node:os';
import { checkOutputPath, writeOutput } from '#common/safety/output-file';
import { quoteLine } from '#common/safety/quote-line';
import { UserError } from '#common/user-error';
import { withoutKnownSecrets } from '#experiments/answers/known-secrets';
import { raceCommands } from '#experiments/race/race-commands';
import type { RaceReport } from '#experiments/race/types';
import type { CommandInput, Terminal } from '../define-command.ts';
import { milliseconds, wholeNumber } from './settings.ts';
import { onSignals } from './signals.ts';
import { StatusLine } from './status-line.ts';

const STATUS = { passed: 0, found: 1, incomplete: 3, interrupted: 128 };

/**
 * @returns the exit status for the verdict, or 128 plus the number of the signal that interrupted the search
 * @throws UserError if the commands fail even without a race
 */
export async function race(input: CommandInput, terminal: Terminal): Promise<number> {
  const [a, b, ...more] = input.positionals;
  if (!a?.trim() || !b?.trim() || more.length > 0)
    throw new UserError(
      "race takes two commands, each in quotes: dsdebug race 'node claim.mjs ada' 'node claim.mjs ben'",
    );
  if (input.all('allow').includes('')) throw new UserError('--allow is empty; give a text or leave it out');
  const page = input.text('report');
  const rules = { parameter: '--report', endings: ['.html', '.md'], baseFolder: process.cwd() };
  const pagePath = page === undefined ? undefined : await checkOutputPath(page, rules);
  const interruption = new AbortController();
  let progress = (): string => '';
  const status = new StatusLine(terminal.progress, () => progress());
  const say = (message: string): void => {
    status.clear();
    terminal.err(`dsdebug: ${message}\n`);
  };
  let report: RaceReport;
  try {
    using _listening = onSignals((signal) => interruption.abort(signal));
    status.start();
    report = await raceCommands({
      commands: [a, b],
      system: input.text('system'),
      setup: input.text('setup'),
      observe: input.text('observe'),
      allow: input.all('allow'),
      ignore: input.all('ignore'),
      schedule: input.text('schedule'),
      switches: wholeNumber('--switches', input.text('switches') ?? '1', 1, 2) as 1 | 2,
      budgetMs: milliseconds(input, 'max-time'),
      signal: interruption.signal,
      say,
      onStart(given) {
        progress = given;
      },
    });
  } catch (error) {
    if (!interruption.signal.aborted) throw error;
    say('interrupted, so there is no verdict');
    return STATUS.interrupted + constants.signals[interruption.signal.reason as NodeJS.Signals];
  } finally {
    status.stop();
  }
  const commands = [`a: ${a}`, `b: ${b}`].map((line) => quoteLine(withoutKnownSecrets(line)));
  terminal.out(
    `${input.flag('json') ? JSON.stringify(report, null, 2) : [report.text, ...commands].join('\n')}\n`,
  );
  if (pagePath !== undefined) {
    const { renderRacePage } = await import('#experiments/race/report-page');
    await writeOutput(pagePath, renderRacePage(report, commands, /\.html$/i.test(pagePath)), '--report');
    say(`wrote ${page}`);
  }
  return STATUS[report.verdict];
}
