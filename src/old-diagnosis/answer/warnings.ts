import { groupBy } from '../../common/collections.ts';
import { highestFirst, increment } from '../../common/counting.ts';
import { contains, type Interval } from '../../common/interval.ts';
import { iso } from '../../common/iso.ts';
import { counted } from '../../common/plural.ts';
import { quoteLine } from '../../common/safety/quote-line.ts';
import { listAndCount } from '../../common/shorten.ts';
import { givenNames, hasOwnLog, listNames } from '../../system/node.ts';
import type { Ranked } from '../causes/ranking/ranked.ts';
import type { BuiltEvidence } from '../records/nodes/build-evidence.ts';
import { findNeighbors } from '../records/nodes/colocated.ts';
import type { ClusterEvidence, EmptyLog } from '../records/nodes/evidence.ts';
import type { LogScan } from '../records/pass/log-scan.ts';
import type { SystemWork } from '../work/work.ts';
import { candidateTitle } from './explain/explain.ts';
import type { Evidence, Finding } from './types.ts';

const MAX_MISSING_LOGS = 4;
/** A log that starts more than this after a fault does not cover its start. */
const MAX_START_DELAY_MS = 3_000;

/** Nodes that are started together log their first lines within this time. */
const START_SPREAD_MS = 30_000;

/**
 * Warns of culprits whose own log is missing or starts after the fault. Without a root cause, warns of logs that
 * lack most of the time that their peers' logs cover.
 */
export function missingLogWarnings(
  findings: readonly Finding[],
  { directory, input: { activity } }: BuiltEvidence,
): string[] {
  if (!findings.some(({ role }) => role === 'root-cause')) return lateLogWarnings(activity);
  const names = directory.nodes.flatMap((node) =>
    [node.name, ...givenNames([node])].map((name) => ({ name, node })),
  );
  const byName = groupBy(names, ({ name }) => name);
  const missing = new Set<string>();
  const warnings = new Map<string, string>();
  for (const { role, culprits, nodes, start } of findings) {
    if (role !== 'root-cause') continue;
    // If a machine's logs are missing, it gets one warning for all its servers.
    const affected = new Set(nodes);
    const blamed = culprits.flatMap(
      (name) =>
        byName.get(name)?.find(({ node }) => node.name === name || affected.has(node.name))?.node ?? [],
    );
    for (const node of blamed.filter(({ name }) => !warnings.has(name))) {
      const { firstMs, tailedFromMs } = activity.get(node) ?? {};
      // A truncated log has its own warning.
      if (tailedFromMs !== undefined) continue;

      if (!hasOwnLog(node)) missing.add(node.name);
      else if (
        firstMs !== undefined &&
        start !== undefined &&
        firstMs > Date.parse(start) + MAX_START_DELAY_MS
      )
        warnings.set(
          node.name,
          `${node.name}: its log begins at ${iso(firstMs)}, after the fault began. Add the older log (rotated, or from the previous container) if there is one: ${WHY_OWN_LOG}`,
        );
    }
  }
  const who = `${listAndCount([...missing], MAX_MISSING_LOGS)}: ${missing.size > 1 ? 'each' : 'it'}`;
  const absent = `${who} is blamed only on other nodes' reports; its own log is missing. Add it: ${WHY_OWN_LOG}`;
  return [...(missing.size > 0 ? [absent] : []), ...warnings.values()].slice(0, MAX_MISSING_LOGS);
}

/** Warns of logs that seem truncated to their last lines, and says from when all logs are complete. */
export function truncatedLogWarnings({ tailed, input: { activity } }: BuiltEvidence): string[] {
  const truncated = [...activity].filter(([, { tailedFromMs }]) => tailedFromMs !== undefined);
  if (tailed === undefined || truncated.length === 0) return [];
  const fromMs = Math.max(...truncated.map(([, { tailedFromMs = 0 }]) => tailedFromMs));
  return [
    `${listNames(truncated.map(([node]) => node))}: exactly ${counted(tailed.lines, 'line')}, which suggests tail or an export limit. Lines before ${iso(fromMs)} may be missing: fetch all logs by time (--since), from a few minutes before the incident.`,
  ];
}

function lateLogWarnings(activity: ClusterEvidence['activity']): string[] {
  const late = [...groupBy([...activity], ([{ cluster }]) => cluster).values()].flatMap((peers) => {
    const startMs = Math.min(...peers.map(([, { firstMs }]) => firstMs));
    const endMs = Math.max(...peers.map(([, { lastMs }]) => lastMs));
    return peers.filter(([, { firstMs }]) => firstMs - startMs > Math.max(START_SPREAD_MS, endMs - firstMs));
  });
  if (late.length === 0) return [];
  const names = listNames(late.map(([node]) => node));
  return [
    `${names}: no record before ${iso(Math.min(...late.map(([, { firstMs }]) => firstMs)))}, long after other logs of the same software begin. Add any older logs (rotated, or from the previous container): a crash would be logged there.`,
  ];
}

const WHY_OWN_LOG = 'only it shows whether the process kept running, paused, was stopped or crashed.';

const MAX_EMPTY_LOGS = 4;

/** A warning about empty logs, because their nodes may appear nowhere else in the answer. */
export function emptyLogWarnings(empty: readonly EmptyLog[]): string[] {
  if (empty.length === 0) return [];
  const named = listAndCount(empty, MAX_EMPTY_LOGS, ({ file }) => file);
  return [`${named}: empty. If a process should log there, check whether it ever started or logs elsewhere.`];
}

const MAX_PROGRAMS = 6;
const MAX_NAME_CHARS = 40;

/** Names the co-located programs whose errors were ignored, because that classification is a heuristic. */
export function colocatedProgramWarnings({ streamsOf, input }: BuiltEvidence): string[] {
  const counts = new Map<string, number>();
  for (const logs of streamsOf.values()) {
    const neighbors = findNeighbors(logs);
    for (const excerpt of logs.flatMap(({ excerpts }) => excerpts.all())) {
      const isError = input.catalog.signals.get(excerpt.signal)?.tone === 'bad';
      const name = isError ? neighbors.writerOf(excerpt)?.split('/').at(-1) : undefined;
      if (name !== undefined) increment(counts, name, excerpt.weight);
    }
  }
  if (counts.size === 0) return [];
  const names = highestFirst(counts).map(([name]) => quoteLine(name, MAX_NAME_CHARS));
  return [
    `Other programs on these hosts logged problems that were not diagnosed: ${listAndCount(names, MAX_PROGRAMS)}. To diagnose one of them, pass only its lines.`,
  ];
}

const MAX_OUTSIDE_FAULTS = 2;

/** Warns of evidence lines and faults outside the requested time. */
export function outOfRangeWarnings(
  requested: Interval,
  outside: readonly Ranked[],
  findings: readonly Finding[],
): string[] {
  const isOutside = ({ time = '' }: Evidence): boolean =>
    time !== '' && !contains(requested, Date.parse(time), 1);
  const ids = findings.filter(({ evidence }) => evidence.some(isOutside)).map(({ id }) => id);
  const quoted = `Evidence for ${ids.join(', ')} extends beyond the requested time: the logs around it were read for context. The counts of lines may include them.`;
  const faults = outside
    .slice(0, MAX_OUTSIDE_FAULTS)
    .map(({ lead }) => ({ title: candidateTitle(lead), startMs: lead.candidate.interval.startMs }))
    .map(
      ({ title, startMs }) =>
        `${startMs < requested.startMs ? 'Before' : 'After'} the requested time, from ${iso(startMs)}: ${title}. Widen "since" and "until" to see it.`,
    );
  return ids.length > 0 ? [quoted, ...faults] : faults;
}

/** Warns if some records have no row in the table, or are about more tasks and shared state than are followed. */
export function unfollowedWarnings(
  { table }: LogScan,
  systems: readonly Pick<SystemWork, 'isPartlyFollowed'>[],
  idsUntilMs: number,
): string[] {
  return [
    table.thinned > 0 &&
      `The input exceeds the table of records. All records are counted, but the values of ${counted(table.thinned, 'later record')} were not read, so counts of values and requests are estimates. Pass "since" to read them.`,
    Number.isFinite(idsUntilMs) &&
      `Ids were followed only until ${iso(idsUntilMs)}. Pass "since" for later ones.`,
    systems.some(({ isPartlyFollowed }) => isPartlyFollowed) &&
      'Too many records of tasks, versions or progress are irregular to follow them all. Double claims, lost updates, stale reads, divergence and regressions can be missed or miscounted. Narrow "since" and "until" to check a time.',
  ].filter((text) => text !== false);
}
