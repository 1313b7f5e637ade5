/** The lines of two runs: which are the same, how often they occur, and how often the step before them ran. */

import { distinct, maxBy, memoizeWeakly, tally } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { contains, lengthOf, overlap, type Period } from '../../common/interval.ts';
import { counted } from '../../common/plural.ts';
import { templateFinder } from '../../logs/templates/fingerprint.ts';
import type { Change } from '../changes/change.ts';
import { isAtStartup } from '../changes/line-behavior.ts';
import type { NodeBucket } from '../changes/logged-kinds.ts';
import { countRecords, type LoggedKind, nodeBuckets } from '../changes/logged-kinds.ts';
import { quoteBriefly } from '../changes/record-text.ts';
import { tellingWords } from '../episodes/symptom.ts';
import { SETTLE_MS } from '../read/time-scales.ts';
import { type ComparedRun, judge, type Sign, type Tally, tallyOf, WHOLE_RUN } from './sign.ts';

export const QUOTE_CHARS = 110;
const STEP_CHARS = 50;
/** A line with fewer records is no routine step. */
const MIN_STEPS = 5;
/** With fewer occurrences a sign has no rate of its own within its episode, so its whole run is taken. */
const MIN_FOR_RATE = 3;
/** A step that is this much rarer than the others of its work no longer runs. */
const MIN_FALL = 10;
const NAME = /[\p{L}\p{N}][\p{L}\p{N}_.-]{0,200}/gu;

/** The wording of each kind of line of a run without the names of its nodes, and a search by that wording. */
const wordingsOf = memoizeWeakly(({ changeList: { profile } }: ComparedRun) => {
  const nodes = new Set(profile.lines.flatMap((line) => line.nodes ?? []));
  const texts = new Map(
    profile.lines.flatMap(({ kind, template }) =>
      kind
        ? [
            [
              kind,
              `${template} ${kind.detail}`.replace(NAME, (name) => (nodes.has(name) ? '' : name)),
            ] as const,
          ]
        : [],
    ),
  );
  return { texts, find: templateFinder([...texts], ([, text]) => text) };
});

/** The kinds of line in a run that are the same as some kinds of another, whatever their level, ids, versions and hosts. */
export function kindsLike(kinds: readonly LoggedKind[], from: ComparedRun, run: ComparedRun): LoggedKind[] {
  const codeOf = ({ detail }: LoggedKind): string | undefined => detail.split('code=')[1];
  const families = new Set(kinds.map(({ family }) => family));
  return distinct(
    run.changeList.kinds.filter(({ family }) => families.has(family)),
    kinds.flatMap((kind) =>
      wordingsOf(run)
        .find(wordingsOf(from).texts.get(kind) ?? '')
        .flatMap(([other]) => (codeOf(other) === codeOf(kind) ? other : [])),
    ),
  );
}

export function kindsOf({ family }: Change, { changeList }: ComparedRun): LoggedKind[] {
  return changeList.kinds.filter((kind) => kind.family === family);
}

/** Returns the number of some lines in a period. Lines without a time count only for the whole run. */
function counterOf(
  kinds: readonly LoggedKind[],
  isCounted: (bucket: NodeBucket) => boolean = () => true,
): (period: Period) => number {
  const writers = kinds.flatMap((kind) => kind.writers);
  const buckets = nodeBuckets(writers).filter(isCounted);
  const untimed = sumBy(writers, ({ series }) => series.untimed?.count ?? 0);
  return (period) =>
    countRecords(buckets.filter((bucket) => overlap(bucket, period))) +
    (period.endMs === Infinity ? untimed : 0);
}

/** Like `counterOf`, without what any run logs while its nodes first start or are restarted on purpose. */
export function complaintCounter(
  kinds: readonly LoggedKind[],
  { timelines }: ComparedRun,
): (period: Period) => number {
  const planned = timelines.flatMap(({ maintenance }) => [...maintenance.values()].flat());
  const isPlanned = ({ startMs }: Period): boolean =>
    planned.some((window) => window.endMs !== undefined && contains(window, startMs, SETTLE_MS));
  // An error that outlasts those times is counted in them too.
  const isRoutine = (bucket: NodeBucket): boolean => isAtStartup(bucket) || isPlanned(bucket);
  const isOutlasting = nodeBuckets(kinds.flatMap(({ writers }) => writers)).some(
    (bucket) => !isRoutine(bucket),
  );
  return counterOf(kinds, (bucket) => isOutlasting || !isRoutine(bucket));
}

/**
 * The ordinary line that stands for the work in which something went wrong: the one that shares its words, most often
 * precedes it in its log, or stopped with it. Of several with its words, such as a start and an end, the one that is now
 * rarest counts.
 */
function stepOf(
  kinds: readonly LoggedKind[],
  earlier: ComparedRun,
  later: ComparedRun,
  period: Period | undefined,
): LoggedKind | undefined {
  const {
    changeList,
    episodes: [episode],
  } = earlier;
  const isPart = period !== undefined && period.startMs > changeList.span.startMs + 2 * SETTLE_MS;
  const nodes = new Set(kinds.flatMap(({ writers }) => writers.map(({ node }) => node)));
  // A line that comes only with the incident, or with a start, is no step of the work.
  const isAside = (bucket: NodeBucket): boolean =>
    isAtStartup(bucket) || (isPart && contains(period, bucket.startMs, SETTLE_MS));
  const routine = changeList.profile.lines.flatMap(({ kind, changes = [] }) =>
    kind?.severity === 'plain' &&
    changes.every(({ change }) => change !== 'new') &&
    counterOf([kind], (bucket) => !isAside(bucket))(WHOLE_RUN) >= MIN_STEPS
      ? kind
      : [],
  );
  const own = routine.filter(({ writers }) => writers.some(({ node }) => nodes.has(node)));
  const [node] = nodes;
  const log = [...(node?.templates ?? [])]
    .flatMap(([id, own]) =>
      own.flatMap(({ table, rows }) =>
        rows.map((row) => ({ id, file: table.fileOf(row), line: table.lineOf(row) })),
      ),
    )
    .sort((a, b) => a.file.localeCompare(b.file) || a.line - b.line);
  const ids = new Set(kinds.map(({ templateId }) => templateId));
  const preceding = log.flatMap(({ id }, i) =>
    ids.has(id) && !ids.has(log[i - 1]?.id ?? id) ? (log[i - 1]?.id ?? []) : [],
  );
  const [counts, words] = [tally(preceding), tellingWords(kinds[0]?.sample.message ?? '')];
  const related = own.filter((kind) =>
    [...tellingWords(kind.sample.message)].some((word) => words.has(word)),
  );
  const countIn = (run: ComparedRun, kind: LoggedKind): number =>
    counterOf(kindsLike([kind], earlier, run))(WHOLE_RUN);
  const best = maxBy(
    related.length > 0 ? related : own.length > 0 ? own : routine,
    (kind) =>
      (kinds.includes(kind) ? 4 : 0) +
      (2 * (counts.get(kind.templateId) ?? 0)) / Math.max(1, preceding.length) +
      Number(
        episode?.changes.some(({ change, family }) => change === 'stopped' && family === kind.family) ===
          true,
      ) +
      Math.log10(sumBy(kind.writers, ({ series }) => series.count)) / 10,
  );
  const keptShare = (kind: LoggedKind): number => countIn(later, kind) / countIn(earlier, kind);
  return related.find((kind) => best && MIN_FALL * keptShare(kind) < keptShare(best)) ?? best;
}

/** What went wrong some number of times in each run, and the lines near which it did. */
export interface Occurrences {
  readonly what: string;
  /** What is counted; times by default. */
  readonly noun?: string;
  readonly kinds: readonly LoggedKind[];
  readonly countEarlier: (period: Period) => number;
  readonly countLater: (period: Period) => number;
}

/** A sign whose occurrences are set against the runs of its step or, if the logs have none, against time. */
export function stepSign(
  { what, noun = 'time', kinds, countEarlier, countLater }: Occurrences,
  incident: Period | undefined,
  earlier: ComparedRun,
  later: ComparedRun,
): Sign | [] {
  const step = stepOf(kinds, earlier, later, incident);
  const period =
    incident && countEarlier(incident) >= MIN_FOR_RATE && lengthOf(incident) > 0 ? incident : undefined;
  // Time shows nothing if the later run is of other software.
  const isRelated =
    kindsLike(earlier.changeList.kinds, earlier, later).length > 0 || earlier.changeList.kinds.length === 0;
  const counter = (run: ComparedRun, countBad: (period: Period) => number): ((period: Period) => Tally) => {
    const { span } = run.changeList;
    const seconds = ({ startMs, endMs }: Period): number =>
      isRelated || run === earlier
        ? Math.max(0, Math.round((Math.min(endMs, span.endMs) - Math.max(startMs, span.startMs)) / 1_000))
        : 0;
    const countSteps = step ? counterOf(kindsLike([step], earlier, run)) : seconds;
    // A step that fails may not log its ordinary line.
    return (within) => ({ bad: countBad(within), all: countBad(within) + countSteps(within) });
  };
  const tallies = tallyOf(counter(earlier, countEarlier), counter(later, countLater), period, later);
  if (tallies === undefined) return [];
  const unit = step ? 'step' : 'second';
  const describe = ({ bad, all }: Tally): string => `${counted(bad, noun)} in ${counted(all - bad, unit)}`;
  return {
    what: step ? `${what} (step: "${quoteBriefly(step.sample, STEP_CHARS)}")` : what,
    before: describe(tallies.during),
    after: describe(tallies.after),
    ...judge(tallies, unit),
  };
}

/** The sign of an error or a warning. */
export function lineSign(
  change: Change,
  period: Period | undefined,
  earlier: ComparedRun,
  later: ComparedRun,
): Sign | [] {
  const own = kindsOf(change, earlier);
  const [kinds, again] = [kindsLike(own, earlier, earlier), kindsLike(own, earlier, later)];
  // A process that fails at its start logs nothing else.
  const count = change.untested === 'startup' ? (some: LoggedKind[]) => counterOf(some) : complaintCounter;
  const what = `"${quoteBriefly(change.sample, QUOTE_CHARS)}"`;
  return stepSign(
    { what, kinds, countEarlier: count(kinds, earlier), countLater: count(again, later) },
    period,
    earlier,
    later,
  );
}
