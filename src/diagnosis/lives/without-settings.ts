import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { isNotice } from '../stated-fault.ts';
import type { Life } from './lives.ts';

/** What counts even while a process starts, and has the same words as the limits that it lists then. */
const SHORTAGES = [
  'no-space',
  'out-of-memory',
  'oom-killed',
  'memory-pressure',
  'connections-exhausted',
  'pool-exhausted',
  'deadlock',
];
const STARTING_MS = 5_000;

/**
 * Without what sounds like a shortage and is a setting or a piece of advice: a kind of record that comes only once in a start,
 * of a process that then runs on, and that is mere news or is said at the first start of several nodes.
 */
export function withoutSettings(input: Case, lives: ReadonlyMap<Node, readonly Life[]>): Case {
  const kinds = groupBy(
    observationsOf(input, SHORTAGES),
    ({ signal, templateId }) => `${signal} ${templateId}`,
  );
  const settings = new Set([...kinds.values()].filter((said) => isSetting(said, lives)).flat());
  return settings.size === 0
    ? input
    : { ...input, observations: input.observations.filter((seen) => !settings.has(seen)) };
}

function isSetting(said: readonly Observation[], lives: ReadonlyMap<Node, readonly Life[]>): boolean {
  const starts = said.flatMap(
    ({ observer, timeMs }) =>
      lives
        .get(observer)
        ?.findLast(
          ({ startBy, startMs, readyMs = 0 }) =>
            startBy && timeMs >= startMs && timeMs <= Math.max(readyMs, startMs + STARTING_MS),
        ) ?? [],
  );
  if (new Set(starts).size < said.length) return false;
  const wentOn = starts.filter(({ ending }) => ending !== 'panic' && ending !== 'failed-start');
  if (said.every(isNotice)) return wentOn.length > 0;
  const isGrave = said.some(({ level }) => level === 'error' || level === 'fatal');
  // Nodes that share a volume all find it full.
  return (
    !isGrave &&
    said[0]?.signal !== 'no-space' &&
    wentOn.filter((life) => life === lives.get(life.node)?.[0]).length > 1
  );
}
