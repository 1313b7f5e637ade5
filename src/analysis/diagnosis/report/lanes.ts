/**
 * Computes the lanes of a report's timeline chart. A lane shows one node: its state over time, and how much
 * it logged. A view is a period that the chart can show. A lifetime is the records of one process, and a
 * tenure is the time in which a node led.
 */

import { overlap, type Period } from '#common/interval';
import { rowsWithin } from '#common/time-order';
import { isProblem, type Level } from '#formats/logs/event';
import type { Lane, Rates } from '#reports/charts';
import { withoutFolded } from '#telemetry/table/replica-traffic';
import type { Diagnosis } from '../answer/diagnosis.ts';
import type { Downtime } from '../facts/cluster/downtimes.ts';
import type { Lifetime } from '../facts/cluster/lifetimes.ts';
import { countIn } from '../run/omitted.ts';
import { chosenRepeat } from '../run/recordings.ts';
import type { NodeLog, Run } from '../run/run.ts';

type State = Lane['states'][number];

/** The name of the lane of records whose writer is unknown. */
export const UNNAMED = 'log';
const RATE_BINS = 120;
const MIN_BIN_MS = 500;
const MAX_STATES = 200;

/** @param whole the period that holds all `views` */
export function lanesOf({ run, cluster }: Diagnosis, views: readonly Period[], whole: Period): Lane[] {
  const lifetimes = Map.groupBy(cluster.lifetimes, ({ node }) => node);
  const downtimes = Map.groupBy(cluster.downtimes, ({ node }) => node);
  const leading = cluster.leaderships.flatMap(({ tenures }) =>
    tenures.flatMap(({ leader, startMs, endMs }, i) =>
      startMs === undefined ? [] : { leader, startMs, endMs: endMs ?? tenures[i + 1]?.startMs ?? Infinity },
    ),
  );
  return run.nodes.flatMap((node): Lane | [] => {
    if (node.period === undefined) return [];
    const nodeLifetimes = lifetimes.get(node) ?? [];
    const states: State[] = [
      ...(nodeLifetimes.length > 0
        ? nodeLifetimes.flatMap((lifetime) => lifetimeStates(lifetime, whole))
        : [{ state: 'running' as const, ...node.period }]),
      ...(downtimes.get(node) ?? []).flatMap(silenceState),
      // A tenure ends with the process at the latest.
      ...leading
        .filter(({ leader }) => leader === node.name)
        .map(({ startMs, endMs }): State => {
          const lastMs =
            replicaEnd(run, node, startMs) ??
            nodeLifetimes.findLast(({ period }) => period.startMs <= startMs)?.period.endMs ??
            startMs;
          return { state: 'leader', startMs, endMs: Math.max(startMs, Math.min(endMs, lastMs)) };
        }),
    ];
    return {
      node: node.name ?? UNNAMED,
      states: states.flatMap((state) => clip(state, whole) ?? []).slice(0, MAX_STATES),
      rates: views.map((view) => ratesOf(run, node, view)),
    };
  });
}

/** When the replica that ran at a time was killed or ended. The recorder saw that, however little it logged. */
function replicaEnd(run: Run, { name = '' }: NodeLog, timeMs: number): number | undefined {
  const recording = chosenRepeat(run) ?? run.loaded.inputs.recordings[0];
  const replica = recording?.services?.find((service) => service.group && service.name === name);
  const kills = (recording?.faults ?? []).flatMap(({ action, hit, fired_at = '' }) =>
    action === 'kill' && hit?.includes(name) ? Date.parse(fired_at) : [],
  );
  return replica?.endMs && Math.min(replica.endMs, ...kills.filter((killMs) => killMs >= timeMs));
}

/** The part of a period that lies in another. Undefined if there is none. */
export function clip<Item extends Period>(item: Item, within: Period): Item | undefined {
  if (!overlap(item, within)) return undefined;
  return {
    ...item,
    startMs: Math.max(item.startMs, within.startMs),
    endMs: Math.min(item.endMs, within.endMs),
  };
}

/** A log that simply ends says nothing about its node afterward. */
function lifetimeStates({ period, end, next }: Lifetime, whole: Period): State[] {
  const running: State = { state: 'running', ...period };
  if (end === undefined && next === undefined) return [running];
  const state = end?.how === 'stop' ? 'stopped' : 'down';
  return [running, { state, startMs: period.endMs, endMs: next?.period.startMs ?? whole.endMs }];
}

function silenceState({ type, period }: Downtime): State[] {
  return type === 'silence' ? [{ state: 'silent', ...period }] : [];
}

function ratesOf({ table, omitted, loaded }: Run, node: NodeLog, view: Period): Rates {
  const length = Math.min(RATE_BINS, Math.ceil((view.endMs - view.startMs) / MIN_BIN_MS));
  const binMs = (view.endMs - view.startMs) / length;
  const rates = { lines: new Array<number>(length).fill(0), problems: new Array<number>(length).fill(0) };
  const binOf = (timeMs: number): number => Math.min(length - 1, Math.floor((timeMs - view.startMs) / binMs));
  const add = (bin: number, level: Level | undefined, count: number): void => {
    rates.lines[bin] = (rates.lines[bin] ?? 0) + count;
    if (isProblem(level)) rates.problems[bin] = (rates.problems[bin] ?? 0) + count;
  };
  for (const row of withoutFolded(loaded, rowsWithin(table, node.rows, view)))
    add(binOf(table.timeOf(row)), table.formOf(row).level, 1);
  for (const batch of omitted.of(node)) {
    for (let bin = Math.max(0, binOf(batch.startMs)); bin <= binOf(batch.endMs); bin++) {
      const startMs = view.startMs + bin * binMs;
      add(bin, batch.log?.kind.level, countIn(batch, { startMs, endMs: startMs + binMs }));
    }
  }
  return { lines: rates.lines.map(Math.round), problems: rates.problems.map(Math.round) };
}
