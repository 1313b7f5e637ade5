/** Spells of lines that report trouble with requests, and durations in lines that rise. */

import type { Signal } from '../../../../catalog/patterns/names.ts';
import { distinct, groupBy } from '../../../../common/collections.ts';
import { lengthOf, type Period } from '../../../../common/interval.ts';
import { isBareDuration, isWaitName } from '../../../../logs/fields/names.ts';
import { arePeers, type Node } from '../../../../system/node.ts';
import type { ValueFact } from '../../../changes/values/value-facts.ts';
import { isInMaintenance } from '../../../lifecycle/maintenance.ts';
import { factsOf, type OfNode } from '../../../read/fact.ts';
import { AFTERMATH_MS, QUIET_GAP_MS, SETTLE_MS } from '../../../read/time-scales.ts';
import { placeOf, placesOf } from '../../../records/nodes/evidence.ts';
import type { Observation } from '../../../records/observations/observation.ts';
import { lineCount, periodOf, spellsOf } from '../../../records/observations/spells.ts';
import { harmOfDelay, type Sighting, type SpellKind } from '../../../records/requests/sighting.ts';
import type { Surroundings } from '../periods.ts';

export type ValueFacts = readonly OfNode<ValueFact>[];

/** The signals of calls that did not reach their callee. */
export const NOT_CONNECTED: readonly Signal[] = [
  'connection-refused',
  'connect-unanswered',
  'no-route',
  'dns-failure',
];

/** The harm of a long spell. It is chosen, not fitted. Retries and waits for a pool often follow another fault. */
const HURT: Readonly<Partial<Record<SpellKind, number>>> & { other: number } = {
  retries: 0.2,
  'pool-waits': 0.5,
  other: 0.8,
};
/** The shortest slow operation that counts, because some servers report ones that no user would notice. */
const MIN_SLOW_OPERATION_MS = 250;
/** What lasts for this share of the logs, and from their beginning, is normal for the system. */
const CHRONIC_SHARE = 0.6;
const MIN_SLOW_RECORDS = 5;
const NS_PER_MS = 1e6;

/** The callee that a line names, otherwise its writer, which then waits for a callee that is unknown. */
function calleeOf({ subjects, observer, caller }: Observation): Node {
  return subjects.find((node) => node !== caller) ?? observer;
}

/** Whether a node is a database or a cache. Those end a call chain, whether or not the logs show the calls. */
export function isStore({ kind }: Node): boolean {
  return kind === 'database' || kind === 'cache';
}

/** Each kind has a least number of lines, because every system has a few timeouts and slow operations. */
export function reportedSpells(system: Surroundings): Sighting[] {
  const find = (...signals: Signal[]): Observation[] => system.observations.find(signals);
  // Trouble between peers is a loss of contact, and a wait for a pool is no call.
  const calls = (lines: readonly Observation[], ...unless: Signal[]): Observation[] => {
    const others = placesOf(find('pool-exhausted', ...unless));
    return lines.filter((line) => !others.has(placeOf(line)) && !arePeers(calleeOf(line), line.observer));
  };
  const spells = (
    kind: SpellKind,
    least: number,
    lines: Observation[],
    isOwn?: (node: Node) => boolean,
  ): Sighting[] =>
    [...groupBy(lines, (line) => (isOwn?.(line.observer) ? line.observer : calleeOf(line)))].flatMap(
      ([node, own]) => spellsAbout(system, node, kind, least, own),
    );
  const unanswered: Signal[] = [...NOT_CONNECTED, 'connection-timeout', 'auth-failure', 'tls-failure'];
  const failed = calls(find('upstream-failed', 'circuit-open'), ...unanswered);
  const unreached = find(...NOT_CONNECTED, 'peer-unreachable').filter(
    (line) => calleeOf(line) !== line.observer,
  );
  const isLong = ({ attrs }: Observation): boolean => (attrs.ms ?? Infinity) >= MIN_SLOW_OPERATION_MS;
  return [
    ...spells('failed-calls', 10, withoutOwnAnswers(system, failed)),
    ...spells('unreached', 10, calls(unreached)),
    ...spells('timeouts', 8, calls(find('request-timeout'), ...NOT_CONNECTED, 'connection-reset'), isStore),
    ...spells('slow-operations', 8, find('slow-operation', 'lock-wait').filter(isLong), () => true),
    ...spells('held-workers', 4, find('worker-held'), () => true),
    ...spells('pool-waits', 8, find('pool-exhausted'), () => true),
    // A server that logs its rejections names its clients.
    ...spells('overload', 10, find('overload'), ({ kind }) => kind !== undefined),
    ...spells('retries', 10, find('retry', 'retries-exhausted')),
  ];
}

/**
 * Leaves out the lines that request lines count more exactly: those of a proxy with an access log, and those whose
 * status is their writer's own answer. Request lines are a sample, so one of them stands for its whole template.
 */
function withoutOwnAnswers({ serving }: Surroundings, lines: readonly Observation[]): Observation[] {
  const keyOf = ({ file, line }: { file: string; line: number }): string => `${file}:${line}`;
  const answers = new Set(
    [...serving.values()].flat().flatMap((one) => (one.status >= 500 ? keyOf(one) : [])),
  );
  const templates = new Set(lines.flatMap((line) => (answers.has(keyOf(line)) ? line.templateId : [])));
  return lines
    .filter(({ observer }) => !(observer.kind === 'proxy' && observer.datesByRequest))
    .filter(({ templateId, subjects }) => subjects.length > 0 || !templates.has(templateId));
}

function spellsAbout(
  system: Surroundings,
  node: Node,
  kind: SpellKind,
  least: number,
  lines: Observation[],
): Sighting[] {
  const unplanned = lines.filter(
    ({ observer, subjects, timeMs }) =>
      ![observer, ...subjects].some((one) => isInMaintenance(system.maintenance, one, timeMs)),
  );
  return spellsOf(unplanned, SETTLE_MS).flatMap((observations): Sighting | [] => {
    const [count, period, [first]] = [lineCount(observations), periodOf(observations), observations];
    if (count < least || isChronic(system, period)) return [];
    const writers = [first.observer, ...distinct(observations.map((one) => one.observer)).slice(1)] as const;

    const harm = ((HURT[kind] ?? HURT.other) * count) / (count + least);
    return { ...period, kind, harm, nodes: [node], writers, count, observations };
  });
}

function isChronic(system: Surroundings, period: Period): boolean {
  const isFromStart = period.startMs - system.startMs < QUIET_GAP_MS;
  return !system.onlyErrors && isFromStart && lengthOf(period) > lengthOf(system) * CHRONIC_SHARE;
}

export function risenDurations(system: Surroundings, facts: ValueFacts): Sighting[] {
  return factsOf({ facts }, 'latency-shift').flatMap((fact): Sighting | [] => {
    const { node, field, usualMs, shiftedMs, count, startMs, endMs, excerpts, contrasts } = fact;
    // A duration without a unit is in nanoseconds if, read as milliseconds, its operations would outlast the logs.
    const isTooLong = usualMs >= AFTERMATH_MS && shiftedMs > lengthOf(system);
    const unit = isBareDuration(field) && isTooLong ? NS_PER_MS : 1;
    const times = { before: usualMs / unit, during: shiftedMs / unit };
    // A duration in whole seconds is 1 whenever the second changes during the operation.
    const harm = times.before === 0 && times.during === 1_000 ? 0 : harmOfDelay(times);
    // Time spent in a queue is a delay of messages, not of the service that logs it.
    if (harm === 0 || count < MIN_SLOW_RECORDS || isWaitName(field) || isChronic(system, fact)) return [];

    return {
      startMs,
      endMs,
      kind: 'slow',
      harm,
      times,
      nodes: [node],
      writers: [node],
      count,
      excerpts,
      contrasts,
    };
  });
}
