import { isProblem } from '../../logs/is-problem.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, observationsAbout, observationsOf } from '../case.ts';
import { CLOCKS_APART_MS } from '../clocks/clocks-apart.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import type { Life } from '../lives/lives.ts';
import { BACK, CLOSED, UNREACHABLE } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { isNotice } from '../stated-fault.ts';
import type { Absence } from './absences.ts';

// What the logs of others tell of a death.

/** Who restarts a process on purpose has it back sooner. */
export const LONG_AWAY_MS = 8_000;
export const SAME_MOMENT_MS = 2_000;
/** No planned restart takes so long. */
const UNNOTICED_MS = 120_000;

/**
 * What others say of a dead node: from its last words until it is back. Where its last words were those of a return from
 * an earlier trouble, the complaints of that moment are not of its death.
 */
export function testimonies(model: ClusterModel, absence: Absence): Observation[] {
  const span = { fromMs: absence.fromMs - 500, toMs: (absence.toMs ?? model.input.endMs) + 1_000 };
  const saidOfIt = (signals: readonly string[]): Observation[] =>
    observationsOf(model.input, signals, span).filter(
      (seen) => seen.observer !== absence.node && seen.subjects.includes(absence.node),
    );
  const since = saidOfIt(UNREACHABLE);
  const lost = since.length > 0 ? since : resetJustBefore(model, absence);
  // What is said only at its return does not tell when it died; that it left may.
  const isLate =
    span.toMs - span.fromMs > UNNOTICED_MS &&
    lost.every(({ timeMs }) => timeMs >= span.toMs - 2 * SAME_MOMENT_MS);
  const missed = isLate ? [...saidOfIt(['member-left']), ...lost] : lost;
  const told =
    missed.length > 0 || span.toMs - span.fromMs < LONG_AWAY_MS
      ? missed
      : vagueWords(model, absence, saidOfIt(['request-failed', 'retry']), span);
  const moment = { fromMs: span.fromMs, toMs: absence.fromMs + SAME_MOMENT_MS };
  const wasBack = observationsOf(model.input, BACK, moment).some(({ subjects }) =>
    subjects.includes(absence.node),
  );
  const later = told.filter(({ timeMs }) => timeMs > moment.toMs);
  return wasBack && later.length > 0 ? later : told;
}

const SEVERAL = 2;

/** The connections of several break as a process ends; by their clocks that may be a moment before its last record. */
function resetJustBefore({ input }: ClusterModel, { node, fromMs, life }: Absence): Observation[] {
  const before = { fromMs: fromMs - CLOCKS_APART_MS, toMs: fromMs };
  // Those about its start were of the process before it.
  if (life === undefined || life.startMs + CLOCKS_APART_MS > before.fromMs) return [];
  const resets = observationsOf(input, ['connection-reset'], before).filter(({ subjects }) =>
    subjects.includes(node),
  );
  return distinct(resets.map(({ observer }) => observer)).length >= SEVERAL ? resets : [];
}

/** Failed calls to a node; else, where it then starts anew, the warnings of several that name it, in whatever words. */
function vagueWords(
  model: ClusterModel,
  absence: Absence,
  failed: readonly Observation[],
  span: Span,
): Observation[] {
  const calls = failed.filter((seen) => !isNotice(seen));
  if (calls.length > 0 || nextLife(model, absence) === undefined) return calls;
  const { node } = absence;
  const all = observationsAbout({ observations: model.input.unworded?.() ?? [] }, node).filter(
    ({ observer, level, untimed }) => observer !== node && isProblem(level) && !untimed,
  );
  const warnings = all.filter(({ timeMs }) => timeMs >= span.fromMs && timeMs <= span.toMs);
  const isNew = warnings.length >= all.length * NEARLY_ALL;
  return isNew && distinct(warnings.map(({ observer }) => observer)).length >= SEVERAL ? warnings : [];
}

const UNNAMED = [...UNREACHABLE, 'request-failed'];
const OFTEN = 5;
const NEARLY_ALL = 0.9;
const NOTICED_MS = 2_000;

/**
 * What a caller fails at without a word of whom it called, where it fails so while the node is away and hardly ever else:
 * a node that started anew just when the failures ended was the one it needed.
 */
export function failedMeanwhile(model: ClusterModel, absence: Absence): Observation[] {
  const { node, fromMs, toMs } = absence;
  if (toMs === undefined || nextLife(model, absence) === undefined) return [];
  const callers = groupBy(
    observationsOf(model.input, UNNAMED).filter(
      ({ observer, subjects }) => observer !== node && subjects.length === 0,
    ),
    ({ observer }) => observer,
  );
  const isMeanwhile = ({ timeMs }: Observation): boolean =>
    timeMs >= fromMs - 500 && timeMs <= toMs + NOTICED_MS;
  return [...callers.values()].flatMap((own) => {
    const meanwhile = own.filter(isMeanwhile);
    return meanwhile.length >= Math.max(OFTEN, own.length * NEARLY_ALL) ? meanwhile : [];
  });
}

const HEADLESS = ['leader-lost', 'quorum-lost'];

/**
 * What the other members of its software say of the loss without a name: no leader, no quorum; and, where it is away for
 * longer than a planned restart takes, a broken connection.
 */
export function bereaved(model: ClusterModel, absence: Absence): Observation[] {
  const span = { fromMs: absence.fromMs, toMs: absence.toMs ?? model.input.endMs };
  const signals = span.toMs - span.fromMs >= LONG_AWAY_MS ? [...HEADLESS, ...CLOSED] : HEADLESS;
  return observationsOf(model.input, signals, span).filter(
    ({ observer, timeMs, signal, subjects }) =>
      observer !== absence.node &&
      (subjects.length === 0 || HEADLESS.includes(signal)) &&
      observer.cluster === absence.node.cluster &&
      !model.isExcused(observer, timeMs) &&
      !model.isForming(observer, timeMs),
  );
}

/** The life that followed a death. */
export function nextLife(model: ClusterModel, absence: Absence): Life | undefined {
  const own = model.lives.get(absence.node) ?? [];
  return absence.life && (own[own.indexOf(absence.life) + 1] ?? absence.life.successor);
}
