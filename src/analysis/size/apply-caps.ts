import { quoteEvidence, quoteLine, truncateText } from '../../safety/quote-line.ts';
import { keepTimeline } from '../event-list.ts';
import { verdictOf } from '../render/verdict.ts';
import type {
  Analysis,
  AnalysisAnswer,
  BaselineComparison,
  Evidence,
  Finding,
  NodeSummary,
  TemplateRow,
  TimelineEntry,
} from '../types.ts';
import type { SizeCaps } from './size-caps.ts';

/** What was left out of one part, and how much. */
export interface Cut {
  what: string;
  count: number;
}

/** The parts of an analysis that the caps allow, quoted text cleaned and masked, and what they leave out. */
export function applyCaps(analysis: Analysis, caps: SizeCaps): { answer: AnalysisAnswer; cuts: Cut[] } {
  const cuts = new CutList();
  const findings = keepFindings(analysis.findings, caps, cuts);
  const kept = new Set(findings.map((finding) => finding.id));
  const { summary, templates } = analysis;
  const nodes = keepNodes(summary.nodes, analysis.findings, caps.nodes);
  cuts.add('nodes', summary.nodes.length - nodes.length);
  const answer: AnalysisAnswer = {
    verdict: verdict(analysis, Math.max(200, caps.prose)),
    analysis_id: analysis.analysis_id,
    root: analysis.root,
    findings: withoutRepeats(findings, caps).map((finding) => cutFinding(finding, kept, caps, cuts)),
    ...(analysis.next_steps && { next_steps: analysis.next_steps.slice(0, caps.nextSteps) }),
    templates: { total: templates.total },
    summary: {
      ...summary,
      formats: cuts.head('formats', summary.formats, caps.formats),
      nodes: nodes.map((node) => ({
        ...node,
        files: cuts.head('files of nodes', node.files, caps.nodeFiles),
      })),
    },
  };
  const timeline = keepTimeline(storyOf(analysis, kept), caps.timeline);
  cuts.add('timeline entries', (analysis.timeline?.length ?? 0) - timeline.length);
  if (timeline.length > 0) {
    answer.timeline = timeline.map(({ finding, ...entry }) => ({
      ...entry,
      event: quoteLine(entry.event, caps.quote),
      ...(finding !== undefined && kept.has(finding) && { finding }),
    }));
  }
  if (analysis.peers) answer.peers = cuts.head('peers', analysis.peers, caps.peers).sort(byTime);
  if (analysis.ruled_out)
    answer.ruled_out = cuts.head('explanations ruled out', analysis.ruled_out, caps.ruledOut);
  for (const kind of ['rare', 'surging', 'new_since_baseline'] as const) {
    const rows = templates[kind];
    if (rows)
      answer.templates[kind] = cuts
        .head('templates', rows, caps.templates)
        .map((row) => cutTemplate(row, caps));
  }
  if (analysis.baseline)
    answer.baseline = capBaseline(analysis.baseline, caps, (...rows) => cuts.head(...rows));
  if (analysis.warnings) {
    answer.warnings = cuts
      .head('warnings', analysis.warnings, caps.warnings)
      .map((text) => quoteLine(text, 300));
  }
  return { answer: dropEmpty(answer), cuts: cuts.list() };
}

/** The timeline without the consequences that there is no room for; a cause keeps its place in it. */
function storyOf({ timeline = [], findings }: Analysis, kept: ReadonlySet<string>): TimelineEntry[] {
  const dropped = new Set(
    findings.flatMap(({ id, role }) => (role === 'consequence' && !kept.has(id) ? id : [])),
  );
  return timeline.filter(({ finding }) => finding === undefined || !dropped.has(finding));
}

function verdict(analysis: Analysis, mostChars: number): string {
  return truncateText(quoteLine(verdictOf(analysis, mostChars), 800), mostChars);
}

class CutList {
  readonly #counts = new Map<string, number>();

  add(what: string, count: number): void {
    if (count > 0) this.#counts.set(what, (this.#counts.get(what) ?? 0) + count);
  }

  /** The first `most` items; the rest is counted. */
  head<Item>(what: string, items: readonly Item[], most: number): Item[] {
    this.add(what, items.length - most);
    return items.slice(0, most);
  }

  list(): Cut[] {
    return [...this.#counts].map(([what, count]) => ({ what, count }));
  }
}

function keepFindings(findings: readonly Finding[], caps: SizeCaps, cuts: CutList): Finding[] {
  const minor = (finding: Finding) => finding.severity === 'low' || finding.severity === 'info';
  const told = findings.filter(({ confidence }) => caps.everything || confidence >= DOUBTFUL);
  const shown = caps.minorFindings ? told : told.filter((finding, i) => i === 0 || !minor(finding));
  cuts.add('findings', findings.length - Math.min(shown.length, caps.findings));
  return shown.slice(0, caps.findings);
}

/** A concise answer leaves out findings under this confidence. */
const DOUBTFUL = 0.2;

/** In a concise answer a line is quoted by one finding, and only the first root cause carries the catalogue's advice. */
function withoutRepeats(findings: readonly Finding[], caps: SizeCaps): readonly Finding[] {
  if (caps.everything) return findings;
  const first = findings.find(({ role }) => role === 'root-cause') ?? findings[0];
  const quoted = new Set<string>();
  return findings.map((finding) => {
    const fresh = finding.evidence.filter(({ file, line }) => !quoted.has(`${file}:${line}`));
    // A finding without any line could not be checked.
    const evidence = fresh.length > 0 ? fresh : finding.evidence.slice(0, 1);
    for (const { file, line } of evidence.slice(0, linesOf(finding, caps))) quoted.add(`${file}:${line}`);
    const { recommendations, verify, ...bare } = finding;
    return { ...(finding === first ? finding : bare), evidence };
  });
}

function cutFinding(finding: Finding, kept: ReadonlySet<string>, caps: SizeCaps, cuts: CutList): Finding {
  const most = linesOf(finding, caps);
  // The most telling lines come first; shown are those, in the order of time where the clocks can be trusted.
  const evidence = finding.evidence.slice(0, most).sort(finding.pattern === 'clock-skew' ? byPlace : byTime);
  cuts.add('evidence lines', Math.max(finding.evidence.length, finding.evidence_count) - evidence.length);
  const cut: Finding = {
    ...finding,
    title: quoteLine(finding.title, 200),
    summary: quoteLine(finding.summary, caps.prose),
    culprits: cuts.head('names of culprits', finding.culprits, Math.max(4, caps.nodes)),
    nodes: cuts.head('names of affected nodes', finding.nodes, Math.max(6, caps.nodes)),
    evidence: evidence.map(({ words, ...line }) => ({
      ...line,
      text: quoteEvidence(line.text, caps.quote, words),
    })),
  };
  if (finding.occurrences) {
    // The last tells whether it goes on.
    const earlier = cuts.head('occurrences', finding.occurrences.slice(0, -1), caps.evidence * 2);
    cut.occurrences = [...earlier, ...finding.occurrences.slice(-1)];
  }
  if (finding.caused_by) cut.caused_by = finding.caused_by.filter((id) => kept.has(id));
  if (finding.recommendations) {
    cut.recommendations = cuts.head('recommendations', finding.recommendations, caps.recommendations);
  }
  if (finding.verify)
    cut.verify = cuts.head('checks of the fix', finding.verify, Math.min(2, caps.recommendations));
  if (finding.next_steps) cut.next_steps = cuts.head('next steps', finding.next_steps, caps.nextSteps);
  return cut;
}

function linesOf({ role, severity }: Finding, caps: SizeCaps): number {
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

function cutTemplate(row: TemplateRow, { quote }: SizeCaps): TemplateRow {
  const { text, error, ...place } = row.first;
  const first = {
    ...place,
    ...(text !== undefined && { text: quoteEvidence(text, quote) }),
    ...(error !== undefined && { error: quoteEvidence(error, quote) }),
  };
  // Beside the line itself, the beginning of its template will do.
  const template = quoteLine(row.template, text === undefined ? quote : Math.floor(quote / 2));
  return { ...row, template, first, nodes: row.nodes.slice(0, 6) };
}

/** Culprits first, then nodes whose log ends unusually, those that findings speak of, and those with most errors; in the order they came. */
function keepNodes(nodes: readonly NodeSummary[], findings: readonly Finding[], most: number): NodeSummary[] {
  if (nodes.length <= most) return [...nodes];
  const culprits = new Set(findings[0]?.culprits);
  const named = new Set(findings.flatMap((finding) => [...finding.culprits, ...finding.nodes]));
  const weight = ({ node, last_line, errors, warnings }: NodeSummary): number =>
    (Number(culprits.has(node)) * 4 + Number(last_line !== undefined) * 2 + Number(named.has(node))) * 1e9 +
    errors * 10 +
    warnings;
  const chosen = new Set([...nodes].sort((a, b) => weight(b) - weight(a)).slice(0, most));
  return nodes.filter((node) => chosen.has(node));
}

/** Lists that came out empty say nothing. */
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

/** A comparison with at most so many rows a list as `head` leaves; templates are quoted. */
export function capBaseline(
  { root, summary, scale, ...lists }: BaselineComparison,
  caps: SizeCaps,
  head: <Row>(what: string, rows: readonly Row[], most: number) => Row[],
): BaselineComparison {
  const capped: BaselineComparison = { root, summary, scale };
  const quoted = <Row extends { template: string; nodes: string[] }>(rows: readonly Row[]): Row[] =>
    head('changes since the baseline', rows, caps.templates).map((row) => ({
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
