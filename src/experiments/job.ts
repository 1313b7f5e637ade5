/** One experiment of `run_experiment`: its recorder, its work, and the answer that a model gets. */

import { join, relative } from 'node:path';
import type { NextStep } from '#common/answer-fields';
import { formatFault } from '#common/fault';
import { fitToSize } from '#common/size/fit-to-size';
import type { ExperimentAnswer, ExperimentArguments } from './arguments.ts';
import { Installments } from './installments.ts';
import { chooseActions, DEFAULT_MAX_MS, Provocation, REPEATS } from './provocation.ts';
import { SUBFOLDERS } from './recording/folders.ts';
import { Recorder } from './recording/recorder.ts';
import { Repeats } from './repeats.ts';
import type { System } from './system.ts';

const MAX_BYTES = 16_000;
const MAX_WARNINGS = 8;

export interface Job {
  /** Relative to the root. */
  readonly folder: string;
  readonly installments: Installments;
  answer(isFinished: boolean): ExperimentAnswer;
}

/** Creates the folder, but starts no process yet. @throws UserError if that or the actions cannot be used */
export function startJob(
  { name, file, system }: { name: string; file: string; system: System },
  args: ExperimentArguments,
  root: string,
  folder: string,
): Job {
  const out = join(root, folder);
  const actions = args.search ? chooseActions(system, args.actions) : [];
  const warnings = new Set<string>();
  const warn = (message: string): void => void (warnings.size < MAX_WARNINGS && warnings.add(message));
  const advice: string[] = [];
  const recorder = new Recorder({ out, host: '127.0.0.1', port: 0, system, isRepeated: true }, warn);
  const given = (args.faults ?? []).flatMap((fault) => ['--fault', formatFault(fault)]);
  const settings = {
    out,
    actions,
    failsWith: args.fails_with,
    seed: args.seed ?? 1,
    maxRuns: Infinity,
    maxMs: args.max_time_s === undefined ? DEFAULT_MAX_MS : 1_000 * args.max_time_s,
    options: ['--system', file, '--port', '0', ...given],
    operands: [],
  };
  const work = args.search
    ? new Provocation(recorder, settings, (message) => advice.push(message))
    : new Repeats(recorder, out, args.repeat ?? REPEATS, () => {});
  const result = (isFinished: boolean): ExperimentAnswer =>
    work instanceof Provocation ? ofSearch(work, name, args, root, isFinished) : ofRepeats(work, folder);
  return {
    folder,
    installments: new Installments(recorder, work),
    answer: (isFinished) => {
      const answer = result(isFinished);
      // Advice on the budget is of no use once a failure is found.
      return fit(
        { ...answer, root, warnings: [...warnings, ...(answer.failures?.length ? [] : advice)] },
        isFinished,
        folder,
      );
    },
  };
}

function ofSearch(
  provocation: Provocation,
  system: string,
  { faults = [] }: ExperimentArguments,
  root: string,
  isFinished: boolean,
): ExperimentAnswer {
  const answer = provocation.answer(!isFinished);
  const failures = answer.failures.map((own) => ({ ...own, folder: relative(root, own.folder) }));
  const steps = failures.slice(0, 1).map((first) => ({
    tool: 'run_experiment',
    arguments: { system, faults: [...faults, ...first.faults] },
    why: `After a fix, run under the same faults, and pass ${first.folder} to analyze_logs as before_paths. Then search again`,
  }));
  return { ...answer, failures, next_steps: steps };
}

function ofRepeats(repeats: Repeats, folder: string): ExperimentAnswer {
  const { finished, failed, passed, faults, failedWith, summary, runs } = repeats;
  const [paths, baseline_paths] = [SUBFOLDERS.failed, SUBFOLDERS.passed].map((name) => [`${folder}/${name}`]);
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
    seconds: Math.round(runs.activeMs / 1_000),
    runs: finished,
    failed,
    passed,
    failed_with: failedWith,
    faults,
    folder,
    next_steps: [step],
  };
}

function fit(answer: ExperimentAnswer, isFinished: boolean, folder: string): ExperimentAnswer {
  const { verdict, failures = [] } = answer;
  const see = { tool: 'run_experiment', arguments: { resume: folder } };
  return fitToSize(MAX_BYTES, {
    caps: { failures: failures.length },
    reductions: [{ shrink: 'failures', to: 1 }],
    build(caps, omitted) {
      if (!isFinished) omitted.add({ what: 'the remaining runs', see });
      return {
        ...answer,
        verdict: isFinished ? verdict : `Partial result: the time of one call is over. ${verdict}`,
        failures: omitted.head(`further failures, recorded in ${folder}`, failures, caps.failures),
        omissions: [],
      };
    },
  });
}
