/** Changes of a whole node: it stopped logging, exited or restarted. */

import { groupBy } from '../../common/collections.ts';
import type { Interval } from '../../common/interval.ts';
import { once } from '../../common/once.ts';
import { instanceOf } from '../../requests/context.ts';
import type { RequestSurvey } from '../../requests/survey.ts';
import type { Node } from '../../system/node.ts';
import type { Lifecycle } from '../lifecycle/lifecycle.ts';
import type { Excerpt } from '../read/excerpt.ts';
import { SUSTAINED_MS, TIMEOUT_MS } from '../read/time-scales.ts';
import type { Change, NodeEvent } from './change.ts';
import { parseSample } from './record-text.ts';

const MIN_TASKS = 4;

/** The gaps, exits and restarts of all nodes, each with the last line before it. A dead node logs no error. */
export function nodeEvents({ downtime, incarnations, nodes }: Lifecycle): Change[] {
  const gaps = downtime.flatMap((down) =>
    down.kind === 'silence' &&
    ((down.endMs ?? Infinity) - down.startMs >= SUSTAINED_MS || down.onResume.length > 0)
      ? eventOf(down.after ? 'paused' : 'silent', down.node, down.before ?? down.after, down)
      : [],
  );
  const exits = [...incarnations.values()]
    .flat()
    .flatMap(({ node, ending, endLine, lastLine, endMs, next }) => {
      if (ending === 'running') return [];
      const abrupt = next ? 'restarted' : 'silent';
      const event = ending === 'graceful' ? 'shutdown' : ending === 'abrupt' ? abrupt : 'exited';
      const startMs = Math.min(endMs, endLine?.timeMs ?? endMs);
      return eventOf(event, node, endLine ?? lastLine, { startMs, endMs: next?.startMs });
    });
  const events = [...gaps, ...exits];
  const clusters = groupBy(nodes, ({ cluster }) => cluster);
  const clusterOf = new Map(nodes.map(({ name, cluster }) => [name, cluster]));
  const ends = groupBy(
    events.filter(({ isOngoing, event }) => isOngoing && event !== 'exited'),
    ({ nodes: [name = ''] }) => clusterOf.get(name) ?? '',
  );
  // Where most logs end, each at its own time, the nodes are tasks and their end is normal.
  const usual = new Set(
    [...ends].flatMap(([cluster, own]) => {
      const times = new Set(own.map(({ startMs = 0 }) => Math.floor(startMs / TIMEOUT_MS)));
      return times.size >= MIN_TASKS && 2 * own.length > (clusters.get(cluster)?.length ?? 0) ? own : [];
    }),
  );
  return events.filter((one) => !usual.has(one));
}

/**
 * Returns a filter that drops a silence or pause if the node's spans go on, and a silence if its service rolled out.
 */
export function isUnrefuted(survey: RequestSurvey | undefined): (change: Change) => boolean {
  const byInstance = once(() => groupBy(survey?.requests ?? [], instanceOf));
  return ({ event, nodes: [node], startMs = 0, endMs = Infinity }) => {
    if (event !== 'silent' && event !== 'paused') return true;
    const own = byInstance().get(node) ?? [];
    const isReplaced = survey?.rollouts.some(
      ({ first }) => event === 'silent' && first.operation.service === own[0]?.operation.service,
    );
    return (
      !isReplaced && !own.some(({ timeMs }) => timeMs > startMs + TIMEOUT_MS && timeMs < endMs - TIMEOUT_MS)
    );
  };
}

function eventOf(
  event: NodeEvent,
  { name }: Node,
  line: Excerpt | undefined,
  { startMs, endMs }: Interval,
): Change[] {
  if (line === undefined) return [];
  const period = { startMs, endMs, isOngoing: endMs === undefined };
  const sample = parseSample(line);
  return [
    {
      change: 'stopped',
      event,
      sample,
      ...period,
      nodes: [name],
      count: 1,
      severity: 'plain',
      templateId: undefined,
      detail: '',
    },
  ];
}
