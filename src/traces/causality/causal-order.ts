import { partitionPoint } from '../../common/binary-search.ts';
import { append, firstOfEach, tally } from '../../common/collections.ts';
import { increment } from '../../common/counting.ts';
import { counted, plural } from '../../common/plural.ts';
import { type ClockEvent, type Execution, findDecrease } from './vector-clock.ts';

/** A violation of the vector clock rules. */
export interface Violation {
  type: 'clock-backwards' | 'forgotten-merge' | 'duplicate-event' | 'unknown-host' | 'own-entry-missing';
  /** As `host:counter`. */
  events: string[];
  summary: string;
}

/** The indexes of a send event and its receive event. */
interface Message {
  from: number;
  to: number;
}

/** The causal order of one execution. */
export interface CausalOrder {
  events: readonly ClockEvent[];
  hosts: string[];
  /** The event indexes of each host, sorted by its own counter. */
  byHost: Map<string, number[]>;
  messages: Message[];
  concurrent: number;
  longestChain: number;
  violations: Violation[];
  /** Descriptions of events that are missing from the log. */
  gaps: string[];
}

/** Violations listed per type. The last one carries the count of the rest. */
const MAX_VIOLATIONS_PER_TYPE = 20;

/**
 * Derives the happens-before order from vector clocks (Fidge; Mattern): `a` precedes `b` if the clock of `b`
 * includes `a`. A message is inferred where a host's clock first includes a remote event that it did not learn of
 * transitively. Gaps in the log are reported, and the rest is analyzed.
 */
export function causalOrder({ events }: Execution): CausalOrder {
  const violations: Violation[] = [];
  const byHost = groupByHost(events, violations);
  const gaps = findGaps(events, byHost);
  const messages = findMessages(events, byHost, violations, gaps);
  const happensBefore = countOrdered(events, byHost);
  const pairs = (events.length * (events.length - 1)) / 2;
  return {
    events,
    hosts: [...byHost.keys()],
    byHost,
    messages,
    concurrent: Math.max(0, pairs - happensBefore),
    longestChain: longestChain(events, byHost, messages),
    violations: limitViolations(violations),
    gaps,
  };
}

const ownCounter = (event: ClockEvent | undefined): number => event?.clock.get(event.host) ?? 0;

/** Names an event as `host:counter`. */
export const eventName = (event: ClockEvent | undefined): string => `${event?.host}:${ownCounter(event)}`;

function groupByHost(events: readonly ClockEvent[], violations: Violation[]): Map<string, number[]> {
  const byHost = new Map<string, number[]>();
  for (const [i, event] of events.entries()) {
    if (!event.clock.has(event.host))
      violations.push({
        type: 'own-entry-missing',
        events: [`${event.host}:?`],
        summary: `line ${event.line}: the clock of ${event.host} has no entry for that host`,
      });
    append(byHost, event.host, i);
  }
  for (const list of byHost.values()) {
    checkOrder(events, list, violations);
    list.sort((a, b) => ownCounter(events[a]) - ownCounter(events[b]) || a - b);
  }
  return byHost;
}

/** In log order, no entry of a host's clock may decrease. */
function checkOrder(events: readonly ClockEvent[], list: readonly number[], violations: Violation[]): void {
  for (let i = 1; i < list.length; i++) {
    const before = events[list[i - 1] ?? 0];
    const now = events[list[i] ?? 0];
    if (before === undefined || now === undefined) continue;
    const lost = findDecrease(now.previous ?? before.clock, now.clock);
    if (lost !== undefined) {
      const [host, count] = lost;
      violations.push({
        type: 'clock-backwards',
        events: [eventName(before), eventName(now)],
        summary: `line ${now.line}: the clock of ${now.host} went backward from ${host}:${count} to ${host}:${now.clock.get(host) ?? 0}`,
      });
    } else if (ownCounter(now) === ownCounter(before))
      violations.push({
        type: 'duplicate-event',
        events: [eventName(now)],
        summary: `${eventName(now)} appears on lines ${before.line} and ${now.line}`,
      });
  }
}

function findGaps(events: readonly ClockEvent[], byHost: ReadonlyMap<string, number[]>): string[] {
  const gaps: string[] = [];
  const highest = new Map<string, number>();
  for (const { clock } of events)
    for (const [host, count] of clock) highest.set(host, Math.max(highest.get(host) ?? 0, count));
  for (const [host, list] of byHost) {
    const first = ownCounter(events[list[0] ?? 0]);
    const last = ownCounter(events[list.at(-1) ?? 0]);
    if (first > 1)
      gaps.push(
        `${host}: the start of the log is missing (${first === 2 ? 'event 1' : `events 1 to ${first - 1}`})`,
      );
    let missing = 0;
    const examples: string[] = [];
    for (let i = 1; i < list.length; i++) {
      const jump = ownCounter(events[list[i] ?? 0]) - ownCounter(events[list[i - 1] ?? 0]);
      if (jump <= 1) continue;
      missing += jump - 1;
      const from = ownCounter(events[list[i - 1] ?? 0]) + 1;
      if (examples.length < 3) examples.push(jump === 2 ? `${from}` : `${from} to ${from + jump - 2}`);
    }
    if (missing > 0)
      gaps.push(
        `${host}: ${counted(missing, 'event is', 'events are')} missing from the middle of the log (${examples.join(', ')}${missing > 3 ? ', ...' : ''})`,
      );
    const known = highest.get(host) ?? 0;
    if (known > last) gaps.push(`${host}: other hosts saw its event ${known}, but its log ends at ${last}`);
  }
  return gaps;
}

/** Infers messages from the remote entries that increase at each event. */
function findMessages(
  events: readonly ClockEvent[],
  byHost: ReadonlyMap<string, number[]>,
  violations: Violation[],
  gaps: string[],
): Message[] {
  const messages: Message[] = [];
  const unknown = new Map<string, string[]>();
  const unsent = new Map<string, number>();
  for (const [host, list] of byHost) {
    let before: ReadonlyMap<string, number> = new Map();
    for (const at of list) {
      const event = events[at];
      if (event === undefined) continue;
      const learned: { from: number; host: string; count: number }[] = [];
      for (const [other, count] of event.clock) {
        if (other === host || count <= (before.get(other) ?? 0)) continue;
        const theirs = byHost.get(other);
        if (theirs === undefined) {
          append(unknown, other, eventName(event));
          continue;
        }
        const from = findByCounter(events, theirs, count);
        if (from === undefined) increment(unsent, other);
        else learned.push({ from, host: other, count });
      }
      for (const source of learned) {
        // An event learned of through a third host is not a separate message.
        const through = learned.some(
          (other) => other !== source && (events[other.from]?.clock.get(source.host) ?? 0) >= source.count,
        );
        if (through) continue;
        messages.push({ from: source.from, to: at });
        checkMerge(events[source.from], event, violations);
      }
      before = event.clock;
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
function checkMerge(sender: ClockEvent | undefined, receiver: ClockEvent, violations: Violation[]): void {
  for (const [host, count] of sender?.clock ?? []) {
    const known = receiver.clock.get(host) ?? 0;
    if (known >= count) continue;
    violations.push({
      type: 'forgotten-merge',
      events: [eventName(sender), eventName(receiver)],
      summary: `line ${receiver.line}: ${eventName(receiver)} received a message from ${eventName(sender)}, whose clock had ${host}:${count}, but its own clock has only ${host}:${known}`,
    });
    return;
  }
}

function findByCounter(
  events: readonly ClockEvent[],
  list: readonly number[],
  own: number,
): number | undefined {
  const at = list[countUpTo(events, list, own) - 1];
  return at !== undefined && ownCounter(events[at]) === own ? at : undefined;
}

/** The number of a host's events with a counter of at most `own`. */
function countUpTo(events: readonly ClockEvent[], list: readonly number[], own: number): number {
  return partitionPoint(list.length, (i) => ownCounter(events[list[i] ?? 0]) <= own);
}

/** The number of pairs ordered by happens-before. */
function countOrdered(events: readonly ClockEvent[], byHost: ReadonlyMap<string, number[]>): number {
  let ordered = 0;
  for (const event of events) {
    for (const [host, count] of event.clock) {
      const list = byHost.get(host);
      if (list === undefined) continue;
      ordered += host === event.host ? countUpTo(events, list, count - 1) : countUpTo(events, list, count);
    }
  }
  return ordered;
}

/** The number of events in the longest happens-before chain. */
function longestChain(
  events: readonly ClockEvent[],
  byHost: ReadonlyMap<string, number[]>,
  messages: readonly Message[],
): number {
  const before: number[][] = events.map(() => []);
  for (const list of byHost.values())
    for (let i = 1; i < list.length; i++) before[list[i] ?? 0]?.push(list[i - 1] ?? 0);
  for (const { from, to } of messages) before[to]?.push(from);
  const order = topologicalOrder(events);
  const length = new Int32Array(events.length);
  let longest = 0;
  for (const at of order) {
    let best = 0;
    for (const earlier of before[at] ?? []) best = Math.max(best, length[earlier] ?? 0);
    length[at] = best + 1;
    longest = Math.max(longest, best + 1);
  }
  return longest;
}

function limitViolations(violations: readonly Violation[]): Violation[] {
  const kept = firstOfEach(violations, ({ type }) => type, MAX_VIOLATIONS_PER_TYPE);
  for (const [type, count] of tally(violations.map(({ type }) => type))) {
    const last = kept.findLast((violation) => violation.type === type);
    if (count > MAX_VIOLATIONS_PER_TYPE && last !== undefined)
      last.summary += ` (and ${count - MAX_VIOLATIONS_PER_TYPE} more of this type)`;
  }
  return kept;
}

/** Event indexes in an order consistent with happens-before. A causally later clock has a larger sum. */
export function topologicalOrder(events: readonly ClockEvent[]): number[] {
  const sum = events.map(({ clock }) => [...clock.values()].reduce((total, count) => total + count, 0));
  return events.map((_, i) => i).sort((a, b) => (sum[a] ?? 0) - (sum[b] ?? 0) || a - b);
}
