import { CRASH_REPORT } from '../../scan/unworded-excerpt.ts';
import { type NodeActivity, type Observation, observationsOf, placeOf } from '../case.ts';
import type { Life } from './lives.ts';

/** What a process says of its end, if in lines that bear no time. */
const LAST_WORDS = [CRASH_REPORT, 'panic', 'startup-failed'];
/** One report may be the last word of the process that ended. */
const AT_LEAST = 2;
/** The end of a life is known so exactly. */
const SAME_MS = 1_000;

/**
 * The lives of a node with those that ended before they wrote a record: after one ended and before the next began, a
 * runtime printed nothing but reports of errors that nobody handled, or why it cannot start. A release that lacks a
 * setting or a module dies so.
 */
export function withFailedStarts(
  own: readonly Observation[],
  activity: NodeActivity,
  given: readonly Life[],
): Life[] {
  const lives = given.flatMap((life) => withManyEnds(own, activity, life));
  const reports = observationsOf({ observations: own }, LAST_WORDS).filter(
    (seen, i, all) => seen.untimed && !isOfSameReport(all[i - 1], seen),
  );
  if (reports.length < AT_LEAST) return [...lives];
  return lives.flatMap((life, i) => {
    const next = lives[i + 1];
    const toMs = next?.startMs ?? Number.POSITIVE_INFINITY;
    const failed = reports.filter(({ timeMs }) => timeMs >= life.endMs - SAME_MS && timeMs < toMs);
    if (next === undefined && life.ending === 'running' && !endsInReports(failed)) return [life];
    return failed.length < AT_LEAST ? [life] : [life, ...failed.map((report) => stillborn(life, report))];
  });
}

/** Several lines of one report may tell of the end. */
function isOfSameReport(before: Observation | undefined, seen: Observation): boolean {
  if (before === undefined) return false;
  return placeOf(before) === placeOf(seen) || (before.signal === CRASH_REPORT && before.text === seen.head);
}

/** Whether a log that nobody started anew ends in the same fatal report time and again. */
function endsInReports(reports: readonly Observation[]): boolean {
  const [first] = reports;
  return (
    reports.length >= LEAST_ENDS &&
    reports.every(({ level, templateId }) => level === 'fatal' && templateId === first?.templateId)
  );
}

/** A process ends once: who ends so often without a word of a start between was started in vain. */
const LEAST_ENDS = 3;
/** Records that a start in vain writes at the most; a server that recycles its workers writes more between two ends. */
const MOST_WORDS = 8;
const APART_MS = 500;

/** A life within which a process ends again and again: the starts between said nothing of themselves and failed at once. */
function withManyEnds(own: readonly Observation[], activity: NodeActivity, life: Life): Life[] {
  const ends =
    endsInTurn(own, activity, life) ??
    reportsInTurn(own, activity, life) ??
    failuresInTurn(own, activity, life);
  const [first] = ends ?? [];
  if (ends === undefined || first === undefined || ends.length < LEAST_ENDS) return [life];
  const endMs = activity.lastBefore(first.timeMs - APART_MS) ?? first.timeMs;
  const death = { ending: 'unclean', endMs, endBy: undefined, lastLine: undefined } as const;
  const failed = ends.map((end) => stillborn({ ...life, endMs: end.timeMs }, end));
  return [{ ...life, ...death }, ...failed, ...lifeAfter(own, activity, life, ends)];
}

/** The process after the last of those that failed, where it writes more than any of them did, and no last words. */
function lifeAfter(
  own: readonly Observation[],
  activity: NodeActivity,
  life: Life,
  ends: readonly Observation[],
): Life[] {
  const startMs = activity.firstAfter((ends.at(-1)?.timeMs ?? life.endMs) + APART_MS);
  if (life.ending !== 'running' || startMs === undefined) return [];
  if (observationsOf({ observations: own }, LAST_WORDS, { fromMs: startMs }).length > 0) return [];
  const most = Math.max(MOST_WORDS, ...(recordsBetween(activity, ends) ?? []));
  return activity.count(startMs, life.endMs) > most
    ? [{ ...life, startMs, startBy: undefined, readyMs: undefined, endBy: undefined }]
    : [];
}

/** The same end, said by one process after the other and with little else between. */
function endsInTurn(
  own: readonly Observation[],
  activity: NodeActivity,
  { startMs, endMs }: Life,
): Observation[] | undefined {
  const ends = observationsOf({ observations: own }, ['process-stopping'], {
    fromMs: startMs + 1,
    toMs: endMs,
  }).filter((seen, i, all) => seen.templateId === all.at(-1)?.templateId && seen.pid !== all[i - 1]?.pid);
  return ends[0]?.pid !== undefined && areInVain(activity, ends) ? ends : undefined;
}

/** How many records lead from each of some last words to the next; undefined unless they are the same words, some time apart. */
function recordsBetween(activity: NodeActivity, ends: readonly Observation[]): number[] | undefined {
  const steps = ends.slice(1).map((seen, i) => ({ seen, before: ends[i] ?? seen }));
  const isSeries = steps.every(
    ({ seen, before }) => seen.timeMs - before.timeMs >= APART_MS && seen.templateId === before.templateId,
  );
  return isSeries
    ? steps.map(({ seen, before }) => activity.count(before.timeMs + 1, seen.timeMs))
    : undefined;
}

function areInVain(activity: NodeActivity, ends: readonly Observation[]): boolean {
  return (
    ends.length >= LEAST_ENDS &&
    (recordsBetween(activity, ends)?.every((count) => count <= MOST_WORDS) ?? false)
  );
}

/** The same last record, whose process does not outlive it, time and again with little else between. */
function reportsInTurn(
  own: readonly Observation[],
  activity: NodeActivity,
  { startMs, endMs }: Life,
): Observation[] | undefined {
  const reports = observationsOf({ observations: own }, [CRASH_REPORT], { fromMs: startMs, toMs: endMs });
  return areInVain(activity, reports) ? reports : undefined;
}

/**
 * Starts that are said to have failed, with none between that was ready: each followed by the end of its process, or in the
 * same words each time with little else between.
 */
function failuresInTurn(
  own: readonly Observation[],
  activity: NodeActivity,
  { startMs, readyMs, endMs, lastLine }: Life,
): Observation[] | undefined {
  const span = { fromMs: Math.max(startMs, readyMs ?? 0) + 1, toMs: endMs };
  const all = observationsOf({ observations: own }, ['startup-failed'], span).filter(
    ({ subjects }) => subjects.length === 0,
  );
  // Where a failure is the last word before a new start, or of the log, each time that it was said was the end of a process.
  const last = all.find(({ file, line }) => file === lastLine?.file && line === lastLine.line);
  // Where all failures are alike, one at the end of the life will do: a few lines may precede the banner of the next.
  const lastMs = all.every(({ templateId }) => templateId === all[0]?.templateId) ? endMs : activity.lastMs;
  const word =
    last ??
    all.findLast(
      ({ timeMs, untimed, level }) =>
        !untimed && (level === 'error' || level === 'fatal') && timeMs >= lastMs - APART_MS,
    );
  const told = word ? all.filter(({ templateId }) => templateId === word.templateId) : all;
  // A process that goes on trying says nothing else; another one begins anew.
  const isSaidAgain = recordsBetween(activity, told)?.every(
    (count) => word !== undefined || (count > 1 && count <= MOST_WORDS),
  );
  const failed = isSaidAgain && !goesOnAsBefore(activity, told) ? told : fatalOf(own, all);
  const [first] = failed;
  if (first === undefined) return undefined;
  const ready = observationsOf({ observations: own }, ['process-ready'], { ...span, fromMs: first.timeMs });
  return ready.length === 0 ? failed : undefined;
}

/** A process ends so soon after it has said that it cannot start. */
export const DIES_WITHIN_MS = 3_000;

/** The failures after which a process says that it ends; of those told before one end, the first. */
function fatalOf(own: readonly Observation[], told: readonly Observation[]): Observation[] {
  const fatal: Observation[] = [];
  let endedMs = Number.NEGATIVE_INFINITY;
  for (const seen of told) {
    if (seen.timeMs <= endedMs) continue;
    const soon = { fromMs: seen.timeMs, toMs: seen.timeMs + DIES_WITHIN_MS };
    const end = observationsOf({ observations: own }, ['panic', 'process-exited'], soon).find(
      ({ subjects }) => subjects.length === 0,
    );
    if (end === undefined) continue;
    fatal.push(seen);
    endedMs = end.timeMs;
  }
  return fatal;
}

/** Of what it wrote before, a process that lives on writes so much still. */
const AS_BEFORE = 0.5;

/** Whether a node writes as much between two failures as before the first: then it is not the node that fails to start. */
function goesOnAsBefore(activity: NodeActivity, told: readonly Observation[]): boolean {
  const [fromMs, toMs] = [told[0]?.timeMs ?? 0, told.at(-1)?.timeMs ?? 0];
  const before = activity.count(2 * fromMs - toMs, fromMs - 1);
  const isSilentBetween = told
    .slice(1)
    .every(
      ({ timeMs }, i) => activity.count((timeMs + (told[i]?.timeMs ?? timeMs)) / 2, timeMs - APART_MS) === 0,
    );
  return !isSilentBetween && before > 0 && activity.count(fromMs, toMs) - told.length >= before * AS_BEFORE;
}

function stillborn({ node, endMs }: Life, report: Observation): Life {
  return {
    node,
    startMs: endMs,
    startBy: report,
    readyMs: undefined,
    endMs,
    ending: 'panic',
    endBy: report,
    lastLine: undefined,
  };
}
