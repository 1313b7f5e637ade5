import type { BuiltEvidence } from '../evidence/build-evidence.ts';
import type { ClusterEvidence } from '../evidence/evidence.ts';
import { counted } from '../logs/plural.ts';
import { groupBy } from '../statistics/collections.ts';
import { givenNames, hasOwnLog, listNames } from '../topology/node.ts';
import type { Finding } from './finding.ts';
import { iso } from './iso.ts';

const MOST_NAMED = 4;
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
  return [...warnings.values()].slice(0, MOST_NAMED);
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
