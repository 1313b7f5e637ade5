import { loadCatalog } from '../../src/catalog/patterns/load-catalog.ts';
import { SignalMatcher } from '../../src/catalog/signals/signal-matcher.ts';
import { DETECTORS } from '../../src/diagnosis/detectors/registry.ts';
import { type BuiltEvidence, buildEvidence } from '../../src/diagnosis/evidence/build-evidence.ts';
import type { ClusterEvidence } from '../../src/diagnosis/evidence/evidence.ts';
import { buildFindings } from '../../src/diagnosis/explain/findings.ts';
import { conclude } from '../../src/diagnosis/ranking/conclusions.ts';
import { detect, rank } from '../../src/diagnosis/ranking/rank.ts';
import type { Scored } from '../../src/diagnosis/ranking/score.ts';
import { LogScan } from '../../src/diagnosis/scan/log-scan.ts';
import {
  prepareVocabulary,
  type ScanVocabulary,
  ShapeCatalog,
} from '../../src/diagnosis/scan/shape-catalog.ts';
import { buildTimeline, type ClusterTimeline } from '../../src/diagnosis/timeline/timeline.ts';
import type { Node } from '../../src/diagnosis/topology/node.ts';
import type { Finding } from '../../src/diagnosis/types.ts';
import type { LogEvent } from '../../src/logs/event.ts';
import { eventsOfText } from '../../src/logs/read-events.ts';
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
  const timelines = buildEvidence(scan, loadCatalog(), files).systems.map(frozenTimeline);
  const candidates = timelines.flatMap((timeline) => detect(timeline, DETECTORS));
  const { findings } = rank(timelines, candidates);
  return {
    candidates,
    findings: buildFindings(conclude(findings).shown, { paths: [], analysisId: 'an-test' }),
  };
}

/** Any attempt to change the evidence or the timeline throws. */
function frozenTimeline(evidence: ClusterEvidence): ClusterTimeline {
  return deepFreeze(buildTimeline(deepFreeze(evidence)));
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
  return scan;
}

export function buildLogs(logs: Logs): BuiltEvidence {
  return buildEvidence(scanLogs(logs), loadCatalog());
}

export function evidenceOf(logs: Logs): ClusterEvidence {
  return buildLogs(logs).input;
}

export function timelineOf(logs: Logs): ClusterTimeline {
  return frozenTimeline(evidenceOf(logs));
}

export function nodeNamed({ knownNodes }: Pick<ClusterEvidence, 'knownNodes'>, name: string): Node {
  const node = knownNodes.find((each) => each.name === name);
  if (!node) throw new Error(`no node ${name} among ${knownNodes.map((each) => each.name)}`);
  return node;
}
