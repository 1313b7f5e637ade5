/** Words what happened to the nodes. */

import { groupBy, maxBy } from '../../../common/collections.ts';
import { duration } from '../../../common/format-numbers.ts';
import { lengthOf } from '../../../common/interval.ts';
import { counted } from '../../../common/plural.ts';
import { listAndCount } from '../../../common/shorten.ts';
import { compactText } from '../../../table/record-body.ts';
import type { Clock } from '../../run/clock.ts';
import type { Run } from '../../run/run.ts';
import type { Statement } from '../../run/statement.ts';
import type { Downtime } from './downtimes.ts';
import { failsToStart, type Lifetime } from './lifetimes.ts';
import { NAMES_SHOWN, whoLost } from './link-statements.ts';
import type { Phases } from './phases.ts';
import { rarityOf } from './silences.ts';

const HARM = { loop: 0.9, lost: 0.85, exit: 0.7, restart: 0.5, silence: 0.4 };
/** A silence that no peer noticed is a failure if it is this long, and this many times the usual wait. */
const HANG = { ms: 30_000, rarity: 20 };
const QUOTE_CHARS = 90;

/** Nodes that fall silent in the same seconds share a row. They wait for the same thing. */
export function describeDowntimes(run: Run, downtimes: readonly Downtime[]): [Downtime, Statement][] {
  const clock = run.clock;
  const groups = groupBy(downtimes, (downtime) =>
    downtime.type === 'silence' && !downtime.loss ? clock.span(downtime.period) : downtime,
  );
  return [...groups.values()].flatMap((same) => {
    const shown = maxBy(same, (downtime) => (downtime.type === 'silence' ? downtime.silence.usualMs : 0));
    if (shown === undefined) return [];
    const nodes = same.flatMap(({ node }) => node.name ?? []);
    const statement = describeDowntime(run, shown, nodes);
    return same.map((downtime): [Downtime, Statement] => [downtime, statement]);
  });
}

function describeDowntime(run: Run, downtime: Downtime, nodes: string[]): Statement {
  const { row, period, loss } = downtime;
  const text = `${listAndCount(nodes, NAMES_SHOWN) || 'The process'} ${describe(run, downtime)}`;
  const lost = loss ? `; ${whoLost(run, loss, loss.peer === nodes[0] ? 'it' : loss.peer)}` : '';
  const harm = harmOf(run, downtime);
  return {
    topic: 'nodes',
    text,
    place: run.placeOf(row),
    period,
    nodes,
    failure: harm === undefined ? undefined : { sentence: text + lost, harm },
  };
}

/** An orderly stop is a failure only if somebody missed the node. */
function harmOf(run: Run, downtime: Downtime): number | undefined {
  const { type, loss, period } = downtime;
  if (type === 'exits') return HARM.loop;
  if (type === 'loop')
    return loss || downtime.lifetimes.some(({ end }) => end?.how === 'exit') ? HARM.loop : HARM.restart;
  if (loss !== undefined) return HARM.lost;
  if (type === 'end')
    return downtime.lifetime.end
      ? { exit: HARM.exit, stop: undefined }[downtime.lifetime.end.how]
      : HARM.restart;
  const { map } = run.loaded.inputs;
  const service = map.serviceOf(downtime.node.name ?? '');
  const hasReplicas = run.nodes.some(
    (node) => node !== downtime.node && map.serviceOf(node.name ?? '') === service,
  );
  const isHang = lengthOf(period) >= HANG.ms && rarityOf(downtime.silence) >= HANG.rarity;
  return hasReplicas && isHang ? HARM.silence : undefined;
}

function describe(run: Run, downtime: Downtime): string {
  const clock = run.clock;
  const { period, row } = downtime;
  const quote = (): string => `"${compactText(run.access.reader.event(row), QUOTE_CHARS)}"`;
  switch (downtime.type) {
    case 'end':
      return describeEnd(clock, downtime.lifetime, quote);
    case 'exits':
      return `logged an exit ${downtime.count} times ${clock.during(period)}: ${quote()}`;
    case 'loop': {
      const { lifetimes } = downtime;
      const starts = { startMs: lifetimes[0]?.next?.period.startMs ?? period.startMs, endMs: period.endMs };
      const ends = lifetimes.some(({ end }) => end) ? `last after ${quote()}` : 'without logging a shutdown';
      return `restarted ${lifetimes.length} times ${clock.during(starts)}, ${ends}`;
    }
    case 'silence': {
      const { isFinal, usualMs } = downtime.silence;
      const when = isFinal
        ? `after ${clock.at(period.startMs)}, for the last`
        : `${clock.during(period)}, for`;
      const usual = run.omitted.records > 0 ? '' : ` (gaps just before: up to ${duration(usualMs)})`;
      return `logged nothing ${when} ${duration(lengthOf(period))}${usual}, while others went on`;
    }
  }
}

function describeEnd(clock: Clock, lifetime: Lifetime, quote: () => string): string {
  const { end, next, period } = lifetime;
  const again = next && clock.at(next.period.startMs);
  if (end === undefined)
    return `restarted at ${again} without logging a shutdown (last record before: ${clock.at(period.endMs)})`;
  if (end.how === 'exit' && next === undefined && !failsToStart(lifetime))
    return `stopped logging at ${clock.at(period.endMs)} after ${quote()}`;
  const verb = end.how === 'stop' ? 'shut down' : failsToStart(lifetime) ? 'failed to start' : 'exited';
  const sequel = again ? `started again at ${again}` : 'logged no new start';
  return `${verb} at ${clock.at(end.timeMs)} with ${quote()} and ${sequel}`;
}

/** It tells a cut link or a pause from a crash. It names only the nodes whose banner is known. */
export function describeStability(lifetimes: readonly Lifetime[]): Statement[] {
  const seen = lifetimes.filter(({ start }) => start).flatMap(({ node }) => node.name ?? []);
  if (seen.length < 2 || lifetimes.some(({ next, end }) => next || end)) return [];
  const text = `${listAndCount(seen, NAMES_SHOWN)} started once each and logged no shutdown`;
  return [{ topic: 'nodes', text, place: undefined, period: undefined, nodes: seen }];
}

/** One row for all planned restarts, since they explain complaints that the page calls harmless. */
export function describePlanned(run: Run, { restarts }: Phases): Statement[] {
  const clock = run.clock;
  const sorted = restarts.toSorted((a, b) => (a.next?.period.startMs ?? 0) - (b.next?.period.startMs ?? 0));
  const [first, last] = [sorted[0], sorted.at(-1)];
  if (first?.next === undefined || last?.next === undefined) return [];
  const list = listAndCount(sorted, NAMES_SHOWN, ({ node, end, next }) => {
    const endMs = next?.period.startMs ?? 0;
    return `${node.name ?? ''} ${clock.span({ startMs: end?.timeMs ?? endMs, endMs })}`.trim();
  });
  const how = sorted.every(({ end }) => end) ? 'after an orderly stop' : 'in turn';
  return [
    {
      topic: 'nodes',
      text: `${counted(sorted.length, 'restart')} ${how}: ${list}`,
      place: run.placeOf(first.end?.row ?? first.next.start?.row ?? 0),
      period: { startMs: first.end?.timeMs ?? first.next.period.startMs, endMs: last.next.period.startMs },
      nodes: sorted.flatMap(({ node }) => node.name ?? []),
    },
  ];
}
