import { loadCatalog } from '../../src/catalog/patterns/load-catalog.ts';
import { SignalMatcher } from '../../src/catalog/signals/signal-matcher.ts';
import type { LogEvent } from '../../src/logs/event.ts';
import { eventsOfText } from '../../src/logs/read-events.ts';
import { buildFindings } from '../../src/old-diagnosis/answer/explain/findings.ts';
import type { Finding } from '../../src/old-diagnosis/answer/types.ts';
import { DETECTORS } from '../../src/old-diagnosis/causes/detectors/registry.ts';
import { conclude } from '../../src/old-diagnosis/causes/ranking/conclusions.ts';
import { detect, rank } from '../../src/old-diagnosis/causes/ranking/rank.ts';
import type { Scored } from '../../src/old-diagnosis/causes/ranking/score.ts';
import { buildTimeline, type ClusterTimeline } from '../../src/old-diagnosis/causes/timeline/timeline.ts';
import { findChanges } from '../../src/old-diagnosis/changes/find-changes.ts';
import { lifecycleOf } from '../../src/old-diagnosis/lifecycle/lifecycle.ts';
import { type BuiltEvidence, buildEvidence } from '../../src/old-diagnosis/records/nodes/build-evidence.ts';
import type { ClusterEvidence } from '../../src/old-diagnosis/records/nodes/evidence.ts';
import { LogScan } from '../../src/old-diagnosis/records/pass/log-scan.ts';
import {
  prepareVocabulary,
  type ScanVocabulary,
  ShapeCatalog,
} from '../../src/old-diagnosis/records/pass/shape-catalog.ts';
import { workOf } from '../../src/old-diagnosis/work/work.ts';
import { mapNodes } from '../../src/system/instances.ts';
import { SystemMap } from '../../src/system/map.ts';
import type { Node } from '../../src/system/node.ts';
import { deepFreeze } from './deep-freeze.ts';

/** Logs in memory: the text of each file by its name. */
export type Logs = Record<string, string>;

export const REQUEST = { paths: [], max_findings: 10, detail: 'full' as const, maxBytes: 40_000 };

let vocabulary: ScanVocabulary | undefined;

/** The vocabulary of the real catalog, built once per test file. */
export function realVocabulary(): ScanVocabulary {
  vocabulary ??= prepareVocabulary(new SignalMatcher(loadCatalog()));
  return vocabulary;
}

/** The findings of logs in memory, computed by the same steps as in `analyze_logs`. */
export function diagnoseLogs(logs: Logs): Finding[] {
  return diagnosisOf(logs).findings;
}

interface Diagnosis {
  /** Everything that the detectors proposed. */
  candidates: Scored[];
  findings: Finding[];
}

/** The findings of logs in memory, with the candidates that they were selected from. */
export function diagnosisOf(logs: Logs): Diagnosis {
  const files = Object.entries(logs).map(([name, text]) => ({ name, bytes: text.length }));
  return diagnoseScan(scanLogs(logs), files);
}

/** The findings of a finished scan. */
export function findingsOf(scan: LogScan, files: Parameters<typeof buildEvidence>[2] = []): Finding[] {
  return diagnoseScan(scan, files).findings;
}

function diagnoseScan(scan: LogScan, files: Parameters<typeof buildEvidence>[2]): Diagnosis {
  const timelines = timelinesOf(scan, buildEvidence(scan, loadCatalog(), files), ({ systems }) => systems);
  const candidates = timelines.flatMap((timeline) => detect(timeline, DETECTORS));
  const { findings } = rank(timelines, candidates);
  return {
    candidates,
    findings: buildFindings(conclude(findings).shown, { paths: [], analysisId: 'an-test' }),
  };
}

/** Any attempt to change one of the timelines throws. */
function timelinesOf(
  scan: LogScan,
  built: BuiltEvidence,
  systemsOf: (built: BuiltEvidence) => readonly ClusterEvidence[],
): ClusterTimeline[] {
  const lifecycles = systemsOf(built).map(lifecycleOf);
  const work = workOf(built.input);
  const map = new SystemMap();
  mapNodes(built.input.nodes, map);
  const changeList = findChanges({ scan, built, lifecycles, work, map });
  return lifecycles.map((one) => deepFreeze(buildTimeline(one, work, changeList)));
}

/** Scans all files, skipping the records that `keep` rejects. */
export function scanLogs(
  logs: Logs,
  keep: (event: LogEvent) => boolean = () => true,
  shapes = new ShapeCatalog(realVocabulary()),
): LogScan {
  const scan = new LogScan(shapes);
  for (const [file, text] of Object.entries(logs)) {
    for (const event of eventsOfText(text).events) if (keep(event)) scan.add(file, file, event);
  }
  scan.finish();
  return scan;
}

export function buildLogs(logs: Logs): BuiltEvidence {
  return buildEvidence(scanLogs(logs), loadCatalog());
}

export function evidenceOf(logs: Logs): ClusterEvidence {
  return buildLogs(logs).input;
}

/** The timeline of all logs, taken as one system. */
export function timelineOf(logs: Logs): ClusterTimeline {
  const scan = scanLogs(logs);
  const timelines = timelinesOf(scan, buildEvidence(scan, loadCatalog()), ({ input }) => [input]);
  return timelines[0] as ClusterTimeline;
}

export function nodeNamed({ knownNodes }: Pick<ClusterEvidence, 'knownNodes'>, name: string): Node {
  const node = knownNodes.find((each) => each.name === name);
  if (!node) throw new Error(`no node ${name} among ${knownNodes.map((each) => each.name)}`);
  return node;
}
