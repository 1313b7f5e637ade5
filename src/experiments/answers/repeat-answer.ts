/** What repeated runs showed, in sentences. */

import { distinct } from '#common/collections';
import type { Action } from '#common/fault';
import { counted } from '#common/plural';
import type { RepeatedRun } from '../strategies/repeat.ts';
import { describeRate } from '../verdicts/rate.ts';
import { describeFaults } from './describe-faults.ts';
import { withoutKnownSecrets } from './known-secrets.ts';

const FAILURES_SHOWN = 5;

export interface RepeatAnswer {
  /** What became of each fault. */
  readonly faults: string[];
  /** The same as data. `runs` counts those in which it fired. */
  readonly injected: { action: Action; on: string; fired: boolean; runs: number }[];
  /** The counts, and what they rule out. */
  readonly summary: string[];
  /** The command's own words for its most frequent failures. */
  readonly failedWith: string[];
}

/** @param isFresh whether each run had new services, so that a crash did not reach the next */
export function answerOfRepeats(runs: readonly RepeatedRun[], isFresh: boolean): RepeatAnswer {
  const quoted = runs.flatMap(({ failure }) => (failure?.isQuoted ? failure : []));
  const down = distinct(isFresh ? [] : runs.flatMap(({ crashed }) => crashed)).map(
    (name) =>
      `Service ${name} was down from run ${runs.find(({ crashed }) => crashed.includes(name))?.number} on.`,
  );
  return withoutKnownSecrets({
    faults: describeFaults(runs.map(({ records }) => records)),
    injected: (runs[0]?.records ?? []).map(({ action, on, line = '' }, i) => {
      const fired = runs.filter(({ records }) => records[i]?.fired).length;
      return { action, on: on || line, fired: fired > 0, runs: fired };
    }),
    summary: runs.length > 0 ? [describeRate(runs), ...down] : [],
    failedWith: [...Map.groupBy(quoted, ({ kind }) => kind).values()]
      .sort((a, b) => b.length - a.length)
      .slice(0, FAILURES_SHOWN)
      .map((same) => `${counted(same.length, 'run')} failed like "${same[0]?.line}"`),
  });
}
