import type { PatternId } from '../../../catalog/patterns/names.ts';
import { distinct } from '../../../common/collections.ts';
import type { OmissionList } from '../../../common/omission.ts';
import { quoteEvidence, quoteLine } from '../../../common/safety/quote-line.ts';
import { isProblem } from '../../../logs/event.ts';
import { shorten } from '../../changes/shorten-text.ts';
import { placeOf } from '../../records/nodes/evidence.ts';
import type {
  AnalysisAnswer,
  BaselineComparison,
  ChangeRow,
  NodeSummary,
  ShownFinding,
  TemplateRow,
  TimelineEntry,
} from '../answer-schema.ts';
import { limitEvents } from '../explain/event-list.ts';
import type { Analysis, ChangeEntry, EpisodeEntry, Evidence, Finding } from '../types.ts';
import type { SizeCaps } from './size-caps.ts';

/** Applies the caps to an analysis and sanitizes quoted text. Reports what is left out to `omitted`. */
export function applyCaps(analysis: Analysis, caps: SizeCaps, omitted: OmissionList): AnalysisAnswer {
  const chosen = keepFindings(analysis, caps);
  const episodes = keepEpisodes(analysis, chosen, caps);
  omitted.count('episodes', analysis.episodes.length - episodes.length);
  omitted.count('findings', analysis.findings.length - chosen.length);
  const kept = new Set([...chosen.map(({ id }) => id), ...episodes.map(({ row }) => row.id)]);
  const findings = removeRepeats(chosen, caps).map((finding, i) =>
    capFinding(finding, i === 0 && finding.severity !== 'info', kept, caps, omitted),
  );
  const changes = keepChanges(analysis, findings, kept, caps);
  omitted.count('changes', analysis.totals.changes - changes.length);
  const steady = [analysis.steady, analysis.expected ?? []].flatMap((rows) => rows.slice(0, caps.steady));
  omitted.count('steady errors', analysis.totals.steady - steady.length);
  const isComplete =
    caps.otherLines && changes.length + steady.length === analysis.totals.changes + analysis.totals.steady;
  const { summary, templates } = analysis;
  const nodes = keepNodes(analysis, caps);
  omitted.count('nodes', summary.nodes.length - nodes.length);
  const answer: AnalysisAnswer = {
    verdict: quoteLine(analysis.verdict, caps.verdict),
    analysis_id: analysis.analysis_id,
    root: analysis.root,
    ...capVerification(analysis, caps, omitted),
    ...capState(analysis, caps, omitted),
    episodes: episodes.map(({ row: { finding = '', reaches, metrics, unchanged, ...row }, brief }, i) => ({
      ...row,
      nodes: omitted.head('node names', row.nodes, caps.names),
      summary: caps.details || (i > 0 && !kept.has(finding)) ? row.summary : brief,
      ...(kept.has(finding) && { finding }),
      ...(reaches && { reaches: reaches.slice(0, Math.max(1, caps.names)) }),
      ...(metrics &&
        caps.services > 0 && { metrics: i === 0 || caps.details ? metrics : metrics.slice(0, 1) }),
      ...(unchanged && caps.services > 0 && (i === 0 || caps.details) && { unchanged }),
    })),
    changes,
    findings,
    steady,
    ...(isComplete && analysis.otherLines && { other_lines: analysis.otherLines }),
    ...(analysis.next_steps && {
      next_steps: analysis.next_steps.slice(0, Math.max(caps.nextSteps, caps.warnings)),
    }),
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
  const timeline = limitEvents(relevantEvents(analysis, kept, caps), caps.timeline);
  omitted.count('timeline entries', (analysis.timeline?.length ?? 0) - timeline.length);
  if (timeline.length > 0) {
    answer.timeline = timeline.map(({ finding, ...entry }) => ({
      ...entry,
      event: quoteLine(entry.event, caps.details ? caps.quote : caps.brief),
      ...(finding !== undefined && kept.has(finding) && { finding }),
    }));
  }
  if (analysis.services) answer.services = omitted.head('services', analysis.services, caps.services);
  if (analysis.agents) answer.agents = omitted.head('agents', analysis.agents, 3 * caps.services);
  if (analysis.agent_problems)
    answer.agent_problems = omitted.head('problems of agents', analysis.agent_problems, 2 * caps.services);
  if (analysis.peers) answer.peers = omitted.head('peers', analysis.peers, caps.peers).sort(byTime);
  if (analysis.ruled_out)
    answer.ruled_out = omitted.head('alternatives', analysis.ruled_out, caps.ruledOut).map((row) => ({
      ...row,
      ...(row.culprits && { culprits: capCulprits(row.culprits, caps, omitted) }),
    }));
  for (const list of ['rare', 'surging', 'new_since_baseline'] as const) {
    const rows = templates[list];
    if (rows)
      answer.templates[list] = omitted
        .head('templates', caps.details ? rows : unquotedFirst(rows, changes), caps.templates)
        .map((row) => capTemplate(row, caps));
  }
  if (analysis.baseline) answer.baseline = capBaseline(analysis.baseline, caps, omitted);
  if (analysis.warnings) {
    answer.warnings = omitted
      .head('warnings', analysis.warnings, caps.warnings)
      .map((text) => quoteLine(text, 300));
  }
  for (const finding of findings) dropEmptyLists(finding, ['recommendations', 'verify', 'next_steps']);
  dropEmptyLists(answer.templates);
  dropEmptyLists(
    answer,
    Object.keys(answer).filter((key) => key !== 'findings'),
  );
  return answer;
}

function capVerification(
  { verification }: Analysis,
  caps: SizeCaps,
  omitted: OmissionList,
): Pick<AnalysisAnswer, 'verification'> {
  if (verification === undefined) return {};
  const [rows, worse] = [verification.rows, verification.worse].map((all = []) =>
    omitted.head('comparisons', all, 2 * caps.objects),
  );
  const capped = { outcome: verification.outcome, rows, worse };
  dropEmptyLists(capped);
  return { verification: capped };
}

function capState(
  { suspects = [], objects = [], objects_fine: fine, rollouts = [], dumps = [], waits = [] }: Analysis,
  caps: SizeCaps,
  omitted: OmissionList,
): Pick<AnalysisAnswer, 'suspects' | 'objects' | 'objects_fine' | 'rollouts' | 'dumps' | 'waits'> {
  return {
    suspects: omitted.head('suspects', suspects, caps.suspects).map(({ why, suffering, ...row }) => ({
      ...row,
      component: quoteLine(row.component, caps.quote),
      why: why.slice(0, caps.details ? undefined : 2).map((text) => quoteLine(text, caps.prose)),
      ...(suffering && { suffering: omitted.head('node names', suffering, caps.names) }),
    })),
    objects: omitted
      .head('objects', objects, caps.objects)
      .map((row) => ({ ...row, problem: quoteLine(row.problem, Math.max(caps.prose, caps.quote)) })),
    ...(fine && caps.objects > 0 && { objects_fine: fine }),
    rollouts: omitted
      .head('rollouts', rollouts, Math.floor(caps.objects / 2))
      .map((row) => ({ ...row, change: quoteLine(row.change, caps.prose) })),
    dumps: omitted.head('dumps', dumps, caps.objects),
    waits: omitted.head('groups of waiting threads', waits, caps.objects),
  };
}

function dropEmptyLists(fields: Record<string, unknown>, keys = Object.keys(fields)): void {
  for (const key of keys) if (Array.isArray(fields[key]) && fields[key].length === 0) delete fields[key];
}

/** The event list without the findings that were left out. In a short one, only the first finding repeats its start. */
function relevantEvents(
  { timeline = [], findings: [first] }: Analysis,
  kept: ReadonlySet<string>,
  { details }: SizeCaps,
): TimelineEntry[] {
  const onset = timeline.find(({ finding }) => finding === first?.id);
  return timeline.filter(
    (entry) => entry.finding === undefined || (details ? kept.has(entry.finding) : entry === onset),
  );
}

/** The first episode, one for each finding shown, the serious ones if all incidents are wanted, and some others. */
function keepEpisodes(
  { episodes, incidents }: Analysis,
  findings: readonly Finding[],
  caps: SizeCaps,
): EpisodeEntry[] {
  const unlisted = new Set<string | undefined>(findings.map(({ id }) => id));
  let others = 0;
  return episodes
    .filter(
      ({ row, isSerious }, i) =>
        unlisted.delete(row.finding) ||
        i === 0 ||
        (isSerious && (incidents.length > 0 || (row.trace_id !== undefined && row.end === null))) ||
        others++ < caps.otherEpisodes,
    )
    .slice(0, caps.episodes);
}

/** The first finding, those of separate incidents and of serious episodes, and some of the rest. */
function keepFindings({ findings, episodes, incidents }: Analysis, caps: SizeCaps): Finding[] {
  const serious = new Set(episodes.flatMap(({ row, isSerious }) => (isSerious ? row.finding : [])));
  let [leads, others] = [0, 0];
  return findings.filter(({ id, confidence, role }, i) => {
    if (!caps.everything && confidence < MIN_CONCISE_CONFIDENCE) return false;
    if (i === 0) return true;
    if (incidents.includes(id)) return incidents.indexOf(id) < caps.incidents;
    if (serious.has(id)) return leads++ < caps.leads;
    return (caps.details || role !== 'background') && others++ < caps.otherFindings;
  });
}

/** The length of a change's text if a finding quotes its line in full: enough to recognize it. */
const REMINDER_CHARS = 80;

/** The most important changes, in time order. @param kept the ids of the findings and episodes that are shown */
function keepChanges(
  { changes }: Analysis,
  findings: readonly Finding[],
  kept: ReadonlySet<string>,
  caps: SizeCaps,
): ChangeRow[] {
  const quotedBy = new Map(
    findings.toReversed().flatMap(({ id, evidence }) => evidence.map((line) => [placeOf(line), id] as const)),
  );
  let [minor, repeats] = [0, 0];
  // The evidence of a pattern is not shown twice, unless its row adds a frame.
  const isRepeat = ({ places, row, isMeasured }: ChangeEntry): boolean =>
    findings[0]?.pattern !== 'program-error' &&
    row.frame === undefined &&
    !isMeasured &&
    places.some((place) => quotedBy.has(place));
  return changes
    .filter((entry) => caps.details || !isRepeat(entry) || repeats++ === 0)
    .filter(
      ({ isRedundant, isMinor }) =>
        (caps.details || !isRedundant) && (!isMinor || minor++ < caps.minorChanges),
    )
    .slice(0, caps.changes)
    .sort((a, b) => a.order - b.order)
    .map(({ row: { episode, ...row }, brief, places, isMeasured }) => {
      // A row with a count of 0 refers to the baseline, whose files may have the same names.
      const [finding] = row.count > 0 ? places.flatMap((place) => quotedBy.get(place) ?? []) : [];
      const text = caps.details
        ? row.text
        : finding && !isMeasured && !row.frame && !isProblem(row.level)
          ? shorten(brief, REMINDER_CHARS)
          : brief;
      return { ...row, text, ...(finding && { finding }), ...(episode && kept.has(episode) && { episode }) };
    });
}

/** Sorts the templates whose first line no change quotes before the others. */
function unquotedFirst(rows: readonly TemplateRow[], changes: readonly ChangeRow[]): TemplateRow[] {
  const isQuoted = ({ first }: TemplateRow): number =>
    Number(changes.some(({ file, line }) => file === first.file && line === first.line));
  return rows.toSorted((a, b) => isQuoted(a) - isQuoted(b));
}

/** A concise answer leaves out findings under this confidence. */
const MIN_CONCISE_CONFIDENCE = 0.2;

/** Unless `everything` is set, drops evidence that an earlier finding quotes, and the advice of all but the first. */
function removeRepeats(findings: readonly Finding[], caps: SizeCaps): readonly Finding[] {
  if (caps.everything) return findings;
  const [first] = findings;
  const quoted = new Set<string>();
  return findings.map((finding) => {
    const unquoted = finding.evidence.filter((line) => !quoted.has(placeOf(line)));
    // A finding without any line could not be checked.
    const evidence = unquoted.length > 0 ? unquoted : finding.evidence.slice(0, 1);
    for (const line of evidence.slice(0, finding === first ? caps.evidence : caps.minorEvidence))
      quoted.add(placeOf(line));
    const { recommendations, verify, next_steps, ...bare } = finding;
    return { ...(finding === first ? finding : bare), evidence };
  });
}

function capFinding(
  finding: Finding,
  isFirst: boolean,
  kept: ReadonlySet<string>,
  caps: SizeCaps,
  omitted: OmissionList,
): ShownFinding {
  // An unexplained error gets fewer evidence lines, because the changes show them too.
  const isRepeated = finding.pattern === 'program-error' && !caps.details;
  const limit = isFirst ? Math.min(caps.evidence, isRepeated ? 3 : Infinity) : caps.minorEvidence;
  const room = (chars: number): number => (isFirst || caps.details ? chars : caps.brief);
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
    title: quoteLine(finding.title, room(200)),
    summary: quoteLine(finding.summary, room(caps.prose)),
    culprits: capCulprits(finding.culprits, caps, omitted),
    nodes: omitted.head('node names', finding.nodes, caps.names),
    evidence: evidence.map(({ words, brief, record, ...line }) => ({
      ...line,
      ...(record !== undefined && { record: quoteEvidence(record, caps.details ? caps.quote : caps.brief) }),
      text: quoteEvidence(line.text, Math.min(caps.quote, 2 * room(caps.quote)), words),
    })),
  };
  if (finding.occurrences) {
    // The last occurrence shows whether the fault is ongoing.
    const earlier = omitted.head(
      'occurrences',
      finding.occurrences.slice(0, -1),
      caps.details ? caps.evidence * 2 : 1,
    );
    capped.occurrences = [...earlier, ...finding.occurrences.slice(-1)];
  }
  if (finding.caused_by) capped.caused_by = finding.caused_by.filter((id) => kept.has(id));
  if (finding.recommendations) {
    capped.recommendations = omitted.head('advice', finding.recommendations, caps.recommendations);
  }
  if (finding.verify)
    capped.verify = omitted.head('advice', finding.verify, Math.min(2, caps.recommendations));
  if (finding.next_steps) capped.next_steps = omitted.head('advice', finding.next_steps, caps.nextSteps);
  return capped;
}

function capCulprits(culprits: readonly string[], caps: SizeCaps, omitted: OmissionList): string[] {
  return omitted.head('node names', culprits, Math.max(4, caps.names));
}

function byTime(a: Pick<Evidence, 'time'>, b: Pick<Evidence, 'time'>): number {
  return compareText(a.time ?? '', b.time ?? '');
}

function byPlace(a: Evidence, b: Evidence): number {
  return compareText(a.file, b.file) || a.line - b.line;
}

function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

const SHORT_TEMPLATE_CHARS = 120;

function capTemplate(row: TemplateRow, { quote, details }: SizeCaps): TemplateRow {
  const { text, error, ...place } = row.first;
  const { spells, ...bare } = row;
  const nodes = row.nodes.slice(0, details ? MAX_NODES : 2);
  if (!details)
    return {
      ...bare,
      template: quoteLine(row.template, Math.min(quote, SHORT_TEMPLATE_CHARS)),
      first: place,
      nodes,
    };
  const first = {
    ...place,
    ...(text !== undefined && { text: quoteEvidence(text, quote) }),
    ...(error !== undefined && { error: quoteEvidence(error, quote) }),
  };
  // If the line is quoted, the start of its template is enough.
  const template = quoteLine(row.template, text === undefined ? quote : Math.floor(quote / 2));
  return { ...row, template, first, nodes };
}

/** The nodes to list, in their original order: culprits and interrupted nodes, then those with the most errors. */
function keepNodes({ summary: { nodes }, findings, interrupted }: Analysis, caps: SizeCaps): NodeSummary[] {
  const byName = new Map(nodes.map((node) => [node.node, node]));
  const odd = distinct(
    distinct(findings[0]?.culprits ?? [], interrupted).flatMap((name) => byName.get(name) ?? []),
    nodes.filter(({ last_line }) => last_line !== undefined),
  );
  const loudest = nodes.toSorted((a, b) => b.errors - a.errors || b.warnings - a.warnings);
  const chosen = new Set(
    distinct(odd, loudest).slice(0, Math.min(caps.nodes, odd.length + caps.healthyNodes)),
  );
  return nodes.filter((node) => chosen.has(node));
}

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
  dropEmptyLists(capped);
  return capped;
}
