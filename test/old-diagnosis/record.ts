import type { LogEvent } from '../../src/logs/event.ts';
import type { ClusterTimeline, Fact } from '../../src/old-diagnosis/causes/timeline/timeline.ts';
import { StreamStats } from '../../src/old-diagnosis/records/pass/stream-stats.ts';

import { timelineOf } from '../synthetic/diagnose-logs.ts';

/** The start of the synthetic logs. */
export const START_MS = Date.UTC(2026, 2, 1, 10);

let line = 0;

/** A record `seconds` after the start, as text or with fields. */
export function record(seconds: number, message: string, fields?: Record<string, unknown>): LogEvent {
  line++;
  return {
    line,
    timeMs: START_MS + seconds * 1000,
    level: 'info',
    node: undefined,
    component: undefined,
    pid: undefined,
    message,
    raw: message,
    rest: undefined,
    fields,
    format: 'test',
  };
}

/** Stands in for template mining: a template is a message with its digits masked. */
const templateIds = new Map<string, number>();

export function collect(
  events: readonly LogEvent[],
  stream = 'a',
  file = 'a.log',
  table = undefined,
): StreamStats {
  const collector = new StreamStats(stream, file, 1, table);
  for (const event of events) {
    const shape = event.message.replace(/\S*\d\S*/g, '*');
    const id = templateIds.get(shape) ?? templateIds.size;
    templateIds.set(shape, id);
    collector.add(event, id);
  }
  return collector;
}

/** The timeline of some nodes, whose records are written as JSON lines. */
export function timelineOfRecords(logs: Record<string, readonly LogEvent[]>): ClusterTimeline {
  const lineOf = ({ timeMs = 0, level, message, fields }: LogEvent): string =>
    `${JSON.stringify({ time: new Date(timeMs).toISOString(), level, msg: message, ...fields })}\n`;
  return timelineOf(
    Object.fromEntries(
      Object.entries(logs).map(([node, events]) => [`${node}.log`, events.map(lineOf).join('')]),
    ),
  );
}

/** The facts of one kind in the log of one node. */
export function factsOf<K extends Fact['kind']>(
  kind: K,
  events: readonly LogEvent[],
): Extract<Fact, { kind: K }>[] {
  return ofKind(kind, timelineOfRecords({ a: events }).facts);
}

export function ofKind<K extends Fact['kind']>(
  kind: K,
  facts: readonly Fact[],
): Extract<Fact, { kind: K }>[] {
  return facts.filter((fact): fact is Extract<Fact, { kind: K }> => fact.kind === kind);
}

/** A record every `step` seconds from `from` until before `to`. */
export function every(
  step: number,
  from: number,
  to: number,
  make: (seconds: number, i: number) => LogEvent,
): LogEvent[] {
  const events: LogEvent[] = [];
  for (let i = 0; from + i * step < to; i++) events.push(make(from + i * step, i));
  return events;
}

/** A deterministic pseudo-random number from 0 to 1. */
export function noise(i: number): number {
  return ((i * 7919) % 101) / 101;
}
