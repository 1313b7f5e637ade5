/** Runs `dsdebug provoke`. */

import { ACTIONS, type Action } from '#common/fault';
import { unknownValue } from '#common/nearest-name';
import { maskArguments } from '#common/safety/mask-secrets';
import { checkOutputPath, writeOutput } from '#common/safety/output-file';
import { mapStrings, sanitizeLine } from '#common/safety/safe-output';
import { UserError } from '#common/user-error';
import { chooseActions, DEFAULT_MAX_MS, Provocation, type ProvokeSettings } from '#experiments/provocation';
import { renderAnswer } from '#experiments/search/answer';
import type { CommandInput, Terminal } from '../define-command.ts';
import { SYSTEM_OPTIONS } from './options.ts';
import { Session } from './session.ts';
import { milliseconds, type RecordSettings, readSettings, wholeNumber } from './settings.ts';

const MAX_NUMBER = 1_000_000_000;

/** @returns 1 if it found a failure, and otherwise 0 @throws UserError if the system cannot run, or always fails */
export async function provoke(input: CommandInput, terminal: Terminal): Promise<number> {
  const recording = await readSettings(input);
  const settings = readSearch(input, recording);
  const report = input.text('report');
  const rules = { parameter: '--report', endings: ['.html', '.md'], baseFolder: process.cwd() };
  const reportPath = report === undefined ? undefined : await checkOutputPath(report, rules);
  const session = new Session({ ...recording, isRepeated: true }, terminal, () => provocation.progress);
  const onFound = (failure: string): void => {
    if (settings.failsWith === undefined)
      session.say(`found "${failure}". Looking for others; Ctrl-C ends that.`);
  };
  const provocation: Provocation = new Provocation(session.recorder, { ...settings, onFound }, session.say);
  await session.run(async () => {
    await provocation.runAll();
    return { run: 0 };
  });
  const answer = provocation.answer();
  // The command is quoted, and masking it again could remove a quote.
  const safe = mapStrings(answer, (text, field) => (field.endsWith('command') ? text : sanitizeLine(text)));
  terminal.out(input.flag('json') ? `${JSON.stringify(safe, null, 2)}\n` : renderAnswer(safe));
  if (reportPath !== undefined) {
    const { renderReport } = await import('#experiments/search/report');
    await writeOutput(
      reportPath,
      renderReport(answer, provocation.found, /\.html$/i.test(reportPath)),
      '--report',
    );
    session.say(`wrote ${report}`);
  }
  return Number(answer.failures.length > 0);
}

function readSearch(input: CommandInput, { system, out }: RecordSettings): ProvokeSettings {
  const failsWith = input.text('fails-with');
  if (failsWith === '') throw new UserError('--fails-with is empty; give a text or leave it out');
  const options = Object.entries(SYSTEM_OPTIONS).flatMap(([name, { type }]) => {
    if (name === 'out') return [];
    if (type === 'boolean') return input.flag(name) ? `--${name}` : [];
    return input.all(name).flatMap((value) => [`--${name}`, value]);
  });
  return {
    out,
    failsWith,
    actions: chooseActions(system, readActions(input)),
    seed: wholeNumber('--seed', input.text('seed') ?? '1', 0, MAX_NUMBER),
    maxRuns: wholeNumber('--max-runs', input.text('max-runs') ?? String(MAX_NUMBER), 1, MAX_NUMBER),
    maxMs: milliseconds(input, 'max-time') ?? DEFAULT_MAX_MS,
    options,
    operands: input.positionals.length > 0 ? ['--', ...maskArguments(input.positionals)] : [],
  };
}

function readActions(input: CommandInput): Action[] | undefined {
  const names = input.all('actions').flatMap((list) => list.split(','));
  const actions = names.map((name) => {
    const action = ACTIONS.find((known) => known === name.trim());
    if (action === undefined) throw new UserError(unknownValue('--actions', name, ACTIONS));
    return action;
  });
  return actions.length > 0 ? actions : undefined;
}
