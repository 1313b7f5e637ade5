/**
 * The types of problem that the verification of a fix accepts, and how each is looked for in the later run.
 *
 * Each problem gives signs: symptoms that are counted in the earlier and the later run, with an outcome such
 * as `gone`. An item is one line, span or metric point, and a kind is all items of one type. A step is a kind
 * that marks one execution of the affected work, and a trial is an execution that could have gone wrong. A
 * lack is a clause that says why the later run proves nothing; it turns `gone` into `not exercised`.
 */

import { distinct, maxBy } from '#common/collections';
import { contains, type Period } from '#common/interval';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { listAndCount } from '#common/shorten';
import { median } from '#common/statistics/quantile';
import type { BeforeAndAfter } from '#experiments/verdicts/outcome';
import { baseName } from '#telemetry/system/names';
import { rounded } from '../../metrics/describe.ts';
import type { ItemField, ItemKind } from '../evidence/evidence.ts';
import { withoutIncidentals } from '../evidence/fields.ts';
import { itemOf, rowOf } from '../evidence/line-store.ts';
import { endingsOf, otherEnding } from './endings.ts';
import { stepsOf } from './operation.ts';
import { EARLIER, LATER, type RowTest, type RunPair } from './run-pair.ts';
import { judge, lackOfTime, MIN_FACTOR, periodOf, type Sign, type Trials } from './sign.ts';

/** A problem of the earlier run. Its rows are row numbers in that run's table of records. */
export type EarlierProblem = { readonly period: Period | undefined } & (
  | {
      readonly type: 'requests';
      readonly failureMode: 'failed' | 'rejected' | 'slow';
      readonly writer: string;
      readonly called: string | undefined;
      readonly routes: readonly string[];
      readonly slowMs: number;
    }
  /** `isExcused` tells the records of a start-up or a shutdown. */
  | {
      readonly type: 'lines';
      readonly row: number;
      readonly hasFailed?: RowTest | undefined;
      isExcused(row: number, side: number): boolean;
    }
  /** A number in a kind of line, which was too high. */
  | { readonly type: 'number'; readonly row: number; readonly label: string }
  /** The metric that `text` names. */
  | { readonly type: 'metric'; readonly service: string; readonly text: string }
  /** Ids or replicas that deviated at `rows`, in the work of `steps`. The caller found no such thing in the later run. */
  | {
      readonly type: 'work';
      readonly what: string;
      readonly rows: readonly number[];
      readonly steps: readonly number[];
    }
  /** A problem of some nodes or of their links. The caller found no such thing in the later run. */
  | { readonly type: 'nodes'; readonly what: string; readonly nodes: readonly string[] }
);

type ProblemOf<Type> = Extract<EarlierProblem, { type: Type }>;

const NAMES_SHOWN = 3;
const VERBS = { failed: 'failed', rejected: 'was rejected' } as const;

export function signsOf(pair: RunPair, problem: EarlierProblem): Sign[] {
  switch (problem.type) {
    case 'requests':
      return ofRequests(pair, problem);
    case 'lines':
      return ofLines(pair, problem);
    case 'number': {
      const kind = pair.kindOf(problem.row, EARLIER);
      return [
        ofLevel(
          pair,
          kind,
          kind?.fields().find(({ name }) => name === problem.label),
          problem.period,
        ),
      ];
    }
    case 'metric': {
      const named = pair.kinds.filter(
        ({ store, owner, name }) =>
          store.noun === 'metric' && owner === baseName(problem.service) && problem.text.includes(name),
      );
      const kind = maxBy(named, ({ name }) => name.length);
      return [ofLevel(pair, kind, kind?.fields()[0], problem.period)];
    }
    case 'work':
      return [ofWork(pair, problem)];
    case 'nodes':
      return [ofNodes(pair, problem)];
  }
}

/** @param lack if given, turns the outcome `gone` into `not exercised` */
function signOf(
  row: BeforeAndAfter,
  sentence: string,
  judged: ReturnType<typeof judge>,
  lack?: string,
): Sign {
  const outcome = judged.outcome === 'gone' && lack !== undefined ? 'not exercised' : judged.outcome;
  const reason = outcome === 'not exercised' ? `${lack ?? judged.lack}; ` : '';
  return { ...row, outcome, sentence: reason + sentence };
}

function unknownSign(what: string, sentence: string): Sign {
  return { what, before: 'found', after: 'unknown', outcome: 'not exercised', sentence };
}

function lackOfNodes(pair: RunPair, nodes: readonly string[], isEach: boolean): string | undefined {
  const absent = pair.absent(nodes, isEach).map((name) => quoteLine(name));
  return absent.length > 0 ? `this run has no log of ${listAndCount(absent, NAMES_SHOWN)}` : undefined;
}

/** What the later run lacks of some kinds: one of them altogether, or a service that logged one. */
function lackOfSteps(pair: RunPair, steps: readonly ItemKind[]): string | undefined {
  const missing = steps.find((kind) => pair.itemsOf(kind, LATER).length === 0);
  if (missing !== undefined) return `this run has no ${pair.nameOf(missing)}`;
  const logged = steps.filter(({ store }) => store === pair.lines);
  const writers = logged.flatMap((kind) => distinct(pair.itemsOf(kind, EARLIER).map(pair.lines.nodeOf)));
  return lackOfNodes(pair, distinct(writers), false);
}

/**
 * If only some replicas had the problem, names one that did not run the step again. Work on other replicas
 * shows nothing about it.
 */
function lackOfReplica(pair: RunPair, bad: readonly number[], step: ItemKind): string | undefined {
  if (step.store !== pair.lines) return undefined;
  const [before, now] = [EARLIER, LATER].map(
    (side) => new Set(pair.itemsOf(step, side).map(pair.lines.nodeOf)),
  );
  const affected = distinct(bad.map(pair.lines.nodeOf)).filter((node) => before?.has(node));
  if (affected.length === before?.size) return undefined;
  const idle = affected.find((node) => !now?.has(node) && pair.lines.sides[LATER]?.nodes.includes(node));
  return idle === undefined
    ? lackOfNodes(pair, affected, true)
    : `${quoteLine(idle)} has no ${pair.nameOf(step)} in this run`;
}

/** Each route has a sign, so that a busy one cannot stand in for one that did not run. */
function ofRequests(pair: RunPair, problem: ProblemOf<'requests'>): Sign[] {
  const names = new Set(problem.routes.flatMap((route) => [route, withoutIncidentals(route)]));
  const named = pair.kinds
    .filter(({ name, store }) => store.requests && name !== '' && names.has(name))
    .flatMap((kind) => requestsOf(pair, kind, problem));
  // A request with a span is counted by that, and not again by its line.
  const spans = named.filter(({ store }) => store.noun === 'span');
  const signs = (spans.length > 0 ? spans : named).flatMap((kind) => ofRoute(pair, kind, problem));
  const what = `${problem.failureMode} requests of ${quoteLine(problem.routes[0] ?? '')}`;
  return signs.length > 0 ? signs : [unknownSign(what, `the ${what} could not be counted in both runs`)];
}

/** The requests of a kind that a problem is about. A reply on the wire is a line of the callee, and counts for its caller. */
function requestsOf(
  { lines }: RunPair,
  kind: ItemKind,
  { writer, called }: ProblemOf<'requests'>,
): ItemKind[] {
  const isOwn = ['', baseName(writer)].includes(baseName(kind.owner));
  if (kind.store !== lines) return isOwn ? [kind] : [];
  const requestOf = (item: number) => lines.sideOf(item).requests.kindOf(rowOf(item));
  const logged = isOwn ? kind.items.filter((item) => requestOf(item)?.caller === undefined) : [];
  const tapped = kind.items.filter((item) => {
    const { caller, writer: from = '', called: to = '' } = requestOf(item) ?? {};
    return caller && called && baseName(from) === baseName(writer) && baseName(to) === baseName(called);
  });
  return [
    { ...kind, items: logged },
    { ...kind, items: tapped, name: `${kind.name} ${quoteLine(`from ${writer} to ${called}`)}` },
  ].filter(({ items }) => items.length > 0);
}

function ofRoute(
  pair: RunPair,
  kind: ItemKind,
  { failureMode, slowMs, period }: Pick<ProblemOf<'requests'>, 'failureMode' | 'slowMs' | 'period'>,
): Sign[] {
  const { outcomeOf, durationOf, statusOf } = endingsOf(pair, kind);
  const isBad = (item: number): boolean =>
    failureMode === 'slow' ? durationOf(item) > slowMs : outcomeOf(item) === failureMode;
  const isRedirect = (item: number): boolean => Math.floor(statusOf(item) / 100) === 3;
  const isRedirectUsual = pair.itemsOf(kind, EARLIER).some(isRedirect);
  // A request that is turned away or sent elsewhere does not reach the problem, and one without a duration may have been slow.
  const isTrial = (item: number): boolean =>
    isBad(item) ||
    (outcomeOf(item) === 'ok' &&
      (isRedirectUsual || !isRedirect(item)) &&
      (failureMode !== 'slow' || durationOf(item) >= 0));
  const [earlier, later] = [
    trialsOf(pair, kind, EARLIER, isBad, isTrial),
    trialsOf(pair, kind, LATER, isBad, isTrial),
  ];
  if (earlier.bad.length === 0) return [];
  const [before, after] = [earlier, later].map(
    ({ bad }, side) => `${bad.length} of ${pair.itemsOf(kind, side).length}`,
  ) as [string, string];
  const what = `${kind.name} ${failureMode === 'slow' ? `took over ${rounded(slowMs)} ms` : VERBS[failureMode]}`;
  if (pair.itemsOf(kind, LATER).length === 0) {
    const sentence = `this run has no ${kind.name}; before, ${what} ${before} times`;
    return [{ what, before, after, outcome: 'not exercised', sentence }];
  }
  const judged = judge(earlier, later, period, failureMode === 'slow');
  const sentence = `${what} ${after} times, before ${before}`;
  const lack =
    lackOfSteps(pair, [kind]) ?? lackOfReplica(pair, pair.itemsOf(kind, EARLIER).filter(isBad), kind);
  const others = otherEnding(pair, kind, isBad, earlier.bad.length);
  return [signOf({ what, before, after }, sentence, judged, lack), ...others];
}

function trialsOf(
  pair: RunPair,
  kind: ItemKind,
  side: number,
  isBad: (item: number) => boolean,
  isTrial: (item: number) => boolean,
): Trials {
  const items = pair.itemsOf(kind, side).filter(isTrial);
  const timeOf = (item: number): number => kind.store.timeOf(item);
  return { bad: items.filter(isBad).map(timeOf), all: items.map(timeOf) };
}

function ofLines(pair: RunPair, { row, period, hasFailed, isExcused }: ProblemOf<'lines'>): Sign[] {
  const [item, kind] = [itemOf(row, EARLIER), pair.kindOf(row, EARLIER)];
  const { outcome = 'ok' } = pair.lines.sideOf(item).requests.kindOf(row) ?? {};
  if (kind?.name && (outcome === 'failed' || outcome === 'rejected'))
    return ofRoute(pair, kind, { failureMode: outcome, slowMs: 0, period });
  const all = [EARLIER, LATER].map((side) => pair.itemsOf(pair.linesLike(item, hasFailed), side));
  const unexcused = all.map((items, side) => items.filter((item) => !isExcused(rowOf(item), side)));
  const [old = [], again = []] = unexcused[EARLIER]?.length ? unexcused : all;
  // A line that is also logged on success is its own step.
  const isOwnStep = hasFailed && kind?.items.some((item) => !hasFailed(rowOf(item), item & 1));
  const steps = isOwnStep && kind ? [kind] : stepsOf(pair, old, period?.startMs ?? -Infinity);
  const [step] = steps;
  const trials = (items: number[], side: number): Trials => ({
    bad: items.map(pair.lines.timeOf),
    all: step ? pair.timesOf(step, side) : [],
  });
  const [earlier, later] = [trials(old, EARLIER), trials(again, LATER)];
  const [before, after] = [earlier, later].map(({ bad, all: tried }, side) => {
    const excused = (all[side]?.length ?? 0) - bad.length;
    const aside = excused > 0 ? ` (and ${excused} at a start or a stop)` : '';
    return `${counted(bad.length, 'time')}${aside}${step ? ` in ${counted(tried.length, 'step')}` : ''}`;
  }) as [string, string];
  const quote = `lines like ${pair.quote(item)}`;
  const what = step ? `${quote} (step: ${pair.nameOf(step)})` : quote;
  const sentence = `${quote} came ${after}, before ${before}${step ? ` (step: ${pair.nameOf(step)})` : ''}`;
  const judged: ReturnType<typeof judge> = step
    ? judge(earlier, later, period)
    : { outcome: again.length > 0 ? 'still there' : 'gone' };
  const lack = step
    ? (lackOfSteps(pair, steps) ?? lackOfReplica(pair, old, step))
    : 'the logs do not tell which operation failed, and so whether it ran again';
  const others = step?.name && step.store.requests ? otherEnding(pair, step, () => false, old.length) : [];
  return [{ ...signOf({ what, before, after }, sentence, judged, lack), count: old.length }, ...others];
}

/** A value is bad if it is nearer to the median during the problem than to the one before it. */
function ofLevel(
  pair: RunPair,
  kind: ItemKind | undefined,
  field: ItemField | undefined,
  period: Period | undefined,
): Sign {
  const hasValue = (item: number): boolean => !Number.isNaN(field?.read(item) ?? Number.NaN);
  const medianIf = (isIn: (timeMs: number) => boolean): number => {
    const items = kind ? pair.itemsOf(kind, EARLIER).filter((item) => isIn(kind.store.timeOf(item))) : [];
    const values = items.filter(hasValue).map((item) => field?.read(item) ?? 0);
    return values.length > 0 ? median(values) : Number.NaN;
  };
  const usual = medianIf((timeMs) => period !== undefined && timeMs < period.startMs);
  const during = medianIf((timeMs) => period !== undefined && contains(period, timeMs));
  if (kind === undefined || field === undefined || !(Math.abs(during - usual) > 0)) {
    return unknownSign('a changed value', 'the value that changed has no earlier level to compare with');
  }
  const cut = rounded((usual + during) / 2);
  const isBad = (item: number): boolean => (field.read(item) - Number(cut)) * (during - usual) > 0;
  const [earlier, later] = [
    trialsOf(pair, kind, EARLIER, isBad, hasValue),
    trialsOf(pair, kind, LATER, isBad, hasValue),
  ];
  const [before, after] = [earlier, later].map(({ bad, all }) => `${bad.length} of ${all.length}`) as [
    string,
    string,
  ];
  const name = kind.store.noun === 'metric' ? kind.name : field.name;
  const what = `${name}${kind.owner && ` of ${kind.owner}`} was ${during > usual ? 'above' : 'below'} ${cut}`;
  const sentence = `${what} in ${after} values, before in ${before}`;
  return signOf(
    { what, before, after },
    sentence,
    judge(earlier, later, period, true),
    lackOfSteps(pair, [kind]),
  );
}

function ofWork(pair: RunPair, { what, rows, steps: stepRows, period }: ProblemOf<'work'>): Sign {
  const steps = distinct(stepRows.flatMap((row) => pair.kindOf(row, EARLIER) ?? [])).filter(
    (kind) => !kind.isProblem,
  );
  const [step] = steps;
  const [old = [], again = []] = [EARLIER, LATER].map((side) => (step ? pair.timesOf(step, side) : []));
  const bad = rows.map((row) => pair.lines.timeOf(itemOf(row, EARLIER)));
  const after = `not found in ${again.length} ${step ? pair.nameOf(step) : 'steps'}`;
  const judged = judge({ bad, all: old }, { bad: [], all: again }, period);
  return signOf(
    { what, before: 'found', after },
    `${after.replace('not found', 'no such fault')}. Before: ${what}`,
    judged,
    lackOfSteps(pair, steps),
  );
}

/** The nodes must be there, about as busy as before, for as long as it took the problem to begin. */
function ofNodes(pair: RunPair, { what, nodes, period }: ProblemOf<'nodes'>): Sign {
  const services = new Set(nodes.map(baseName));
  const logs = pair.kinds.filter(({ store }) => store === pair.lines);
  const named = logs.filter(({ owner }) => services.has(owner));
  const common = (named.length > 0 ? named : logs).filter((kind) => pair.itemsOf(kind, EARLIER).length > 0);
  const [earlier = [], later = []] = [EARLIER, LATER].map((side) =>
    common.flatMap((kind) => pair.timesOf(kind, side)),
  );
  const onsetMs = period?.startMs ?? periodOf(earlier).endMs;
  const usual = earlier.filter((timeMs) => timeMs < onsetMs).length;
  const lack =
    lackOfNodes(pair, nodes, true) ??
    (MIN_FACTOR * later.length > usual
      ? lackOfTime(onsetMs - periodOf(earlier).startMs, periodOf(later))
      : `those nodes logged ${counted(later.length, 'line')} of the same kinds, against ${usual} before the fault`);
  const sentence = `no such fault in this run. Before: ${what}`;
  return signOf({ what, before: 'found', after: 'not found' }, sentence, { outcome: 'gone' }, lack);
}
