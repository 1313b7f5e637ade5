/**
 * Decides whether the incident of an earlier run is gone in a later run, and lists what became worse. Each
 * problem gives signs: symptoms that are counted in both runs, each with its own outcome. A complaint is a
 * type of error or warning in the later run, and a successor is a complaint that may have taken the problem's
 * place.
 */

import { distinct, firstOfEach } from '#common/collections';
import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import {
  type BeforeAndAfter,
  MAX_ROWS,
  type Outcome,
  sentenceOf,
  type Verification,
} from '#experiments/verdicts/outcome';
import { baseName } from '#telemetry/system/names';
import { itemOf } from '../evidence/line-store.ts';
import { type EarlierProblem, signsOf } from './problems.ts';
import { EARLIER, LATER, type RowTest, type RunPair } from './run-pair.ts';
import { MIN_FACTOR, type Sign } from './sign.ts';

/** What the caller found in the two runs. It passes a sign where it can judge a problem by itself. */
export interface Findings {
  /** Each must be shown to be gone. Empty if the earlier run has no incident. */
  readonly main: readonly (EarlierProblem | Sign)[];
  /** What else went wrong in the earlier run. It counts only if it is there again. */
  readonly further: readonly (EarlierProblem | Sign)[];
  /** The nodes of the earlier incident. */
  readonly nodes: readonly string[];
  /** A row of each kind of error and warning in the later run. `incident` is for those that make its incident, unless they are fatal. */
  readonly complaints: readonly {
    readonly row: number;
    readonly hasFailed?: RowTest | undefined;
    readonly grade: 'fatal' | 'incident' | 'error' | 'warning';
  }[];
  /** The failures of the later run that the earlier one lacks, as sentences. */
  readonly failures: readonly string[];
  /** Why the later run cannot show that anything is gone, as clauses. */
  readonly doubts: readonly string[];
  /** Whether an injected fault or a logged disturbance set the earlier problem off. One that did not recur is among the doubts. */
  readonly isTriggerKnown: boolean;
}

/** From this many records on, a complaint shows a rate. Any run may have a stray error or two. */
export const MIN_REPEATS = 3;

const UNKNOWN_TRIGGER =
  'Its trigger is unknown and may not have recurred; for a proof, record a failing test before and after the fix';

export function verify(pair: RunPair, findings: Findings): Verification {
  const [main = [], further = []] = [findings.main, findings.further].map((problems) =>
    problems.flatMap((problem) => ('outcome' in problem ? problem : signsOf(pair, problem))),
  );
  const grown = grownComplaints(pair, findings);
  const failures = findings.failures.map((what) => ({ what, before: 'not found', after: 'found' }));
  const successors = grown.filter(({ isSuccessor }) => isSuccessor);
  const [successor] = successors.map(({ what, before, after }) => `${what} came ${after}, before ${before}`);
  const errors = sumBy(successors, ({ count }) => count);
  const isStray =
    errors < MIN_REPEATS &&
    !successors.some(({ isFatal }) => isFatal) &&
    main.every(({ count = Infinity }) => count >= MIN_FACTOR * errors);
  // A new failure may be the old one in other words, or keep the work from reaching it. So it casts doubt,
  // and proves neither a fix nor a recurrence.
  const replacement = (isStray ? undefined : successor) ?? failures[0]?.what;
  const doubt =
    findings.doubts[0] ?? (replacement && `a new failure may hide the earlier one: ${replacement}`);
  const { outcome: decided, sign, reason } = decide(main, further, doubt);
  const signs = firstOfEach(distinct(sign ? [sign] : [], main, further.filter(isLeft)), ({ what }) => what);
  const plain = ({ what, before, after }: BeforeAndAfter): BeforeAndAfter => ({ what, before, after });
  const isUnproved = decided === 'gone' && !findings.isTriggerKnown;
  const outcome = isUnproved ? 'not seen again' : decided;
  const figures = reason ?? sign?.sentence ?? '';
  return {
    outcome,
    sentence: sentenceOf(outcome, isUnproved ? `${figures}. ${UNKNOWN_TRIGGER}` : figures),
    rows: signs.slice(0, MAX_ROWS).map(plain),
    worse: [...failures, ...grown].slice(0, MAX_ROWS).map(plain),
  };
}

function isLeft({ outcome }: Sign): boolean {
  return outcome === 'still there' || outcome === 'reduced';
}

function decide(
  main: readonly Sign[],
  further: readonly Sign[],
  doubt: string | undefined,
): { outcome: Outcome; sign?: Sign; reason?: string } {
  const [first] = main;
  if (first === undefined)
    return { outcome: 'not exercised', reason: 'the earlier run shows no incident to look for' };
  const [left, untested, rest] = [
    main.find(({ outcome }) => outcome === 'still there'),
    main.find(({ outcome }) => outcome === 'not exercised'),
    [...main, ...further].find(isLeft),
  ];
  if (left) return { outcome: 'still there', sign: left };
  if (rest && (untested || doubt)) return { outcome: 'still there', sign: rest };
  if (rest && first.outcome === 'gone')
    return { outcome: 'reduced', sign: first, reason: `${first.sentence}. But ${rest.sentence}` };
  if (rest) return { outcome: 'reduced', sign: rest };
  if (untested) return { outcome: 'not exercised', sign: untested };
  return doubt ? { outcome: 'not exercised', sign: first, reason: doubt } : { outcome: 'gone', sign: first };
}

/**
 * The complaints that are new or far more frequent. A complaint is a successor if it is fatal, makes an
 * incident, or is an error of the services that had the problem.
 */
function grownComplaints(
  pair: RunPair,
  { complaints, nodes }: Findings,
): (BeforeAndAfter & { count: number; isSuccessor: boolean; isFatal: boolean })[] {
  const [earlier = 1, later = 1] = pair.lines.sides.map(({ rows }) => Math.max(1, rows.length));
  const services = new Set(['', ...nodes.map(baseName)]);
  return complaints.flatMap(({ row, hasFailed, grade }) => {
    const item = itemOf(row, LATER);
    const [old = 0, now = 0] = [EARLIER, LATER].map(
      (side) => pair.itemsOf(pair.linesLike(item, hasFailed), side).length,
    );
    if (now <= MIN_FACTOR * old * Math.max(1, later / earlier)) return [];
    return {
      what: `lines like ${pair.quote(item)}`,
      before: counted(old, 'time'),
      after: counted(now, 'time'),
      count: now,
      isSuccessor:
        grade === 'error' ? services.has(pair.kindOf(row, LATER)?.owner ?? '') : grade !== 'warning',
      isFatal: grade === 'fatal',
    };
  });
}
