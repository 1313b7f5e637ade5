/** Findings as rows of the answer, with their evidence, advice and alternatives. */

import { findPattern } from '../../catalog/patterns/catalog.ts';
import { loadCatalog } from '../../catalog/patterns/load-catalog.ts';
import { formatTime } from '../../common/iso.ts';
import { listAndCount } from '../../common/shorten.ts';
import { quoteRecordText } from '../../table/query/record-row.ts';
import type { FindingRow, RuledOutRow } from '../answer-schema.ts';
import type { Run } from '../run/run.ts';
import { CONFIDENCE, type Finding } from './finding.ts';

const MAX_EVIDENCE = 6;
const MAX_ADVICE = 3;
const MAX_ALTERNATIVES = 2;
const NAMES_SHOWN = 3;

/** @param causeIds the ids of the findings that it follows from */
export function findingRow(run: Run, finding: Finding, id: string, causeIds: string[]): FindingRow {
  const { pattern, period } = finding;
  return {
    id,
    pattern,
    category: finding.category ?? findPattern(loadCatalog(), pattern)?.category ?? 'node',
    severity: finding.severity,
    // What was not read may contradict it.
    confidence: Math.min(finding.confidence, run.loaded.unread.length > 0 ? CONFIDENCE.stated : 1),
    title: finding.title,
    summary: finding.summary,
    role: finding.role ?? (causeIds.length > 0 ? 'consequence' : 'root-cause'),
    caused_by: causeIds,
    culprits: [...finding.culprits],
    nodes: [...finding.nodes],
    start: formatTime(period?.startMs),
    end: finding.isLasting ? null : formatTime(period?.endMs),
    evidence: finding.evidence.slice(0, MAX_EVIDENCE).map((item) => evidenceRow(run, item)),
    evidence_count: finding.evidenceCount,
    recommendations: adviceFor(run, finding),
  };
}

function evidenceRow(run: Run, item: Finding['evidence'][number]): FindingRow['evidence'][number] {
  if (typeof item !== 'number') return { file: item.file, line: item.line, node: '', text: item.text };
  return {
    ...run.placeOf(item),
    time: formatTime(run.table.timeOf(item) || undefined),
    node: run.nodeOf(item).name ?? '',
    text: quoteRecordText(run.access.reader.event(item)),
  };
}

function adviceFor({ clock }: Run, { pattern, advice: own, period, isLasting, culprits }: Finding): string[] {
  const entry = findPattern(loadCatalog(), pattern);
  // The advice of a project is quoted as it is written.
  if (entry === undefined) return [...(own ?? [])];
  const { advice, mitigations } = entry;
  const general = advice && (isLasting || !period ? [advice.lasting, ...mitigations.slice(1)] : advice.over);
  return (own ?? general ?? mitigations)
    .slice(0, MAX_ADVICE)
    .map((step) =>
      step
        .replaceAll('<node>', () => listAndCount(culprits, NAMES_SHOWN) || 'the affected node')
        .replaceAll('<time>', period ? clock.at(period.startMs) : 'that time'),
    );
}

/** The patterns that look like a finding's. They are ruled out only where two sources agree on the finding. */
export function alternativesOf(finding: Finding, all: readonly Finding[]): RuledOutRow[] {
  const { confusable = [] } = findPattern(loadCatalog(), finding.pattern) ?? {};
  const fits = (pattern: string): boolean => pattern === finding.alternative;
  return confusable
    .filter(({ pattern }) => !all.some((other) => other.pattern === pattern))
    .sort((a, b) => Number(fits(b.pattern)) - Number(fits(a.pattern)))
    .slice(0, MAX_ALTERNATIVES)
    .map(({ pattern, tell }) => ({
      pattern,
      culprits: [...finding.culprits],
      status: finding.confidence === CONFIDENCE.agreed && !fits(pattern) ? 'ruled out' : 'open',
      why: fits(pattern) ? 'The facts fit both' : `The evidence fits ${finding.pattern} better`,
      would_tell: tell,
    }));
}
