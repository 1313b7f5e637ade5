import type { PatternId } from '../../../catalog/patterns/names.ts';
import type { OmissionList } from '../../../common/omission.ts';
import { quoteEvidence, quoteLine } from '../../../common/safety/quote-line.ts';
import { truncateText } from '../../../common/shorten.ts';
import { placeOf } from '../../evidence/evidence.ts';
import { limitEvents } from '../../explain/event-list.ts';
import { renderVerdict } from '../../explain/verdict.ts';
import type {
  Analysis,
  AnalysisAnswer,
  BaselineComparison,
  Evidence,
  Finding,
  NodeSummary,
  ShownFinding,
  TemplateRow,
  TimelineEntry,
} from '../../types.ts';
import type { SizeCaps } from './size-caps.ts';

/** Applies the caps to an analysis and sanitizes quoted text. Reports what is left out to `omitted`. */
export function applyCaps(analysis: Analysis, caps: SizeCaps, omitted: OmissionList): AnalysisAnswer {
  const findings = keepFindings(analysis.findings, caps, omitted);
  const kept = new Set(findings.map((finding) => finding.id));
  const { summary, templates } = analysis;
  const nodes = keepNodes(summary.nodes, analysis.findings, caps.nodes);
  omitted.count('nodes', summary.nodes.length - nodes.length);
  const answer: AnalysisAnswer = {
    verdict: verdict(analysis, Math.max(200, caps.prose)),
    analysis_id: analysis.analysis_id,
    root: analysis.root,
    findings: removeRepeats(findings, caps).map((finding) => capFinding(finding, kept, caps, omitted)),
    ...(analysis.next_steps && { next_steps: analysis.next_steps.slice(0, caps.nextSteps) }),
    templates: { total: templates.total },
    summary: {
      ...summary,
      formats: omitted.head('formats', summary.formats, caps.formats),
      nodes: nodes.map((node) => ({
        ...node,
        files: omitted.head('files of nodes', node.files, caps.nodeFiles),
      })),
    },
  };
  const timeline = limitEvents(relevantEvents(analysis, kept), caps.timeline);
  omitted.count('timeline entries', (analysis.timeline?.length ?? 0) - timeline.length);
  if (timeline.length > 0) {
    answer.timeline = timeline.map(({ finding, ...entry }) => ({
      ...entry,
      event: quoteLine(entry.event, caps.quote),
      ...(finding !== undefined && kept.has(finding) && { finding }),
    }));
  }
  if (analysis.peers) answer.peers = omitted.head('peers', analysis.peers, caps.peers).sort(byTime);
  if (analysis.ruled_out)
    answer.ruled_out = omitted
      .head('explanations ruled out', analysis.ruled_out, caps.ruledOut)
      .map((row) => ({
        ...row,
        ...(row.culprits && { culprits: capCulprits(row.culprits, caps, omitted) }),
      }));
  for (const list of ['rare', 'surging', 'new_since_baseline'] as const) {
    const rows = templates[list];
    if (rows)
      answer.templates[list] = omitted
        .head('templates', rows, caps.templates)
        .map((row) => capTemplate(row, caps));
  }
  if (analysis.baseline) answer.baseline = capBaseline(analysis.baseline, caps, omitted);
  if (analysis.warnings) {
    answer.warnings = omitted
      .head('warnings', analysis.warnings, caps.warnings)
      .map((text) => quoteLine(text, 300));
  }
  return dropEmpty(answer);
}

/** The event list without the consequences that were left out. Root causes stay in it. */
function relevantEvents({ timeline = [], findings }: Analysis, kept: ReadonlySet<string>): TimelineEntry[] {
  const dropped = new Set(
    findings.flatMap(({ id, role }) => (role === 'consequence' && !kept.has(id) ? id : [])),
  );
  return timeline.filter(({ finding }) => finding === undefined || !dropped.has(finding));
}

function verdict(analysis: Analysis, maxChars: number): string {
  return truncateText(quoteLine(renderVerdict(analysis, maxChars), 800), maxChars);
}

function keepFindings(findings: readonly Finding[], caps: SizeCaps, omitted: OmissionList): Finding[] {
  const minor = (finding: Finding) => finding.severity === 'low' || finding.severity === 'info';
  const credible = findings.filter(
    ({ confidence }) => caps.everything || confidence >= MIN_CONCISE_CONFIDENCE,
  );
  const shown = caps.minorFindings ? credible : credible.filter((finding, i) => i === 0 || !minor(finding));
  omitted.count('findings', findings.length - Math.min(shown.length, caps.findings));
  return shown.slice(0, caps.findings);
}

/** A concise answer leaves out findings under this confidence. */
const MIN_CONCISE_CONFIDENCE = 0.2;

/** In a concise answer a line is quoted by one finding, and only the first root cause carries the catalog's advice. */
function removeRepeats(findings: readonly Finding[], caps: SizeCaps): readonly Finding[] {
  if (caps.everything) return findings;
  const first = findings.find(({ role }) => role === 'root-cause') ?? findings[0];
  const quoted = new Set<string>();
  return findings.map((finding) => {
    const unquoted = finding.evidence.filter((line) => !quoted.has(placeOf(line)));
    // A finding without any line could not be checked.
    const evidence = unquoted.length > 0 ? unquoted : finding.evidence.slice(0, 1);
    for (const line of evidence.slice(0, evidenceLimit(finding, caps))) quoted.add(placeOf(line));
    const { recommendations, verify, ...bare } = finding;
    return { ...(finding === first ? finding : bare), evidence };
  });
}

function capFinding(
  finding: Finding,
  kept: ReadonlySet<string>,
  caps: SizeCaps,
  omitted: OmissionList,
): ShownFinding {
  const limit = evidenceLimit(finding, caps);
  // Keep the best lines, which come first. Show them in time order unless the clocks are wrong.
  const evidence = finding.evidence
    .slice(0, limit)
    .sort(finding.pattern === ('clock-skew' satisfies PatternId) ? byPlace : byTime);
  omitted.count(
    'evidence lines',
    Math.max(finding.evidence.length, finding.evidence_count) - evidence.length,
  );
  // The optional lists keep their place among the keys, and are replaced below.
  const required: Omit<Finding, 'occurrences' | 'caused_by' | 'recommendations' | 'verify' | 'next_steps'> =
    finding;
  const capped: ShownFinding = {
    ...required,
    title: quoteLine(finding.title, 200),
    summary: quoteLine(finding.summary, caps.prose),
    culprits: capCulprits(finding.culprits, caps, omitted),
    nodes: omitted.head('names of affected nodes', finding.nodes, Math.max(6, caps.nodes)),
    evidence: evidence.map(({ words, ...line }) => ({
      ...line,
      text: quoteEvidence(line.text, caps.quote, words),
    })),
  };
  if (finding.occurrences) {
    // The last occurrence shows whether the fault is ongoing.
    const earlier = omitted.head('occurrences', finding.occurrences.slice(0, -1), caps.evidence * 2);
    capped.occurrences = [...earlier, ...finding.occurrences.slice(-1)];
  }
  if (finding.caused_by) capped.caused_by = finding.caused_by.filter((id) => kept.has(id));
  if (finding.recommendations) {
    capped.recommendations = omitted.head('recommendations', finding.recommendations, caps.recommendations);
  }
  if (finding.verify)
    capped.verify = omitted.head('checks of the fix', finding.verify, Math.min(2, caps.recommendations));
  if (finding.next_steps) capped.next_steps = omitted.head('next steps', finding.next_steps, caps.nextSteps);
  return capped;
}

function capCulprits(culprits: readonly string[], caps: SizeCaps, omitted: OmissionList): string[] {
  return omitted.head('names of culprits', culprits, Math.max(4, caps.nodes));
}

function evidenceLimit({ role, severity }: Finding, caps: SizeCaps): number {
  if (role === 'root-cause') return caps.evidence;
  const isLow = severity === 'low' || severity === 'info';
  return isLow ? Math.min(caps.lowEvidence, caps.minorEvidence) : caps.minorEvidence;
}

function byTime(a: { time?: string }, b: { time?: string }): number {
  return compareText(a.time ?? '', b.time ?? '');
}

function byPlace(a: Evidence, b: Evidence): number {
  return compareText(a.file, b.file) || a.line - b.line;
}

function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function capTemplate(row: TemplateRow, { quote }: SizeCaps): TemplateRow {
  const { text, error, ...place } = row.first;
  const first = {
    ...place,
    ...(text !== undefined && { text: quoteEvidence(text, quote) }),
    ...(error !== undefined && { error: quoteEvidence(error, quote) }),
  };
  // If the line is quoted, the start of its template is enough.
  const template = quoteLine(row.template, text === undefined ? quote : Math.floor(quote / 2));
  return { ...row, template, first, nodes: row.nodes.slice(0, 6) };
}

/**
 * Prefers culprits, then nodes whose log ends unusually, nodes in findings, and nodes with the most errors. The
 * original order is kept.
 */
function keepNodes(
  nodes: readonly NodeSummary[],
  findings: readonly Finding[],
  limit: number,
): NodeSummary[] {
  if (nodes.length <= limit) return [...nodes];
  const culprits = new Set(findings[0]?.culprits);
  const named = new Set(findings.flatMap((finding) => [...finding.culprits, ...finding.nodes]));
  const weight = ({ node, last_line, errors, warnings }: NodeSummary): number =>
    (Number(culprits.has(node)) * 4 + Number(last_line !== undefined) * 2 + Number(named.has(node))) * 1e9 +
    errors * 10 +
    warnings;
  const chosen = new Set([...nodes].sort((a, b) => weight(b) - weight(a)).slice(0, limit));
  return nodes.filter((node) => chosen.has(node));
}

/** Removes empty lists. */
function dropEmpty(answer: AnalysisAnswer): AnalysisAnswer {
  for (const key of ['ruled_out', 'warnings', 'next_steps', 'peers'] as const)
    if (answer[key]?.length === 0) delete answer[key];
  for (const key of ['rare', 'surging', 'new_since_baseline'] as const) {
    if (answer.templates[key]?.length === 0) delete answer.templates[key];
  }
  for (const finding of answer.findings) {
    for (const key of ['recommendations', 'verify', 'next_steps'] as const) {
      if (finding[key]?.length === 0) delete finding[key];
    }
  }
  return answer;
}

const LISTS = ['gone', 'surging', 'fading', 'latencies'] as const;
const MAX_NODES = 6;

/** Limits each list of a baseline comparison and sanitizes its templates. */
function capBaseline(
  { root, summary, scale, ...lists }: BaselineComparison,
  caps: SizeCaps,
  omitted: OmissionList,
): BaselineComparison {
  const capped: BaselineComparison = { root, summary, scale };
  const quoted = <Row extends { template: string; nodes: string[] }>(rows: readonly Row[]): Row[] =>
    omitted.head('changes since the baseline', rows, caps.templates).map((row) => ({
      ...row,
      template: quoteLine(row.template, caps.quote),
      nodes: row.nodes.slice(0, MAX_NODES),
    }));
  if (lists.gone) capped.gone = quoted(lists.gone);
  if (lists.surging) capped.surging = quoted(lists.surging);
  if (lists.fading) capped.fading = quoted(lists.fading);
  if (lists.latencies) capped.latencies = quoted(lists.latencies);
  for (const name of LISTS) if (capped[name]?.length === 0) delete capped[name];
  return capped;
}
