/** Prepares the experiment that a call of `run_experiment` asks for, and words the answer that a model gets. */

import { join, relative } from 'node:path';
import type { NextStep } from '#common/answer-fields';
import { formatFault } from '#common/fault';
import { fitToSize } from '#common/size/fit-to-size';
import { answerOfRepeats } from '../answers/repeat-answer.ts';
import type { SearchAnswer } from '../answers/search-answer.ts';
import type { ExperimentAnswer, ExperimentArguments } from '../arguments.ts';
import { Experiment } from '../experiment.ts';
import { chooseActions, DEFAULT_MAX_MS, prepareSearch } from '../provoke.ts';
import { SUBFOLDERS } from '../recording/folders.ts';
import { digitsFor, REPEATS, Repeat } from '../strategies/repeat.ts';
import { openSite, type Site } from '../system/site.ts';
import type { SystemSpec } from '../system/spec.ts';

const MAX_BYTES = 16_000;
const MAX_WARNINGS = 8;

export interface Prepared {
  /** Relative to the root. */
  readonly folder: string;
  readonly experiment: Experiment;
  answer(isFinished: boolean): ExperimentAnswer;
}

interface Work {
  readonly experiment: Experiment;
  answer(): ExperimentAnswer;
}

/** Creates the folder, but starts no process yet. @throws UserError if that or the actions cannot be used */
export function prepare(
  { name, file, system }: { name: string; file: string; system: SystemSpec },
  args: ExperimentArguments,
  root: string,
  folder: string,
): Prepared {
  const actions = args.search ? chooseActions(system, args.actions, args.fails_with) : [];
  const warnings = new Set<string>();
  const say = (message: string): void => void (warnings.size < MAX_WARNINGS && warnings.add(message));
  const advice: string[] = [];
  const site = openSite(system, { out: join(root, folder), isRepeated: true, say });
  const searching = (): Work => {
    const given = (args.faults ?? []).flatMap((fault) => ['--fault', formatFault(fault)]);
    const { experiment, answer } = prepareSearch(site, {
      actions,
      failsWith: args.fails_with,
      seed: args.seed ?? 1,
      maxRuns: Infinity,
      maxMs: args.max_time_s === undefined ? DEFAULT_MAX_MS : 1_000 * args.max_time_s,
      options: ['--system', file, '--port', '0', ...given],
      operands: [],
      advise: (message) => advice.push(message),
    });
    return { experiment, answer: () => ofSearch(answer(), name, args, root) };
  };
  const work = args.search ? searching() : repeating(site, args.repeat ?? REPEATS, folder);
  return {
    folder,
    experiment: work.experiment,
    answer(isFinished) {
      const answer = work.answer();
      // Advice on the budget is of no use once a failure is found.
      const all = [...warnings, ...(answer.failures?.length ? [] : advice)];
      return fit({ ...answer, root, warnings: all }, isFinished, folder);
    },
  };
}

function ofSearch(
  answer: SearchAnswer,
  system: string,
  { faults = [] }: ExperimentArguments,
  root: string,
): ExperimentAnswer {
  const underRoot = <Entry extends { folder: string }>(entry: Entry): Entry => ({
    ...entry,
    folder: relative(root, entry.folder),
  });
  const failures = answer.failures.map(underRoot);
  const steps = failures.slice(0, 1).map((first) => ({
    tool: 'run_experiment',
    arguments: { system, faults: [...faults, ...first.faults] },
    why: `After a fix, run under the same faults, and pass ${first.folder} to analyze_logs as before_paths. Then search again`,
  }));
  return { ...answer, failures, unconfirmed: answer.unconfirmed.map(underRoot), next_steps: steps };
}

function repeating(site: Site, wanted: number, folder: string): Work {
  const repeat = new Repeat(wanted);
  const experiment = new Experiment(site, repeat, { digits: digitsFor(wanted) });
  const answer = (): ExperimentAnswer => {
    const { runs, failed, passed } = repeat;
    const { summary, failedWith, faults, injected } = answerOfRepeats(runs, site.spec.fresh);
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
  return { experiment, answer };
}

function fit(answer: ExperimentAnswer, isFinished: boolean, folder: string): ExperimentAnswer {
  const { verdict, failures = [], unconfirmed = [] } = answer;
  const see = { tool: 'run_experiment', arguments: { resume: folder } };
  return fitToSize(MAX_BYTES, {
    caps: { failures: failures.length, unconfirmed: unconfirmed.length },
    reductions: [
      { shrink: 'unconfirmed', to: 1 },
      { shrink: 'failures', to: 1 },
    ],
    build(caps, omitted) {
      if (!isFinished) omitted.add({ what: 'the remaining runs', see });
      return {
        ...answer,
        verdict: isFinished ? verdict : `Partial result: the time of one call is over. ${verdict}`,
        failures: omitted.head(`further failures, recorded in ${folder}`, failures, caps.failures),
        unconfirmed: omitted.head(
          `further unconfirmed failures, recorded in ${folder}`,
          unconfirmed,
          caps.unconfirmed,
        ),
        omissions: [],
      };
    },
  });
}
