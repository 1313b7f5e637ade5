import type { BuiltEvidence } from '../evidence/build-evidence.ts';
import { findNeighbors } from '../evidence/colocated.ts';
import type { ClusterEvidence } from '../evidence/evidence.ts';
import { counted } from '../logs/plural.ts';
import { quoteLine } from '../safety/quote-line.ts';
import { groupBy } from '../statistics/collections.ts';
import { givenNames, hasOwnLog, listNames } from '../topology/node.ts';
import { iso } from './iso.ts';
import type { Finding } from './types.ts';

const MAX_MISSING_LOGS = 4;
/** A log that opens so long after a fault began does not tell of that moment. */
const TOO_LATE_MS = 3_000;

/** Members that are started together have their first words within so long. */
const TOGETHER_MS = 30_000;

/**
 * Says which nodes root causes are put on although their own logs are not among the files, or begin only afterwards; where
 * there is no root cause, which logs leave out most of the time that those of their fellows cover.
 */
export function missingLogs(
  findings: readonly Finding[],
  { directory, input: { activity } }: BuiltEvidence,
): string[] {
  if (!findings.some(({ role }) => role === 'root-cause')) return lateLogs(activity);
  const warnings = new Map<string, string>();
  for (const { id, role, culprits, nodes, start } of findings) {
    if (role !== 'root-cause') continue;
    // The logs of a machine are missing for all its servers, and told of once.
    const blamed = culprits.flatMap(
      (name) =>
        directory.nodes.find(
          (node) => node.name === name || (nodes.includes(node.name) && givenNames([node]).includes(name)),
        ) ?? [],
    );
    for (const node of blamed.filter(({ name }) => !warnings.has(name))) {
      const { firstMs, isTailed } = activity.get(node) ?? {};
      // A log that was cut has a warning of its own.
      if (isTailed) continue;
      // Its platform tells whether it ran; one that never did has no log.
      if (!hasOwnLog(node) && node.streams.length > 0) continue;
      if (!hasOwnLog(node))
        warnings.set(
          node.name,
          `${node.name}: ${id} blames it based only on other nodes' reports; its own log is missing. Add it: ${ONLY_IT}`,
        );
      else if (firstMs !== undefined && start !== undefined && firstMs > Date.parse(start) + TOO_LATE_MS)
        warnings.set(
          node.name,
          `${node.name}: its log begins at ${iso(firstMs)}, after ${id} began. Add the older log (rotated, or from the previous container) if there is one: ${ONLY_IT}`,
        );
    }
  }
  return [...warnings.values()].slice(0, MAX_MISSING_LOGS);
}

/** Says which logs seem to be cut to their last lines, and from when on all are at hand. */
export function tellTailed({ tailed, input: { activity } }: BuiltEvidence): string[] {
  const cut = [...activity].filter(([, { isTailed }]) => isTailed);
  if (tailed === undefined || cut.length === 0) return [];
  const fromMs = Math.max(...cut.map(([, { keptFromMs }]) => keptFromMs));
  return [
    `${listNames(cut.map(([node]) => node))}: exactly ${counted(tailed.lines, 'line')}, which suggests tail or an export limit. Lines before ${iso(fromMs)} are missing: fetch all logs by time (--since), from a few minutes before the incident.`,
  ];
}

function lateLogs(activity: ClusterEvidence['activity']): string[] {
  const late = [...groupBy([...activity], ([{ cluster: family }]) => family).values()].flatMap((fellows) => {
    const startMs = Math.min(...fellows.map(([, { firstMs }]) => firstMs));
    const endMs = Math.max(...fellows.map(([, { lastMs }]) => lastMs));
    return fellows.filter(([, { firstMs }]) => firstMs - startMs > Math.max(TOGETHER_MS, endMs - firstMs));
  });
  if (late.length === 0) return [];
  const names = listNames(late.map(([node]) => node));
  return [
    `${names}: no record before ${iso(Math.min(...late.map(([, { firstMs }]) => firstMs)))}, long after other logs of the same software begin. Add any older logs (rotated, or from the previous container): a crash would be logged there.`,
  ];
}

const ONLY_IT = 'only it shows whether the process kept running, paused, was stopped or crashed.';

const MOST_NAMED = 6;
const MOST_CHARS = 40;

/** A warning that names the programs which had trouble and were taken for neighbours of the service: that is a guess. */
export function neighboursTold({ streamsOf, input }: BuiltEvidence): string[] {
  const counts = new Map<string, number>();
  for (const logs of streamsOf.values()) {
    const neighbours = findNeighbors(logs);
    for (const seen of logs.flatMap(({ excerpts }) => excerpts.all())) {
      const isTrouble = input.catalogue.signals.get(seen.signal)?.tone === 'bad';
      const name = isTrouble ? neighbours.writerOf(seen)?.split('/').at(-1) : undefined;
      if (name !== undefined) counts.set(name, (counts.get(name) ?? 0) + seen.weight);
    }
  }
  if (counts.size === 0) return [];
  const names = [...counts].sort((a, b) => b[1] - a[1]).map(([name]) => quoteLine(name, MOST_CHARS));
  const more = names.length > MOST_NAMED ? ` and ${names.length - MOST_NAMED} more` : '';
  return [
    `Other programs on these hosts logged problems that were not diagnosed: ${names.slice(0, MOST_NAMED).join(', ')}${more}. To diagnose one of them, pass only its lines.`,
  ];
}
