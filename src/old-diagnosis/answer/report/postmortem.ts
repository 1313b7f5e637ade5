/** An analysis as the draft of a postmortem. The HTML and the Markdown report are both rendered from it. */

import { sumBy } from '../../../common/counting.ts';
import { duration, withoutDay } from '../../../common/format-numbers.ts';
import { counted, countedOf } from '../../../common/plural.ts';
import { inPlainTerms } from '../../../common/safety/command-line.ts';
import { listAndCount, truncateText } from '../../../common/shorten.ts';
import {
  type Block,
  type Detail,
  type Inline,
  type PageDocument,
  section,
  type Text,
} from '../../../pages/document.ts';
import { isSerious } from '../../causes/ranking/conclusions.ts';
import type { AnalysisAnswer, ChangeRow } from '../answer-schema.ts';
import { type ChartData, isIncident } from '../chart-data.ts';
import { commonDay, describeInput, describeNodes, describeRole } from '../explain/fragments.ts';
import type { Evidence, Finding, NextStep } from '../types.ts';
import { appendix, changeLine, type ReportStyle } from './appendix.ts';
import { type ContextLines, markedText } from './context-lines.ts';
import { peerMatrix } from './peer-matrix.ts';
import { episodeFacts, figureBlocks, serviceTables } from './requests.ts';
import { timelineCharts } from './timeline-chart.ts';

const OPEN_EVIDENCE = 6;
const OPEN_MINOR_EVIDENCE = 2;
const OPEN_EVENTS = 25;
const OPEN_CHANGES = 10;
const MAX_TITLE_CHARS = 100;
const MAX_NAMES = 12;

export interface ReportInput {
  /** Sanitized, like `charts`. */
  answer: AnalysisAnswer;
  charts: ChartData;
  /** The changes of `answer`, the most important first. */
  ranked: readonly ChangeRow[];
  /** Those that came just before the onset, in time order. */
  precursors: readonly ChangeRow[];
  /** The shell command for a suggested call. Undefined if the input was pasted or piped. */
  commandOf: ((step: NextStep) => string) | undefined;
}

export function buildPostmortem(input: ReportInput, lines: ContextLines): PageDocument {
  const { answer, charts } = input;
  const { findings, summary, services = [] } = answer;
  const day = commonDay(answer);
  const clock = (time = ''): string => withoutDay(time, day).replace('T', ' ').replace('Z', '');
  const style = { clock, lines };
  const first = findings.filter(isIncident).find(isSerious);
  const nodes = (answer.episodes?.[0] ?? first)?.nodes ?? [];
  const named = nodes.filter((node) => services.some(({ service }) => service === node));
  const subject = first?.confirmed ? first.title : listNames(named.length > 0 ? named : nodes);
  // Evidence is linked first, so that it gets its context even in a very large report.
  const details = findings.map((finding) => findingDetail(finding, style));
  const span = summary.start
    ? `, from ${day !== undefined ? `${day} ` : ''}${clock(summary.start)} to ${clock(summary.end)} UTC`
    : '';
  const read = `${describeInput(summary)} in ${counted(summary.files, 'file')}${span}`;
  const lanes = hasLogs(answer) ? timelineCharts(answer, charts, lines) : [];
  // With spans, the requests say more than the nodes, and come first.
  const [lanesFirst, lanesLater] = services.length > 0 ? [[], lanes] : [lanes, []];
  return {
    title: first
      ? `Incident report: ${truncateText(subject, MAX_TITLE_CHARS)}`
      : `${hasLogs(answer) ? 'Log' : 'Telemetry'} report`,
    details,
    blocks: [
      ...section('Summary', 2, [
        { paragraph: inPlainTerms(answer.verdict), lead: first?.severity ?? 'info' },
        {
          paragraph: {
            faint: `A draft by dsdebug, based on ${read}. Check it, and read it for secrets before you share it.`,
          },
        },
      ]),
      ...section('Suspects', 2, suspects(input, style)),
      ...section('Objects', 2, state(answer)),
      ...section('Dumps', 2, threads(answer, style)),
      ...section('Just before', 2, [{ lines: input.precursors.map((row) => changeLine(row, style)) }]),
      ...section('Impact', 2, [...lanesFirst, ...impact(answer, style)]),
      ...section('Episodes', 2, episodes(input, style)),
      ...section('Services', 2, serviceTables(services)),
      ...section('Steady errors', 2, [{ list: (answer.steady ?? []).map((code) => ({ code })) }]),
      ...section('Timeline', 2, [...lanesLater, ...events(answer, style)]),
      ...findingsByRole(answer, style),
      ...section('Evidence', 2, orElse(evidence(input, style), 'Nothing stands out.')),
      ...section('Actions', 2, orElse(actions(input), 'The input suggests none.')),
      ...section('Open questions', 2, openQuestions(answer)),
      ...appendix(answer, style),
    ],
  };
}

/** The map, then each suspect with its reasons. */
function suspects({ answer, charts: { map } }: ReportInput, { lines }: ReportStyle): Block[] {
  const table = (answer.suspects ?? []).map(({ component, why, suffering = [], ...place }, i): Text[] => [
    [`${i + 1} `, { strong: component }],
    why.join('; '),
    listNames(suffering),
    lines.link(place),
  ]);
  const label = 'Map of the system, with the suspects and those who suffer marked';
  return [
    ...(map ? [{ chart: 'serviceMap', label, data: map.chart }] : []),
    ...(map?.hidden
      ? [{ paragraph: { faint: `The map leaves out ${counted(map.hidden, 'distant link')}.` } }]
      : []),
    { head: ['Suspect', 'Why', 'Suffering from it', 'Source'], table },
  ];
}

/** The broken objects, the last changes, and what is fine. */
function state({ objects = [], rollouts = [], objects_fine: fine }: AnalysisAnswer): Block[] {
  const table = [...objects, ...rollouts].map((one): Text[] => [
    { strong: one.object },
    { code: 'problem' in one ? one.problem : one.change },
    `${one.file}:${one.line}`,
  ]);
  return [
    { head: ['Object', 'Problem or last change', 'Source'], table },
    ...(fine ? [{ paragraph: `Fine: ${fine}.` }] : []),
  ];
}

/** The threads of each process by state, then the groups that wait. */
function threads({ dumps = [], waits = [] }: AnalysisAnswer, { lines }: ReportStyle): Block[] {
  const table = [...dumps, ...waits].map(({ component, summary, ...place }): Text[] => [
    { strong: component },
    { code: summary },
    lines.link(place),
  ]);
  return [{ head: ['Process', 'Threads', 'Source'], table }];
}

function orElse(blocks: Block[], text: string): Block[] {
  return blocks.length > 0 ? blocks : [{ paragraph: text }];
}

/** Whether the input has logs. False if it has only spans, metrics or state. */
function hasLogs({ summary: { events, spans, series, objects, dumps } }: AnalysisAnswer): boolean {
  return events > 0 || !(spans || series || objects || dumps);
}

function impact(answer: AnalysisAnswer, style: ReportStyle): Block[] {
  const { findings, summary } = answer;
  const shown = findings.filter(isIncident);
  const rows = shown.map((finding): Text[] => [
    [{ link: finding.id, opens: finding.id }, ` ${finding.title}`],
    describeRole(finding, findings),
    { badge: finding.severity, tone: finding.severity },
    describePeriod(finding, style),
    listNames(finding.nodes),
  ]);
  const sum = (key: 'errors' | 'warnings'): number => sumBy(summary.nodes, (node) => node[key]);
  const totals = `${counted(summary.nodes.length, 'node')} logged ${counted(sum('errors'), 'error')} and ${counted(sum('warnings'), 'warning')}. `;
  return [
    { head: ['Finding', 'Role', 'Severity', 'When', 'Affected nodes'], table: rows },
    {
      paragraph: `${rows.length > 0 || answer.episodes?.length ? '' : 'No impact was found. '}${hasLogs(answer) ? totals : ''}Add the effect on users, which was not assessed.`,
    },
  ];
}

/** Each episode with its requests, its metrics, and its most important changes in time order. The others are folded. */
function episodes({ answer, charts, ranked }: ReportInput, style: ReportStyle): Block[] {
  const { changes = [], findings } = answer;
  return (answer.episodes ?? []).flatMap((episode) => {
    const metrics = charts.trends.filter(({ row }) => isMetricOf(row, episode.id));
    const drawn = new Set(metrics.map(({ row }) => row.text + row.nodes[0]));
    const own = ranked.filter((row) => row.episode === episode.id && !drawn.has(row.text + row.nodes[0]));
    const [open = [], more = []] = [own.slice(0, OPEN_CHANGES), own.slice(OPEN_CHANGES)].map((rows) =>
      changes.filter((row) => rows.includes(row)).map((row) => changeLine(row, style)),
    );
    const named = findings.filter(({ id }) => id === episode.finding);
    return section(`${episode.id} ${describePeriod(episode, style)}`.trim(), 3, [
      { paragraph: [`On ${listNames(episode.nodes)}: `, { code: episode.summary }] },
      ...named.map((finding) => ({ paragraph: findingLink(finding, findings) })),
      ...charts.figures.filter(({ row }) => row.episode === episode.id).flatMap(figureBlocks),
      trendTable(metrics, style),
      ...episodeFacts(episode),
      { lines: open },
      { summary: counted(more.length, 'more change'), folded: [{ lines: more }] },
    ]);
  });
}

function findingLink(finding: Finding, all: readonly Finding[]): Inline[] {
  const { id, title } = finding;
  return [{ link: id, opens: id }, ' ', { strong: title }, ` (${describeRole(finding, all)}).`];
}

function events(answer: AnalysisAnswer, { clock, lines }: ReportStyle): Block[] {
  const { timeline = [] } = answer;
  const rows = timeline.map(({ time, node, event, finding, file, line }): Text[] => [
    clock(time),
    node,
    finding ? { strong: event } : event,
    finding ? { link: finding, opens: finding } : file && line ? lines.link({ file, line }) : '',
  ]);
  if (rows.length === 0)
    return hasLogs(answer) ? [{ paragraph: 'No start, exit or change of leader was logged.' }] : [];
  const head = ['Time (UTC)', 'Node', 'Event', 'Source'];
  // A long list opens with the events around the first finding.
  const onset = timeline.findIndex(({ finding }) => finding !== undefined);
  const from = Math.max(0, Math.min(onset - 5, rows.length - OPEN_EVENTS));
  const [earlier, later] = [rows.slice(0, from), rows.slice(from + OPEN_EVENTS)];
  return [
    { summary: counted(earlier.length, 'earlier event'), folded: [{ head, table: earlier }] },
    ...(earlier.length > 0 ? [{ heading: 'From the onset', level: 3 as const }] : []),
    { head, table: rows.slice(from, from + OPEN_EVENTS) },
    { summary: counted(later.length, 'later event'), folded: [{ head, table: later }] },
  ];
}

function findingsByRole(
  { findings, ruled_out: alternatives = [] }: AnalysisAnswer,
  style: ReportStyle,
): Block[] {
  const inFull = (role: string): Block[] =>
    findings
      .filter((finding) => describeRole(finding, findings) === role)
      .flatMap((finding) => section(`${finding.id} ${finding.title}`, 3, describeFinding(finding, style)));
  const inBrief = (role: Finding['role']): Block => ({
    list: findings
      .filter((finding) => finding.role === role)
      .map((finding) => [...findingLink(finding, findings), ` ${inPlainTerms(finding.summary)}`]),
  });
  const ruledOut = alternatives.filter(({ status }) => status === 'ruled out');
  return [
    ...section('Root cause', 2, orElse(inFull('root-cause'), 'No root cause was identified.')),
    ...section('Unconfirmed leads', 2, inFull('lead')),
    ...section('Other findings', 2, [
      ...section('Consequences', 3, [inBrief('consequence')]),
      ...section('Risks', 3, [inBrief('risk')]),
      ...section('Background', 3, [inBrief('background')]),
      ...section('Alternatives that were ruled out', 3, [{ list: ruledOut.map(describeAlternative) }]),
    ]),
  ];
}

function describeFinding(finding: Finding, style: ReportStyle): Block[] {
  const { severity, pattern, culprits, confidence, occurrences = [] } = finding;
  const where = culprits.length > 0 ? ` on ${listNames(culprits)}` : '';
  const facts = [
    `${pattern}${where}`,
    `confidence ${confidence.toFixed(2)}${finding.confirmed ? ' as the root cause' : ''}`,
    describePeriod(finding, style),
  ];
  const times = occurrences.map(
    ({ start, end }) => `${style.clock(start)} to ${end === null ? 'the end' : style.clock(end)}`,
  );
  return [
    { paragraph: [{ badge: severity, tone: severity }, { faint: ` ${facts.filter(Boolean).join(', ')}` }] },
    { paragraph: inPlainTerms(finding.summary) },
    ...(times.length > 0 ? [{ paragraph: `Occurrences: ${times.join('; ')}.` }] : []),
  ];
}

function describeAlternative({
  pattern,
  culprits = [],
  why,
  would_tell: test,
}: NonNullable<AnalysisAnswer['ruled_out']>[number]): Text {
  const name = culprits.length > 0 ? `${pattern} on ${listNames(culprits)}` : pattern;
  return [{ strong: name }, `: ${why}. To tell them apart: ${test}`];
}

function evidence({ answer, charts }: ReportInput, style: ReportStyle): Block[] {
  const { findings, peers = [] } = answer;
  const quoted = findings.flatMap((finding) => {
    const { id, title, evidence: all, evidence_count: count } = finding;
    const open = finding.role === 'root-cause' || isSerious(finding) ? OPEN_EVIDENCE : OPEN_MINOR_EVIDENCE;
    const lines = all.map((line) => ({ source: evidenceSource(line, style), text: evidenceText(line) }));
    const more = lines.slice(open);
    return section(`${id} ${title}`, 3, [
      { lines: lines.slice(0, open) },
      {
        summary: `${counted(more.length, 'more line')} (${countedOf(all.length, count, 'line')} quoted)`,
        folded: [{ lines: more }],
      },
    ]);
  });
  const trends = charts.trends.filter(({ row }) => !answer.episodes?.some(({ id }) => isMetricOf(row, id)));
  return [
    ...quoted,
    ...section('Who could not reach whom', 3, peerMatrix(peers, style)),
    ...section('Rates and values that moved', 3, [trendTable(trends, style)]),
  ];
}

/** Whether a trend is a metric of an episode. Only the trends of metrics have no field. */
function isMetricOf(trend: ChangeRow, episode: string): boolean {
  return trend.field === undefined && trend.episode === episode;
}

function trendTable(trends: ChartData['trends'], { clock, lines }: ReportStyle): Block {
  const table = trends.map(({ row, sparkline }): Text[] => {
    const { field, text } = row;
    const values = [row.before, row.during, row.after].filter((value) => value !== undefined).join(' → ');
    return [
      sparkline ? { chart: 'sparkline', label: field ? `${field}: ${values}` : text, data: sparkline } : '',
      field ? [{ faint: `${field} ` }, { strong: values }] : { code: text },
      `${describeNodes(row)}${row.time ? `, from ${clock(row.time)}` : ''}`,
      field ? [lines.link({ ...row, words: field }), ' ', { code: text }] : row.file,
    ];
  });
  return { head: ['Over time', 'Change', 'Where', 'Source'], table, chartColumn: 0 };
}

function evidenceSource(line: Evidence, { clock, lines }: ReportStyle): Inline[] {
  const facts = [clock(line.time), line.node, line.note && `(${line.note})`].filter(Boolean);
  return [lines.link(line), { faint: ` ${facts.join(' ')}` }];
}

function evidenceText(line: Evidence): Text {
  return line.record === undefined
    ? markedText(line)
    : [markedText(line), { faint: ' in ' }, { code: line.record }];
}

function findingDetail(finding: Finding, style: ReportStyle): Detail {
  const lines = finding.evidence
    .slice(0, OPEN_EVIDENCE)
    .flatMap((line): Block[] => [{ paragraph: evidenceSource(line, style) }, style.lines.block(line)]);
  return {
    id: finding.id,
    title: `${finding.id} ${finding.title}`,
    blocks: [...describeFinding(finding, style), ...lines],
  };
}

function actions({ answer, commandOf }: ReportInput): Block[] {
  const tasks = answer.findings.flatMap(
    ({ id, title, role, confirmed, recommendations = [], verify: [fixed, sideEffects] = [] }) => {
      const labeled = [
        ...recommendations.map((text) => ['Do', text]),
        ['Verify', fixed],
        ['Watch for', sideEffects],
      ];
      const list = labeled.flatMap(([label, text]): Text[] =>
        text ? [[{ strong: `${label}:` }, ` ${text}`]] : [],
      );
      const condition = role === 'root-cause' && !confirmed ? 'If confirmed: ' : '';
      return section(`${condition}${id} ${title}`, 3, [{ list, isTasks: true }]);
    },
  );
  const steps = [
    ...(answer.next_steps ?? []),
    ...answer.findings.filter(isSerious).flatMap(({ next_steps = [] }) => next_steps),
  ];
  const commands = new Map(commandOf ? steps.map((step) => [commandOf(step), inPlainTerms(step.why)]) : []);
  const blocks = Array.from(commands, ([command, why]) => ({
    command,
    why: `${why.charAt(0).toUpperCase()}${why.slice(1)}:`,
  }));
  return [...tasks, ...section('Commands to look further', 3, blocks)];
}

function openQuestions({
  ruled_out: alternatives = [],
  findings,
  warnings = [],
  omissions = [],
}: AnalysisAnswer): Block[] {
  const open = alternatives.filter(({ status }) => status === 'open').map(describeAlternative);
  const unresolved = findings
    .filter(isIncident)
    .filter((finding) => isSerious(finding) && (finding.end === null || finding.end_unconfirmed))
    .map(({ id, title }) => `Is ${id} over (${title})? The input shows no recovery.`);
  const unread = [
    ...warnings,
    ...omissions.map(({ what, count }) => `Left out: ${what}${count ? ` (${count})` : ''}`),
  ];
  const blocks = [
    ...(unresolved.length > 0 ? [{ list: unresolved }] : []),
    ...section('Alternatives that remain possible', 3, [{ list: open }]),
    ...section('What was not read or shown', 3, [{ list: unread.map(inPlainTerms) }]),
  ];
  return orElse(blocks, 'All input was read, and the analysis left no alternative open.');
}

/** `16:32:42.302 to 16:33:07.103 (25 s)` */
function describePeriod(
  { start, end, end_unconfirmed: isUnconfirmed }: Pick<Finding, 'start' | 'end' | 'end_unconfirmed'>,
  { clock }: ReportStyle,
): string {
  if (start === undefined) return '';
  if (end === null) return `from ${clock(start)}, ongoing at the end of the input`;
  const unconfirmed = isUnconfirmed ? ', no recovery logged' : '';
  if (end === undefined || end === start) return `at ${clock(start)}${unconfirmed}`;

  return `${clock(start)} to ${clock(end)} (${duration(Date.parse(end) - Date.parse(start))})${unconfirmed}`;
}

function listNames(names: readonly string[]): string {
  return listAndCount(names, MAX_NAMES);
}
