/**
 * Prepares the experiment that a call of `run_experiment` asks for, and builds the answer that a model gets. An
 * experiment either repeats the command of a system (the user's services and test), or searches for injected faults
 * that make the command fail.
 */

import { relative, resolve } from 'node:path';
import type { NextStep } from '#common/answer-fields';
import { formatFault } from '#common/fault';
import type { RunContext } from '#common/run-context';
import { fitToSize } from '#common/size/fit-to-size';
import { answerOfRepeats } from '../answers/repeat-answer.ts';
import { type Origin, resumedFolderIn, type SavedSearch } from '../answers/saved-search.ts';
import type { SearchAnswer } from '../answers/search-answer.ts';
import type { ExperimentAnswer, ExperimentArguments } from '../arguments.ts';
import { Experiment } from '../experiment.ts';
import { chooseActions, DEFAULT_MAX_MS, prepareSearch } from '../provoke.ts';
import { SUBFOLDERS } from '../recording/folders.ts';
import { digitsFor, REPEATS, Repeat } from '../strategies/repeat.ts';
import type { SystemSpec } from '../system/spec.ts';
import { openWorkspace, type Workspace } from '../system/workspace.ts';
import { advanceInCall } from './call.ts';

const MAX_BYTES = 16_000;
const MAX_WARNINGS = 8;

export interface Prepared {
  /** The folder of the recordings, relative to the server's base folder. */
  readonly folder: string;
  readonly experiment: Experiment;
  /** @returns whether the experiment has ended @throws UserError if the system cannot run */
  advance(context: RunContext): Promise<boolean>;
  answer(isFinished: boolean): ExperimentAnswer;
}

interface Work extends Pick<Prepared, 'experiment' | 'advance'> {
  answer(): ExperimentAnswer;
}

/**
 * Creates the folder, but starts no process yet.
 * @throws UserError if the folder or the actions cannot be used
 * @param earlier the search in that folder, if it is resumed
 */
export function prepare(
  { name, file, system }: { name: string; file: string; system: SystemSpec },
  args: ExperimentArguments,
  root: string,
  folder: string,
  earlier?: SavedSearch,
): Prepared {
  const actions = args.search ? chooseActions(system, args.actions, args.fails_with) : [];
  const warnings = new Set<string>();
  const say = (message: string): void => void (warnings.size < MAX_WARNINGS && warnings.add(message));
  const advice: string[] = [];
  const path = resolve(root, folder);
  const workspace = openWorkspace(system, {
    out: earlier ? resumedFolderIn(path) : path,
    isRepeated: true,
    say,
  });
  const searching = (): Work => {
    const given = (args.faults ?? []).flatMap((fault) => ['--fault', formatFault(fault)]);
    const { experiment, run, answer } = prepareSearch(workspace, {
      actions,
      failsWith: args.fails_with,
      seed: args.seed ?? 1,
      maxRuns: Infinity,
      maxMs: args.max_time_s === undefined ? DEFAULT_MAX_MS : 1_000 * args.max_time_s,
      options: ['--system', file, '--port', '0', ...given],
      operands: [],
      origin: originOf(name, file, args, root),
      // The printed commands need no `cd`: the system file sets the working folder, and its path is absolute.
      isInCwd: true,
      folder: path,
      earlier,
      advise: (message) => advice.push(message),
    });
    return {
      experiment,
      advance: (context) => run(() => advanceInCall(experiment, context)),
      answer: () => ofSearch(answer(), name, args, root, folder),
    };
  };
  const work = args.search ? searching() : repeating(workspace, args.repeat ?? REPEATS, folder);
  return {
    ...work,
    folder,
    answer(isFinished) {
      const answer = work.answer();
      // Advice on the budget is of no use once a failure is found.
      const all = [...warnings, ...(answer.failures?.length ? [] : advice)];
      return fit({ ...answer, root, warnings: all }, isFinished, folder);
    },
  };
}

/** Records the call's arguments, and the equivalent options, so that the command line can resume the search too. */
function originOf(system: string, file: string, args: ExperimentArguments, cwd: string): Origin {
  const { faults, actions, fails_with, seed, max_time_s } = args;
  const options = {
    system: file,
    port: 0,
    fault: faults?.map(formatFault),
    actions,
    'fails-with': fails_with,
    seed,
  };
  return {
    cwd,
    options: Object.fromEntries(
      Object.entries(options).flatMap(([name, value]) =>
        value === undefined ? [] : [[name, [value].flat().map(String)]],
      ),
    ),
    call: { system, faults, actions, fails_with, seed, max_time_s },
  };
}

function ofSearch(
  { resume_command: resume, ...answer }: SearchAnswer,
  system: string,
  { faults = [] }: ExperimentArguments,
  root: string,
  folder: string,
): ExperimentAnswer {
  const underRoot = <Entry extends { folder: string }>(entry: Entry): Entry => ({
    ...entry,
    folder: relative(root, entry.folder),
  });
  const failures = answer.failures.map(underRoot);
  // Faults found for one test of a suite apply only to that test, which this tool cannot run alone.
  const steps: NextStep[] = failures
    .slice(0, 1)
    .filter(({ test }) => test === undefined)
    .map((first) => ({
      tool: 'run_experiment',
      arguments: { system, faults: [...faults, ...first.faults] },
      why: `After a fix, run under the same faults, and pass ${first.folder} to analyze_logs as before_paths. Then search again`,
    }));
  if (resume !== undefined)
    steps.push({
      tool: 'run_experiment',
      arguments: { system, resume: folder },
      why: 'Go on with the search',
    });
  return { ...answer, failures, folder, unconfirmed: answer.unconfirmed.map(underRoot), next_steps: steps };
}

function repeating(workspace: Workspace, wanted: number, folder: string): Work {
  const repeat = new Repeat(wanted);
  const experiment = new Experiment(workspace, repeat, { digits: digitsFor(wanted) });
  const answer = (): ExperimentAnswer => {
    const { runs, failed, passed } = repeat;
    const { summary, failedWith, faults, injected } = answerOfRepeats(runs, workspace.spec.fresh);
    const [paths, baseline_paths] = [SUBFOLDERS.failed, SUBFOLDERS.passed].map((name) => [
      `${folder}/${name}`,
    ]);
    const step: NextStep =
      failed > 0 && passed > 0
        ? {
            tool: 'find_differences',
            arguments: { paths, baseline_paths },
            why: 'What only the failing runs do',
          }
        : {
            tool: 'analyze_logs',
            arguments: { paths: [folder] },
            why: 'The page of these runs. To verify a fix, add before_paths',
          };
    return {
      verdict: summary.join(' '),
      seconds: Math.round(experiment.activeMs / 1_000),
      runs: runs.length,
      failed,
      passed,
      failed_with: failedWith,
      faults,
      injected,
      folder,
      next_steps: [step],
    };
  };
  return { experiment, advance: (context) => advanceInCall(experiment, context), answer };
}

function fit(answer: ExperimentAnswer, isFinished: boolean, folder: string): ExperimentAnswer {
  const { verdict, outcome, failures = [], unconfirmed = [], intolerant = [] } = answer;
  const see = { tool: 'run_experiment', arguments: { resume: folder } };
  return fitToSize(MAX_BYTES, {
    caps: { failures: failures.length, unconfirmed: unconfirmed.length, intolerant: intolerant.length },
    reductions: [
      { shrink: 'unconfirmed', to: 1 },
      { shrink: 'intolerant', to: 1 },
      { shrink: 'failures', to: 1 },
    ],
    build(caps, omitted) {
      if (!isFinished) omitted.add({ what: 'the remaining runs', see });
      return {
        ...answer,
        verdict: isFinished ? verdict : `Partial result: the time of one call is over. ${verdict}`,
        outcome: isFinished || outcome === 'found' ? outcome : undefined,
        failures: omitted.head(`further failures, recorded in ${folder}`, failures, caps.failures),
        unconfirmed: omitted.head(
          `further unconfirmed failures, recorded in ${folder}`,
          unconfirmed,
          caps.unconfirmed,
        ),
        intolerant: omitted.head(
          `further intolerant failures, recorded in ${folder}`,
          intolerant,
          caps.intolerant,
        ),
        omissions: [],
      };
    },
  });
}
