import { groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Change, DigestInput, RecordSeverity } from './change.ts';
import { groupVariants, toChange } from './groups.ts';
import { findOnset } from './new-errors.ts';
import { newLines } from './new-lines.ts';
import { stops, surges } from './rates.ts';
import { FAILURE_WORDS } from './record-text.ts';
import { valueChanges } from './values.ts';

/** What differs from normal in the logs, independent of the diagnosis. */
export interface Digest {
  /** Most important first. An answer shows as many as fit. */
  changes: Change[];
  /** One record of every other template, if there are few enough to show them all. */
  unchanged: Change[] | undefined;
}

const MAX_UNCHANGED = 100;

/**
 * Lists the templates that are new, surge or stop, and the values that changed. `extra`: changes against a
 * baseline.
 */
export function buildDigest(input: DigestInput, extra: readonly Change[] = []): Digest {
  const groups = groupVariants(input);
  const fresh = newLines(groups, input);
  const isNew = new Set(
    fresh.flatMap(({ routine, templateId }) => (routine && routine !== 'planned' ? [] : [templateId])),
  );
  const surging = surges(input).filter(({ templateId }) => !isNew.has(templateId));
  const others = [...surging, ...stops(groups, input), ...valueChanges(input), ...extra];
  const found = findOnset([...fresh, ...mergeAcrossNodes(others)], spanOf(input));
  const changes = byImportance(found.changes, found.onsetMs);
  const listed = new Set<unknown>(fresh.map(({ sample }) => sample));
  const unchanged = groups.filter(({ episodes }) => !episodes.some(({ first }) => listed.has(first)));
  return {
    changes,
    unchanged:
      unchanged.length > MAX_UNCHANGED
        ? undefined
        : unchanged.map((group) => toChange('new', group, group.episodes)),
  };
}

function spanOf({ nodes }: DigestInput): { startMs: number; endMs: number } {
  return {
    startMs: nodes.reduce((first, { startMs = first }) => Math.min(first, startMs), Infinity),
    endMs: nodes.reduce((last, { endMs = last }) => Math.max(last, endMs), -Infinity),
  };
}

/** Merges the same change on several nodes into one that quotes the earliest. */
function mergeAcrossNodes(changes: readonly Change[]): Change[] {
  const alike = groupBy(
    changes,
    ({ change, templateId, value, count, sample }) =>
      `${change} ${templateId ?? (count === 0 ? sample.line : '')} ${value?.field}`,
  );
  return [...alike.values()].flatMap((all) => {
    const perNode = [...groupBy(all, ({ nodes }) => nodes[0]).values()].flatMap(([first]) => first ?? []);
    const [first] = perNode.sort((a, b) => (a.startMs ?? 0) - (b.startMs ?? 0));
    if (first === undefined) return [];
    const nodes = [...new Set(perNode.flatMap((change) => change.nodes))];
    return [{ ...first, nodes, count: sumBy(perNode, ({ count }) => count) }];
  });
}

const SEVERITY_SCORE: Readonly<Record<RecordSeverity, number>> = {
  fatal: 100,
  error: 90,
  exception: 85,
  warning: 65,
  suspect: 55,
  plain: 25,
};
const MIN_SCORE: Readonly<Record<Change['change'], number>> = {
  new: 0,
  value: 45,
  stopped: 40,
  surge: 35,
};
const ROUTINE = -35;
const PLANNED = -20;
const OUTLIER = 20;
const REPEATS_START_UP = -8;
const KNOWN_EVENT = 10;
const VERBOSE = -15;
/** The bonus for lines near the onset. It halves at `halfMs`. */
const NEAR_ONSET = { gain: 15, halfMs: 5_000 };
/** The penalty for each higher-ranked change with the same error, template, or second of a log. */
const REDUNDANT = { error: 25, template: 6, moment: 2 };

/** This many templates with the same timestamp are one multi-line report. Its first lines represent it. */
const REPORT = { minLines: 6, linesKept: 2, penalty: 70 };

/** Sorts changes by importance. Near-duplicates are demoted, so that one noisy error cannot fill an answer. */
function byImportance(changes: readonly Change[], onsetMs: number): Change[] {
  const scored = changes.map((change) => ({ change, score: importance(change, onsetMs) }));
  const descending = (a: (typeof scored)[number], b: (typeof scored)[number]): number =>
    b.score - a.score || inTimeOrder(a.change, b.change);
  const instants = groupBy(changes, ({ sample }) => `${sample.file} ${sample.timeMs}`);
  const isInReport = ({ file, timeMs = 0 }: Change['sample']): boolean =>
    timeMs % 1000 !== 0 && (instants.get(`${file} ${timeMs}`)?.length ?? 0) >= REPORT.minLines;
  const counts = new Map<string, number>();
  const repeats = (key: string): number => {
    const before = counts.get(key) ?? 0;
    counts.set(key, before + 1);
    return before;
  };
  for (const entry of scored.sort(descending)) {
    const { sample, detail, templateId, startMs } = entry.change;
    if (sample.trace !== undefined) entry.score -= REDUNDANT.error * Math.min(2, repeats(`e ${detail}`));
    else if (isInReport(sample) && repeats(`r ${sample.file} ${sample.timeMs}`) >= REPORT.linesKept)
      entry.score -= FAILURE_WORDS.test(sample.message) ? REPORT.penalty / 2 : REPORT.penalty;
    entry.score -= REDUNDANT.template * repeats(`t ${templateId}`);
    if (startMs !== undefined)
      entry.score -=
        REDUNDANT.moment * Math.min(10, repeats(`m ${sample.file} ${Math.floor(startMs / 1000)}`));
  }
  return scored.sort(descending).map(({ change }) => change);
}

function importance(change: Change, onsetMs: number): number {
  const { severity, routine, startMs, sample } = change;
  const own = change.change === 'stopped' ? 0 : SEVERITY_SCORE[severity];
  const distanceMs = startMs === undefined ? Number.POSITIVE_INFINITY : Math.abs(startMs - onsetMs);
  return (
    Math.max(own, MIN_SCORE[change.change]) +
    (routine === 'planned'
      ? PLANNED
      : routine
        ? ROUTINE
        : NEAR_ONSET.gain / (1 + distanceMs / NEAR_ONSET.halfMs)) +
    (change.isOutlier ? OUTLIER : 0) +
    (change.repeatsStartUp ? REPEATS_START_UP : 0) +
    (change.signals?.length && severity === 'plain' ? KNOWN_EVENT : 0) +
    (sample.level === 'debug' || sample.level === 'trace' ? VERBOSE : 0)
  );
}

/** Compares changes by time. Untimed ones come first, in file order. */
export function inTimeOrder(a: Change, b: Change): number {
  return (
    (a.startMs ?? 0) - (b.startMs ?? 0) ||
    a.sample.file.localeCompare(b.sample.file) ||
    a.sample.line - b.sample.line
  );
}
