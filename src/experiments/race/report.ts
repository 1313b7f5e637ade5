/**
 * Turns a finished search into the verdict and text of a race between two operations. The verdict is `found` if a
 * wrong outcome (a suspect) came again when its order was repeated, `incomplete` if a gap such as unseen work or lack
 * of time prevents a pass, and otherwise `passed`. Outcomes are compared with the serial orders, in which one
 * operation runs after the other. A value that varies even between those is masked, which means not compared.
 */

import { distinct, firstOfEach } from '#common/collections';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { listAndCount, truncateText } from '#common/shorten';
import { withoutKnownSecrets } from '../answers/known-secrets.ts';
import { KINDS } from '../events/kinds.ts';
import { THIS_PROCESS } from '../preloads/this-thread.ts';
import { describeWrong, optionFor, quoteError, safeOutcome, safePath } from './describe-finding.ts';
import type { Dialect } from './dialect.ts';
import type { Doubt } from './masks.ts';
import { generalPath, valueAt } from './outcome.ts';
import { OutOfTime } from './pair-run.ts';
import { canBeStopped, stepsIn, unseenPrograms } from './plan.ts';
import { formatSchedule } from './schedule.ts';
import type { PairSearch, Suspect } from './search.ts';
import { sequenceOf } from './sequence.ts';
import type { RaceFinding, RaceOutcome, RaceReport } from './types.ts';

const MAX_LISTED = 6;
const MAX_OTHERS = 2;
const SAMPLE_CHARS = 60;

export interface ReportSettings {
  readonly names: readonly string[];
  readonly dialect: Dialect;
  readonly hasCheck: boolean;
  readonly hasObserver: boolean;
  readonly hasSchedule: boolean;
  readonly ignore: readonly string[];
  readonly ms: number;
}

export function reportOf(search: PairSearch, settings: ReportSettings): RaceReport {
  const { oracle, plan, tried } = search;
  const best = search.suspects.filter(({ repeated }) => repeated > 0).sort(byMerit);
  const found = firstOfEach(best, ({ wrong }) => wrong.kind);
  const gaps = found.length > 0 ? [] : gapsOf(search, settings);
  const masked = oracle.masked.map((path) => quoteLine(path));
  const seconds = `${(settings.ms / 1_000).toFixed(1)} s`;
  const lines = [
    ...(found.length > 0 ? describeFound(found, search, settings, seconds) : []),
    ...(gaps.length > 0
      ? [`Incomplete, after ${tried} of ${counted(plan.length, 'order')} (${seconds}).`, ...gaps]
      : []),
    ...(found.length + gaps.length === 0 ? describePassed(search, settings, seconds) : []),
    ...(masked.length > 0
      ? [`Masked, since it varies between equal serial runs: ${listAndCount(masked, MAX_LISTED, String)}.`]
      : []),
  ];
  return withoutKnownSecrets({
    verdict: found.length > 0 ? 'found' : gaps.length > 0 ? 'incomplete' : 'passed',
    text: lines.join('\n'),
    tried,
    total: plan.length,
    masked,
    findings: found.map((suspect) => findingOf(suspect, search)),
  });
}

/**
 * Sorts first the suspects that repeat most reliably, then those with fewer stops. A schedule without a stop comes
 * last.
 */
function byMerit(a: Suspect, b: Suspect): number {
  const stops = ({ run }: Suspect): number => run.order.schedule.stops.length || Infinity;
  return (
    b.repeated / b.repeats - a.repeated / a.repeats ||
    Number(stops(a) > stops(b)) - Number(stops(a) < stops(b))
  );
}

function findingOf({ run, repeated, repeats }: Suspect, { oracle }: PairSearch): RaceFinding {
  const outcomeOf = (one: typeof run): RaceOutcome => safeOutcome(one) as unknown as RaceOutcome;
  const serial = oracle.serial.flatMap((runs) => runs.slice(-1));
  return {
    outcome: outcomeOf(run),
    serial: Object.fromEntries(serial.map((one) => [formatSchedule(one.order.schedule), outcomeOf(one)])),
    schedule: formatSchedule(run.order.schedule),
    repeated,
    repeats,
    sequence: sequenceOf(run),
  };
}

function describeFound(
  found: readonly Suspect[],
  { oracle, plan }: PairSearch,
  { dialect }: ReportSettings,
  seconds: string,
): string[] {
  const again = ({ run, repeated, repeats }: Suspect): string =>
    `repeated ${repeated} of ${repeats}. Again: ${dialect.schedule(formatSchedule(run.order.schedule))}`;
  return found.slice(0, 1 + MAX_OTHERS).flatMap((suspect, i) => {
    const [headline, ...table] = describeWrong(suspect, oracle);
    if (i > 0) return `Also, ${again(suspect)}\n  ${headline}`;
    const sequence = sequenceOf(suspect.run).map((line) => `  ${line}`);
    const heading = suspect.run.order.schedule.isTogether
      ? 'With both started at once, and nothing held:'
      : table.length > 0 && 'The order:';
    return [
      headline ?? '',
      ...table,
      ...(heading && sequence.length > 0 ? [heading] : []),
      ...sequence,
      `Found at order ${suspect.at} of ${plan.length} (${seconds}), and ${again(suspect)}`,
      ...[optionFor(suspect, oracle, dialect) ?? []].flat(),
    ];
  });
}

function describePassed(search: PairSearch, settings: ReportSettings, seconds: string): string[] {
  const { oracle, plan, blocked } = search;
  const { names, hasCheck, hasObserver, hasSchedule, ignore, dialect } = settings;
  const runs = oracle.serial.flat();
  const orders = plan.length === 1 ? 'the order' : `all ${plan.length} orders`;
  const hasChildren = stepsIn(runs).some(({ event }) => event.actor.process !== THIS_PROCESS);
  const isLong = (name: string): boolean => runs.some(({ profiles }) => (profiles.get(name)?.steps ?? 0) > 1);
  const mayNeedTwo = !hasSchedule && plan.every(({ stops }) => stops.length < 2) && names.every(isLong);
  const failing = names.filter((name) => runs.every(({ errors }) => errors.has(name)));
  return [
    `Passed: ${orders} of ${names.join(' and ')} ${hasCheck ? 'passed the check' : 'gave an outcome that a serial order gives'} (${seconds}).`,
    blocked > 0 && `In ${blocked} of them, one had to wait for the other.`,
    !hasCheck && !hasObserver && `Without ${dialect.name('observe')}, only their results were compared.`,
    ...[...oracle.refusals]
      .slice(0, MAX_OTHERS)
      .map((message) => `Refused without a trace: ${quoteError({ message })}`),
    ...failing.map((name) => `${name} fails in both serial orders: ${quoteError(runs[0]?.errors.get(name))}`),
    hasChildren && 'Of their programs, only those in Node.js or Python were stopped.',
    ignore.length > 0 && `Ignored: ${listAndCount(ignore, MAX_LISTED, (path) => quoteLine(path))}.`,
    hasSchedule &&
      `The steps may have changed since that order was found. To try all, leave out ${dialect.name('schedule')}.`,
    mayNeedTwo &&
      `No order stopped both operations. Some races need that, such as two that take over one stale lock: add ${dialect.switches}`,
  ].filter((line) => line !== false);
}

/** The reasons why a race without a finding has not passed, a sentence each. */
function gapsOf(search: PairSearch, settings: ReportSettings): string[] {
  const { oracle, end, missed, suspects, ofDelay, plan } = search;
  const { names, dialect, hasSchedule, hasObserver } = settings;
  const runs = oracle.serial.flat();
  const unheld = plan.length === 0 ? [] : names.filter((name) => !canBeStopped(name, runs));
  const programs = unheld.length > 0 ? [] : unseenPrograms(runs);
  const isBlind =
    hasObserver &&
    plan.length > 0 &&
    runs.every(({ outcome }) => valueAt(outcome, ['observed']) === undefined);
  const schedules = (miss: string): string =>
    listAndCount(
      missed.filter((run) => run.miss === miss),
      MAX_LISTED,
      ({ order }) => `'${formatSchedule(order.schedule)}'`,
    );
  const [unreached, passed] = [schedules('unreached'), schedules('passed')];
  const stopped =
    end?.error instanceof OutOfTime
      ? `The time ran out${plan.length === 0 ? ' during the serial orders' : ''}. Raise ${dialect.name('budgetMs')}, or race smaller operations.`
      : `The search could not go on: ${quoteError(end?.error)}`;
  return [
    ...firstOfEach(suspects, ({ wrong }) => wrong.kind)
      .slice(0, MAX_OTHERS)
      .map(
        (suspect) =>
          `Seen once under '${formatSchedule(suspect.run.order.schedule)}', and in none of ${counted(suspect.repeats, 'repeat')}: ${describeWrong(suspect, oracle)[0]}`,
      ),
    ...ofDelay
      .slice(0, 1)
      .map(
        ({ run }) =>
          `'${formatSchedule(run.order.schedule)}' proves nothing: it fails alike under its hold of ${Math.round(run.heldMs)} ms alone, with the other operation run afterward. If there is a time-out that short, raise it for this test.`,
      ),
    ...(end ? [stopped] : []),
    ...(programs.length > 0
      ? [
          `No step was seen inside these programs: ${listAndCount(programs, MAX_LISTED, String)}. Only those in Node.js or Python can be stopped.`,
        ]
      : []),
    ...(isBlind
      ? [
          `${dialect.name('observe')} gave undefined in every serial run. Let it return the state, with null for none.`,
        ]
      : []),
    ...unheld.map((name) => describeUnheld(name, search)),
    ...(passed && unheld.length === 0
      ? [`A synchronous step, which cannot be held, did not wait in ${passed}.`]
      : []),
    ...(unheld.length > 0 || passed ? [`${dialect.unheld}.`] : []),
    ...(unreached
      ? [
          `The stop of ${unreached} was not reached. ${hasSchedule ? `The operation has no such step now: run without ${dialect.name('schedule')}` : `The steps differ from run to run: let ${dialect.name('setup')} reset what they depend on, such as a cache`}.`,
        ]
      : []),
    ...[...search.unseen].slice(0, MAX_LISTED).map((sentence) => `${sentence}.`),
    ...firstOfEach(oracle.doubts, ({ path }) => generalPath(path))
      .slice(0, MAX_OTHERS)
      .map((doubt) => describeDoubt(doubt, search, dialect)),
  ];
}

function describeUnheld(name: string, { oracle }: PairSearch): string {
  const runs = oracle.serial.flat();
  const events = runs.flatMap(({ entries }) =>
    entries.flatMap(({ who, step }) => (who === name && step ? step.event : [])),
  );
  const error =
    runs.every(({ errors }) => errors.has(name)) &&
    `, and it always fails with ${quoteError(runs[0]?.errors.get(name))}`;
  const reason =
    events.length === 0
      ? 'it was not seen to use a socket, a file or SQLite'
      : events.every(({ kind }) => kind === KINDS.program)
        ? 'its programs report none, as only those in Node.js or Python do'
        : 'all its calls are synchronous';
  return `${name} has no step that could be held: ${reason}${error || ''}.`;
}

function describeDoubt({ cause, path }: Doubt, { oracle }: PairSearch, dialect: Dialect): string {
  const samples = oracle.serial
    .map((runs) =>
      distinct(
        runs.map((run) =>
          truncateText(
            JSON.stringify(valueAt(safeOutcome(run), safePath(path))) ?? 'undefined',
            SAMPLE_CHARS,
          ),
        ),
      ),
    )
    .find(({ length }) => length > 1);
  const values = samples ? ` (${samples.slice(0, 2).join(', then ')})` : '';
  const what = {
    shape: 'differs between equal serial runs',
    growth: 'grows from one serial run to the next',
    'all masked': 'varies as a whole between equal serial runs',
  }[cause];
  const way =
    cause === 'all masked'
      ? `let ${dialect.name('observe')} give what stays the same`
      : `add ${dialect.ignore([generalPath(path)])}`;
  return `${quoteLine(path.join('.'))} ${what}${values}, so it cannot be judged. Let ${dialect.name('setup')} reset it, or ${way}.`;
}
