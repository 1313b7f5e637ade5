import { counted, countedOf } from '../../logs/plural.ts';
import { escapeMarkup, PLAIN_STYLE } from '../../safety/markup.ts';
import type { AnalysisAnswer, Finding, NextStep } from '../types.ts';
import { describeChange, describeEnding, describeNodes, describeTimeSpan } from './fragments.ts';

const STYLE = `
body{font:15px/1.5 system-ui,sans-serif;margin:2rem auto;max-width:72rem;padding:0 1rem;color:#1b1f24;background:#fff}
h1{font-size:1.3rem}h2{font-size:1.1rem;margin-top:2rem}
table{border-collapse:collapse;width:100%;font-size:.85rem}td,th{border-bottom:1px solid #d5dae0;padding:.2rem .5rem;text-align:left;vertical-align:top}
code{font:.82rem ui-monospace,monospace;overflow-wrap:anywhere}
.verdict{font-size:1.1rem;border-left:4px solid #0a6ebd;padding:.4rem 1rem;background:#f2f7fc}
.finding{border:1px solid #d5dae0;border-radius:6px;padding:.2rem 1rem 1rem;margin:1rem 0}
.badge{border-radius:4px;padding:0 .4rem;color:#fff;background:#667}
.critical{background:#a40e26}.high{background:#c4420d}.medium{background:#8a6d00}.low{background:#3d6b35}
@media (prefers-color-scheme:dark){body{color:#e2e6ea;background:#14181d}.verdict{background:#1b2733}td,th,.finding{border-color:#39424d}}
`;

/** An analysis as a self-contained HTML page, with no scripts or remote files. All text is escaped. */
export function renderHtml(answer: AnalysisAnswer): string {
  const { summary } = answer;
  const nodes = summary.nodes.map((node) => [
    node.node,
    node.files.join(', '),
    node.lines,
    node.errors,
    node.warnings,
    node.start ?? '',
    `${node.end ?? ''}${describeEnding(node)}`,
  ]);
  const timeline = (answer.timeline ?? []).map((entry) => [
    entry.time,
    entry.node,
    entry.event,
    entry.finding ?? (entry.file ? `${entry.file}:${entry.line}` : ''),
  ]);
  const changes = (answer.changes ?? []).map((row) => [
    row.time ?? '',
    [row.change, row.level ?? ''].join(' '),
    row.count,
    describeNodes(row),
    `${row.file}:${row.line}`,
    describeChange(row),
  ]);
  const peers = (answer.peers ?? []).map((row) => [
    row.from,
    row.to,
    row.problem,
    row.count,
    row.time ?? '',
    row.last ?? '',
  ]);
  const others = (answer.ruled_out ?? []).map((other) => [
    other.pattern,
    (other.culprits ?? []).join(', '),
    other.status,
    other.why,
    other.would_tell,
  ]);
  const templates = (['surging', 'rare', 'new_since_baseline'] as const).flatMap((list) =>
    (answer.templates[list] ?? []).map((row) => [
      list.replaceAll('_', ' '),
      row.count,
      row.first.text ?? row.template,
      `${row.first.file}:${row.first.line}`,
      row.nodes.join(', '),
    ]),
  );
  return [
    '<!doctype html>',
    '<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">',
    `<title>Log analysis ${escapeMarkup(answer.analysis_id)}</title><style>${STYLE}</style></head><body>`,
    `<h1>Log analysis</h1><p class="verdict">${escapeMarkup(answer.verdict)}</p>`,
    `<p>${escapeMarkup(`${counted(summary.files, 'file')} under ${answer.root}, ${counted(summary.lines, 'line')}, ${counted(summary.events, 'record')}${summary.start ? `, ${summary.start} to ${summary.end ?? '?'}` : ''}`)}</p>`,
    listHtml((answer.next_steps ?? []).map(stepText)),
    ...answer.findings.map(findingHtml),
    tableHtml('What changed', ['Time', 'Change', 'Count', 'Nodes', 'Location', 'Line'], changes),
    tableHtml(
      'All other lines',
      ['One of each template'],
      (answer.other_lines ?? []).map((line) => [line]),
    ),
    tableHtml('Connection problems', ['From', 'To', 'Problem', 'Count', 'First', 'Last'], peers),
    tableHtml('Timeline', ['Time', 'Node', 'Event', 'Finding or line'], timeline),
    tableHtml('Alternatives', ['Pattern', 'Where', 'Status', 'Why', 'How to distinguish'], others),
    tableHtml('Nodes', ['Node', 'Files', 'Lines', 'Errors', 'Warnings', 'From', 'To'], nodes),
    tableHtml('Templates', ['Type', 'Count', 'Template', 'First', 'Nodes'], templates),
    baselineHtml(answer.baseline),
    tableHtml(
      'Warnings',
      ['Warning'],
      (answer.warnings ?? []).map((warning) => [warning]),
    ),
    tableHtml(
      'Left out',
      ['What', 'Count'],
      (answer.omissions ?? []).map(({ what, count }) => [what, count ?? '']),
    ),
    '</body></html>\n',
  ]
    .filter((part) => part !== '')
    .join('\n');
}

function baselineHtml(baseline: AnalysisAnswer['baseline']): string {
  if (baseline === undefined) return '';
  const place = (row: { template: string; first: { file: string; line: number }; nodes: string[] }) => [
    row.template,
    `${row.first.file}:${row.first.line}`,
    row.nodes.join(', '),
  ];
  const counts = (['gone', 'surging', 'fading'] as const).flatMap((list) =>
    (baseline[list] ?? []).map((row) => [list, row.expected, row.count, `G² ${row.g2}`, ...place(row)]),
  );
  const latencies = (baseline.latencies ?? []).map((row) => [
    `${row.z > 0 ? 'longer' : 'shorter'} ${row.field}`,
    `p50 ${row.baseline_p50_ms} ms, p95 ${row.baseline_p95_ms} ms`,
    `p50 ${row.p50_ms} ms, p95 ${row.p95_ms} ms`,
    `z ${row.z}`,
    ...place(row),
  ]);
  return [
    `<h2>Baseline comparison</h2><p>${escapeMarkup(`${baseline.summary} (baseline in ${baseline.root})`)}</p>`,
    tableHtml(
      'Changes',
      ['Change', 'Expected', 'Observed', 'Statistic', 'Template', 'First', 'Nodes'],
      [...counts, ...latencies],
      'h3',
    ),
  ].join('');
}

function findingHtml(finding: Finding): string {
  const cause =
    finding.caused_by && finding.caused_by.length > 0 ? ` of ${finding.caused_by.join(', ')}` : '';
  const facts = `${finding.pattern} (${finding.category}), ${finding.role}${cause}, confidence ${finding.confidence.toFixed(2)}${describeTimeSpan(finding)}`;
  const rows = finding.evidence.map((line) => [
    `${line.file}:${line.line}`,
    line.time ?? '',
    line.note === undefined ? line.node : `${line.node} (${line.note})`,
    line.record === undefined ? line.text : `${line.text} (in record: ${line.record})`,
  ]);
  return [
    `<section class="finding"><h2>${escapeMarkup(finding.id)} <span class="badge ${finding.severity}">${finding.severity}</span> ${escapeMarkup(finding.title)}</h2>`,
    `<p>${escapeMarkup(facts)}<br>Fault on: ${escapeMarkup(finding.culprits.join(', '))}<br>Affected: ${escapeMarkup(finding.nodes.join(', '))}</p>`,
    `<p>${escapeMarkup(finding.summary)}</p>`,
    tableHtml(
      'Occurrences',
      ['From', 'To'],
      (finding.occurrences ?? []).map((each) => [each.start, each.end ?? 'the end of the logs']),
      'h3',
    ),
    tableHtml(
      `Evidence (${countedOf(rows.length, finding.evidence_count, 'line')})`,
      ['Location', 'Time', 'Node', 'Line'],
      rows,
      'h3',
    ),
    listHtml([
      ...(finding.recommendations ?? []).map((advice) => `Do: ${advice}`),
      ...(finding.verify ?? []).map((check) => `Verify: ${check}`),
      ...(finding.next_steps ?? []).map(stepText),
    ]),
    '</section>',
  ].join('');
}

function stepText(step: NextStep): string {
  return `${step.why}: ${PLAIN_STYLE.call(step)}`;
}

function listHtml(items: readonly string[]): string {
  return items.length === 0
    ? ''
    : `<ul>${items.map((item) => `<li>${escapeMarkup(item)}</li>`).join('')}</ul>`;
}

function tableHtml(
  title: string,
  heads: readonly string[],
  rows: readonly (readonly (string | number)[])[],
  tag: 'h2' | 'h3' = 'h2',
): string {
  if (rows.length === 0) return '';
  const head = heads.map((text) => `<th>${escapeMarkup(text)}</th>`).join('');
  const body = rows.map(
    (row) => `<tr>${row.map((cell) => `<td><code>${escapeMarkup(String(cell))}</code></td>`).join('')}</tr>`,
  );
  return `<${tag}>${escapeMarkup(title)}</${tag}><table><tr>${head}</tr>${body.join('\n')}</table>`;
}
