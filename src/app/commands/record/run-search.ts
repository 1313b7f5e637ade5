/**
 * Runs `dsdebug provoke`: starts or resumes a *search* for an injected fault that makes a command fail, prints the
 * answer and writes the report.
 */

import { constants } from 'node:os';
import { ACTION_NAMES, type Action } from '#common/fault';
import { unknownValue } from '#common/nearest-name';
import { checkOutputPath, writeOutput } from '#common/safety/output-file';
import { mapStrings, sanitizeLine } from '#common/safety/safe-output';
import { UserError } from '#common/user-error';
import { renderJunit } from '#experiments/answers/junit';
import { resumedFolderIn, withEarlierMasks } from '#experiments/answers/saved-search';
import { renderAnswer } from '#experiments/answers/search-text';
import {
  chooseActions,
  DEFAULT_MAX_MS,
  instrumented,
  type ProvokeSettings,
  prepareSearch,
} from '#experiments/provoke';
import { withShard } from '#experiments/suite/shard';
import { findListener } from '#experiments/taps/loopback';
import type { CommandInput, Terminal } from '../define-command.ts';
import { optionsOf, resume, wordsOf } from './resume.ts';
import { Session } from './session.ts';
import { milliseconds, type RecordSettings, readSettings, systemWords, wholeNumber } from './settings.ts';

const MAX_NUMBER = 1_000_000_000;
const MAX_MARGIN_MS = 600_000;
const STATUS = { 'nothing found': 0, found: 1, void: 2, inconclusive: 3, interrupted: 128 };

/**
 * @returns the exit status for the conclusion, or 128 plus the number of the signal that interrupted the search
 * @throws UserError if the system cannot run, or always fails
 */
export async function provoke(typed: CommandInput, terminal: Terminal): Promise<number> {
  const [report, folder] = [typed.text('report'), typed.text('resume')];
  const rules = { parameter: '--report', endings: ['.html', '.md', '.xml'], baseFolder: process.cwd() };
  const reportPath = report === undefined ? undefined : await checkOutputPath(report, rules);
  const resumed = folder === undefined ? undefined : resume(folder, typed);
  const input = resumed?.input ?? typed;
  const origin = { ...resumed?.saved.origin, cwd: process.cwd(), options: optionsOf(input) };
  if (resumed)
    terminal.err(
      `dsdebug: resuming in ${origin.cwd}: dsdebug provoke ${wordsOf(input, withEarlierMasks(origin.options, resumed.saved))}\n`,
    );
  const given = await readSettings(input, (read) => {
    const system = input.flag('no-instrument') ? { ...read, instrument: false } : instrumented(read);
    const shard = input.text('shard');
    return shard === undefined ? system : withShard(system, shard);
  });
  const settings = readSearch(input, given);
  // A search needs no telemetry, so a collector on the usual port must not stop it.
  const isMoved =
    input.text('port') === undefined &&
    given.otlp.port > 0 &&
    (await findListener(given.otlp.port)) !== undefined;
  const out = resumed ? resumedFolderIn(resumed.folder) : given.out;
  const recording = { ...given, out, otlp: isMoved ? { ...given.otlp, port: 0 } : given.otlp };
  const session = new Session(recording, true, terminal, (): string => search.progress);
  const prepared = prepareSearch(session.workspace, {
    ...settings,
    origin,
    folder: resumed?.folder ?? out,
    earlier: resumed?.saved,
    isInCwd: resumed?.isInCwd ?? true,
    tell: session.say,
    advise: session.say,
  });
  const { experiment, search } = prepared;
  let signal: NodeJS.Signals | undefined;
  using _listening = session.workspace.interruption.listen((name) => {
    signal ??= name;
  });
  using _reports = session.reportProgress();
  await session.run(() => prepared.run(() => experiment.advance()));
  const answer = prepared.answer();
  // Commands are left as they are: they are already quoted for the shell, and masking them again could remove a
  // quote.
  const safe = mapStrings(answer, (text, field) => (field.endsWith('command') ? text : sanitizeLine(text)));
  terminal.out(input.flag('json') ? `${JSON.stringify(safe, null, 2)}\n` : renderAnswer(safe));
  if (reportPath !== undefined) {
    const { renderReport } = await import('#experiments/answers/report');
    const text = /\.xml$/i.test(reportPath)
      ? renderJunit(safe)
      : renderReport(answer, search.findings.found, out, /\.html$/i.test(reportPath));
    await writeOutput(reportPath, text, '--report');
    session.say(`wrote ${report}`);
  }
  const { outcome } = prepared.conclusion();
  return STATUS[outcome] + (outcome === 'interrupted' ? constants.signals[signal ?? 'SIGINT'] : 0);
}

function readSearch(
  input: CommandInput,
  { system }: RecordSettings,
): Omit<ProvokeSettings, 'advise' | 'origin' | 'folder' | 'isInCwd'> {
  const [failsWith, margin] = [input.text('fails-with'), input.text('margin')];
  if (failsWith === '') throw new UserError('--fails-with is empty; give a text or leave it out');
  return {
    failsWith,
    actions: chooseActions(system, readActions(input), failsWith),
    marginMs: margin === undefined ? undefined : wholeNumber('--margin', margin, 1, MAX_MARGIN_MS),
    seed: wholeNumber('--seed', input.text('seed') ?? '1', 0, MAX_NUMBER),
    maxRuns: wholeNumber('--max-runs', input.text('max-runs') ?? String(MAX_NUMBER), 1, MAX_NUMBER),
    maxMs: milliseconds(input, 'max-time') ?? DEFAULT_MAX_MS,
    ...systemWords(input),
  };
}

function readActions(input: CommandInput): Action[] | undefined {
  const names = input.all('actions').flatMap((list) => list.split(','));
  const actions = names.map((name) => {
    const action = ACTION_NAMES.find((known) => known === name.trim());
    if (action === undefined) throw new UserError(unknownValue('--actions', name, ACTION_NAMES));
    return action;
  });
  return actions.length > 0 ? actions : undefined;
}
