/** A diagnosis as the draft of a postmortem. The HTML and the Markdown report are both rendered from it. */

import { counted } from '#common/plural';
import { inPlainTerms } from '#common/safety/command-line';
import { sanitize, sanitizeLine, sanitizeRow } from '#common/safety/safe-output';
import { truncateText } from '#common/shorten';
import { type Block, type Line, type PageDocument, section, type Text } from '#reports/document';
import { describeReading, gapsOf } from '../answer/coverage.ts';
import { describeInjected } from '../answer/experiment.ts';
import { factsByTopic } from '../answer/fact-rows.ts';
import { count, RowWriter } from '../answer/row-writer.ts';
import { describeFact } from '../answer/sentences/describe-fact.ts';
import type { ChangeRow } from '../answer-schema.ts';
import { describePeriod, isFailure, listNames, type ReportDraft } from './draft.ts';
import {
  alternatives,
  findingDetail,
  findingSections,
  impactTable,
  recommendations,
} from './finding-sections.ts';
import { mapFigure } from './map-chart.ts';
import { peerMatrix } from './peer-matrix.ts';
import { describeChange, timelineCharts } from './timeline-chart.ts';

/** How many rows are shown at first. Further rows are in a collapsed block. */
const OPEN = { events: 25, changes: 10 };
const MAX_FACTS = 200;
const MAX_PRECURSORS = 10;
const MAX_TITLE_CHARS = 100;

export function buildPostmortem(draft: ReportDraft): PageDocument {
  const { answer, diagnosis, commands } = draft;
  // Evidence is linked first, so that it gets its context even in a very large report.
  const details = answer.findings.map((finding) => findingDetail(finding, draft));
  const severity = answer.findings.find(isFailure)?.severity ?? (diagnosis.incident ? 'medium' : 'info');
  const reading = sanitizeLine(describeReading(diagnosis));
  return {
    title: titleOf(draft),
    details,
    blocks: [
      ...section('Summary', 2, [
        { paragraph: inPlainTerms(answer.verdict), lead: severity },
        {
          paragraph: {
            faint: `A draft by dsdebug. ${reading}. Check it, and read it for secrets before you share it.`,
          },
        },
      ]),
      ...section('Injected', 2, [{ list: describeInjected(diagnosis).map((text) => sanitizeLine(text)) }]),
      ...section('Compared with the earlier run', 2, [comparison(draft)]),
      ...section('Suspects', 2, suspects(draft)),
      ...section('Timeline', 2, [...timelineCharts(draft), ...events(draft)]),
      ...section('Impact', 2, [
        impactTable(draft),
        { paragraph: 'Add the effect on users, which was not assessed.' },
      ]),
      ...findingSections(draft),
      ...section('Facts', 2, [...facts(draft), ...section('Who could not reach whom', 3, peerMatrix(draft))]),
      ...section('Just before', 2, [precursors(draft)]),
      ...section('Episodes', 2, episodes(draft)),
      ...section('Actions', 2, [
        ...recommendations(draft),
        ...section('Commands to look further', 3, commands),
      ]),
      ...section('Open questions', 2, openQuestions(draft)),
      ...section('Appendix', 2, appendix(draft)),
    ],
  };
}

/** Only a confirmed root cause is named. Otherwise the title says where the incident shows. */
function titleOf({ answer, diagnosis: { incident, run } }: ReportDraft): string {
  if (incident === undefined) return run.rows.length > 0 ? 'Log report' : 'Telemetry report';
  const nodes = incident.failure ? sanitize([...incident.failure.nodes]) : answer.episodes?.[0]?.nodes;
  const subject = answer.findings.find(({ confirmed }) => confirmed)?.title ?? listNames(nodes ?? []);
  return subject === '' ? 'Incident report' : `Incident report: ${truncateText(subject, MAX_TITLE_CHARS)}`;
}

function comparison({ answer: { verification } }: ReportDraft): Block {
  const { rows = [], worse = [] } = verification ?? {};
  const all = [...rows, ...worse.map((row) => ({ ...row, what: `Worse: ${row.what}` }))];
  return {
    head: ['Sign', 'Before', 'Now'],
    table: all.map(({ what, before, after }) => [what, before, after]),
  };
}

/** The map, then each suspect with its reasons. */
function suspects({ answer, diagnosis, lines }: ReportDraft): Block[] {
  const table = (answer.suspects ?? []).map(({ component, why, suffering = [], file, line }, i): Text[] => [
    [`${i + 1} `, { strong: component }],
    why.join('; '),
    listNames(suffering),
    file && line ? lines.link({ file, line }) : '',
  ]);
  const map = mapFigure(
    diagnosis.run.loaded.inputs.map,
    answer,
    sanitize(diagnosis.suspects.map(({ nodes }) => [...nodes])),
  );
  const label = 'Map of the system, with the suspects and the affected services marked';
  return [
    ...(map ? [{ chart: 'serviceMap', label, data: sanitize(map.chart) }] : []),
    ...(map?.hidden
      ? [{ paragraph: { faint: `The map leaves out ${counted(map.hidden, 'distant link')}.` } }]
      : []),
    { head: ['Suspect', 'Why', 'Affected', 'Source'], table },
  ];
}

function events({ answer: { timeline = [] }, clock, lines }: ReportDraft): Block[] {
  const head = ['Time (UTC)', 'Node', 'Event', 'Source'];
  const rows = timeline.map(({ time, node, event, ...place }): Text[] => [
    clock(time),
    node,
    event,
    lines.link(place),
  ]);
  const later = rows.slice(OPEN.events);
  return [
    { head, table: rows.slice(0, OPEN.events) },
    { summary: counted(later.length, 'later event'), folded: [{ head, table: later }] },
  ];
}

/** The facts of the page, by topic. */
function facts({ diagnosis, lines }: ReportDraft): Block[] {
  return [...factsByTopic(diagnosis)].flatMap(([topic, topicFacts]) => {
    const rows = topicFacts
      .slice(0, MAX_FACTS)
      .map((fact) => ({ text: describeFact(diagnosis.run, fact).row, place: fact.place }));
    const list = rows.map(
      ({ text, place }): Text => [
        sanitizeLine(text),
        ...(place ? [' ', lines.link(sanitize({ file: place.file, line: place.line }))] : []),
      ],
    );
    return section(topic.charAt(0).toUpperCase() + topic.slice(1), 3, [{ list }]);
  });
}

function precursors({ diagnosis: { precursors: all, run, incident } }: ReportDraft): Block {
  const writer = new RowWriter(run);
  const onsetMs = incident?.period?.startMs ?? 0;
  const rows = all.slice(0, MAX_PRECURSORS).map((precursor) => writer.precursor(precursor, onsetMs));
  return { list: rows.reverse().map((row) => ({ code: sanitizeRow(row) })) };
}

function episodes(draft: ReportDraft): Block[] {
  return (draft.answer.episodes ?? []).flatMap((episode) => {
    const rows = changeLines(draft, episode.id);
    const more = rows.slice(OPEN.changes);
    return section(`${episode.id} ${describePeriod(episode, draft)}`.trim(), 3, [
      { paragraph: episode.summary },
      { lines: rows.slice(0, OPEN.changes) },
      { summary: counted(more.length, 'more change'), folded: [{ lines: more }] },
    ]);
  });
}

/** The changes of an episode, or those that belong to none, in time order. */
function changeLines(
  { answer: { changes = [] }, clock, lines }: ReportDraft,
  episode: string | undefined,
): Line[] {
  const lineOf = (row: ChangeRow): Line => {
    const when =
      row.last && row.last !== row.time ? `${clock(row.time)} to ${clock(row.last)}` : clock(row.time);
    const what = [when, describeChange(row), row.level, listNames(row.nodes)].filter(Boolean).join(' ');
    return { source: [lines.link(row), { faint: ` ${what}` }], text: { code: row.text } };
  };
  return changes.filter((row) => row.episode === episode).map(lineOf);
}

function openQuestions(draft: ReportDraft): Block[] {
  const { findings, warnings = [], omissions = [] } = draft.answer;
  const unresolved = findings
    .filter((finding) => isFailure(finding) && finding.end === null)
    .map(({ id, title }) => `Is ${id} over (${title})? The input shows no recovery.`);
  const unread = [
    ...gapsOf(draft.diagnosis).map((gap) => `Partial: ${sanitizeLine(gap)}`),
    ...warnings,
    ...omissions.map(({ what, count: left }) => `Left out: ${what}${left ? ` (${left})` : ''}`),
  ];
  return [
    { list: unresolved },
    ...section('Alternatives that remain possible', 3, [alternatives(draft, 'open')]),
    ...section('What was not read or shown', 3, [{ list: unread.map(inPlainTerms) }]),
  ];
}

function appendix(draft: ReportDraft): Block[] {
  const { summary, root, steady = [] } = draft.answer;
  const { nodes = [], formats = [], unparsed_lines: unparsed } = summary;
  const changes = changeLines(draft, undefined);
  const table = nodes.map((node) => [
    node.node,
    node.files.join(', '),
    ...[node.lines, node.errors, node.warnings].map(count),
    ...[node.start, node.end].map(draft.clock),
  ]);
  const read = formats.map(({ format, lines }) => `${format} (${counted(lines, 'line')})`).join(', ');
  const ofLogs = read && ` Formats: ${read}. ${counted(unparsed, 'line')} could not be parsed.`;
  return [
    { summary: `Changes outside the episodes (${changes.length})`, folded: [{ lines: changes }] },
    {
      summary: `Errors and warnings in the background (${steady.length})`,
      folded: [{ list: steady.map((code) => ({ code })) }],
    },
    {
      summary: 'What was read',
      folded: [
        { paragraph: ['Under ', { code: root }, `.${ofLogs}`] },
        { head: ['Node', 'Files', 'Records', 'Errors', 'Warnings', 'From', 'To'], table },
      ],
    },
  ];
}
