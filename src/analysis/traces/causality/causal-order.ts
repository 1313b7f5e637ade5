/**
 * Reconstructs the causal order of one *execution* (a run of the system) from the vector clocks in its log, and reports
 * clocks that break the rules. An event's *own counter* is its host's entry in its clock.
 */

import { partitionPoint } from '#common/binary-search';
import { firstOfEach, tally } from '#common/collections';
import { increment, sum, sumBy } from '#common/counting';
import { counted, plural } from '#common/plural';
import { type ClockEvent, type Execution, findDecrease } from '#telemetry/clocks/vector-clock';
import type { ClockViolation } from '../answer-schema.ts';

/** A send event and its receive event. */
interface InferredMessage {
  from: ClockEvent;
  to: ClockEvent;
}

/** The events of each host, sorted by its own counter. */
type EventsByHost = ReadonlyMap<string, readonly ClockEvent[]>;

/** The causal order of one execution. */
export interface CausalOrder {
  /** In an order that is consistent with happens-before. */
  events: readonly ClockEvent[];
  hosts: string[];
  byHost: EventsByHost;
  messages: InferredMessage[];
  concurrent: number;
  longestChain: number;
  violations: ClockViolation[];
  /** Descriptions of events that are missing from the log. */
  gaps: string[];
  /** The first event at which the counter of a host is 1 again, as where another execution begins. */
  restart: ClockEvent | undefined;
}

/** Violations listed per type. The last one carries the count of the rest. */
const MAX_VIOLATIONS_PER_TYPE = 20;

/**
 * Derives the happens-before order from vector clocks (Fidge; Mattern): `a` precedes `b` if the clock of `b`
 * includes `a`. A message is inferred where a host's clock first includes a remote event that it did not learn of
 * transitively. Gaps in the log are reported, and the rest is analyzed.
 */
export function causalOrder({ events }: Execution): CausalOrder {
  const byHost = Map.groupBy(events, ({ host }) => host);
  const violations = [...byHost.values()].flatMap(checkClocks);
  const restart = findRestart(events);
  for (const hostEvents of byHost.values()) hostEvents.sort((a, b) => ownCounter(a) - ownCounter(b));
  const gaps = findGaps(events, byHost);
  const messages = findMessages(byHost, violations, gaps);
  // A causally later clock has a larger sum.
  const ordered = events
    .map((event) => ({ event, total: sum([...event.clock.values()]) }))
    .sort((a, b) => a.total - b.total)
    .map(({ event }) => event);
  const pairs = (events.length * (events.length - 1)) / 2;
  return {
    events: ordered,
    hosts: [...byHost.keys()],
    byHost,
    messages,
    concurrent: Math.max(0, pairs - sumBy(events, (event) => countEarlier(event, byHost))),
    longestChain: longestChain(ordered, messages),
    violations: limitViolations(violations),
    gaps,
    restart,
  };
}

export const ownCounter = (event: ClockEvent | undefined): number => event?.clock.get(event.host) ?? 0;

/** Names an event as `host:counter`. */
export const eventName = (event: ClockEvent): string => `${event.host}:${ownCounter(event)}`;

/** Checks the events of one host, in log order: each has a counter of its own, and no entry decreases. */
function checkClocks(events: readonly ClockEvent[]): ClockViolation[] {
  const violations: ClockViolation[] = [];
  for (const [i, event] of events.entries()) {
    const { host, clock, line } = event;
    if (!clock.has(host))
      violations.push({
        type: 'own-entry-missing',
        events: [`${host}:?`],
        summary: `line ${line}: the clock of ${host} has no entry for that host`,
      });
    const before = events[i - 1];
    if (before === undefined) continue;
    const [lost, count] = findDecrease(event.previous ?? before.clock, clock) ?? [];
    if (lost !== undefined)
      violations.push({
        type: 'clock-backwards',
        events: [eventName(before), eventName(event)],
        summary: `line ${line}: the clock of ${host} went backward from ${lost}:${count} to ${lost}:${clock.get(lost) ?? 0}`,
      });
    else if (ownCounter(event) === ownCounter(before))
      violations.push({
        type: 'duplicate-event',
        events: [eventName(event)],
        summary: `${eventName(event)} appears on lines ${before.line} and ${line}`,
      });
  }
  return violations;
}

/**
 * The first event at which a host's counter returns to 1. A 1 that is logged twice in a row, or first logged late, does
 * not count.
 */
function findRestart(events: readonly ClockEvent[]): ClockEvent | undefined {
  const latest = new Map<string, number>();
  return events.find((event) => {
    const [counter, before] = [ownCounter(event), latest.get(event.host)];
    if (counter === 1 || before !== undefined) latest.set(event.host, counter);
    return counter === 1 && before !== undefined && before > 1;
  });
}

const MAX_GAP_EXAMPLES = 3;

/** Describes the counters that the log of each host lacks at its start, in its middle and at its end. */
function findGaps(events: readonly ClockEvent[], byHost: EventsByHost): string[] {
  const gaps: string[] = [];
  const highest = new Map<string, number>();
  for (const { clock } of events)
    for (const [host, count] of clock) highest.set(host, Math.max(highest.get(host) ?? 0, count));
  for (const [host, hostEvents] of byHost) {
    const [first, last] = [ownCounter(hostEvents[0]), ownCounter(hostEvents.at(-1))];
    if (first > 1)
      gaps.push(
        `${host}: the start of the log is missing (${first === 2 ? 'event 1' : `events 1 to ${first - 1}`})`,
      );
    const holes = hostEvents
      .map((event, i) => ({ from: ownCounter(event) + 1, to: ownCounter(hostEvents[i + 1]) - 1 }))
      .filter(({ from, to }) => from <= to);
    const examples = holes
      .slice(0, MAX_GAP_EXAMPLES)
      .map(({ from, to }) => (from === to ? from : `${from} to ${to}`));
    if (holes.length > MAX_GAP_EXAMPLES) examples.push('...');
    const missing = sumBy(holes, ({ from, to }) => to - from + 1);
    if (missing > 0)
      gaps.push(
        `${host}: ${counted(missing, 'event is', 'events are')} missing from the middle of the log (${examples.join(', ')})`,
      );
    const known = highest.get(host) ?? 0;
    if (known > last) gaps.push(`${host}: other hosts saw its event ${known}, but its log ends at ${last}`);
  }
  return gaps;
}

/** Infers messages from the remote entries that increase at each event. */
function findMessages(byHost: EventsByHost, violations: ClockViolation[], gaps: string[]): InferredMessage[] {
  const messages: InferredMessage[] = [];
  const unknown = new Map<string, string[]>();
  const unsent = new Map<string, number>();
  for (const hostEvents of byHost.values()) {
    for (const [i, to] of hostEvents.entries()) {
      const learned: ClockEvent[] = [];
      for (const [host, count] of to.clock) {
        if (host === to.host || count <= (hostEvents[i - 1]?.clock.get(host) ?? 0)) continue;
        const theirs = byHost.get(host);
        const from = theirs?.[countUpTo(theirs, count) - 1];
        if (theirs === undefined) unknown.getOrInsert(host, []).push(eventName(to));
        else if (from === undefined || ownCounter(from) !== count) increment(unsent, host);
        else learned.push(from);
      }
      for (const from of learned) {
        // An event learned of through a third host is not a separate message.
        if (learned.some((other) => other !== from && (other.clock.get(from.host) ?? 0) >= ownCounter(from)))
          continue;
        messages.push({ from, to });
        violations.push(...checkMerge(from, to));
      }
    }
  }
  for (const [host, names] of unknown)
    violations.push({
      type: 'unknown-host',
      events: names.slice(0, 5),
      summary: `${host} appears in the ${plural(names.length, 'clock')} of ${counted(names.length, 'event')} but has no events: its log is missing`,
    });
  for (const [host, count] of unsent)
    gaps.push(
      `${host}: ${counted(count, 'message')} came from ${plural(count, 'an event that is', 'events that are')} not in the log`,
    );
  return messages;
}

/** The receiver's clock must include the sender's clock. */
function checkMerge(sender: ClockEvent, receiver: ClockEvent): ClockViolation[] {
  const [host, count] = findDecrease(sender.clock, receiver.clock) ?? [];
  if (host === undefined) return [];
  const [from, to] = [eventName(sender), eventName(receiver)];
  const summary = `line ${receiver.line}: ${to} received a message from ${from}, whose clock had ${host}:${count}, but its own clock has only ${host}:${receiver.clock.get(host) ?? 0}`;
  return [{ type: 'forgotten-merge', events: [from, to], summary }];
}

/** The number of a host's events with a counter of at most `counter`. */
function countUpTo(events: readonly ClockEvent[], counter: number): number {
  return partitionPoint(events.length, (i) => ownCounter(events[i]) <= counter);
}

/** The number of logged events that happened before an event. */
function countEarlier(event: ClockEvent, byHost: EventsByHost): number {
  return sumBy(event.clock, ([host, count]) =>
    countUpTo(byHost.get(host) ?? [], host === event.host ? count - 1 : count),
  );
}

/** The number of events in the longest happens-before chain. */
function longestChain(ordered: readonly ClockEvent[], messages: readonly InferredMessage[]): number {
  const received = Map.groupBy(messages, ({ to }) => to);
  /** The length of the longest chain that ends in an event, and in the latest event of a host. */
  const lengths = new Map<ClockEvent | string, number>();
  let longest = 0;
  for (const event of ordered) {
    const earlier = [event.host, ...(received.get(event) ?? []).map(({ from }) => from)];
    const length = 1 + Math.max(...earlier.map((end) => lengths.get(end) ?? 0));
    lengths.set(event, length).set(event.host, length);
    longest = Math.max(longest, length);
  }
  return longest;
}

function limitViolations(violations: readonly ClockViolation[]): ClockViolation[] {
  const kept = firstOfEach(violations, ({ type }) => type, MAX_VIOLATIONS_PER_TYPE);
  for (const [type, count] of tally(violations.map(({ type }) => type))) {
    const last = kept.findLast((violation) => violation.type === type);
    if (count > MAX_VIOLATIONS_PER_TYPE && last !== undefined)
      last.summary += ` (and ${count - MAX_VIOLATIONS_PER_TYPE} more of this type)`;
  }
  return kept;
}
