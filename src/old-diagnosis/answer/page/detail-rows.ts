/** The rows that only a longer page has: all findings with their evidence and advice, and the other lists. */

import { counted } from '../../../common/plural.ts';
import { MAX_QUOTE_CHARS, quoteLine } from '../../../common/safety/quote-line.ts';
import { listAndCount } from '../../../common/shorten.ts';
import { describeEnding, describeRole } from '../explain/fragments.ts';
import { describeService } from '../explain/requests.ts';
import type { Analysis, Finding } from '../types.ts';
import type { PageRow } from './page-rows.ts';
import { describeEvidence, LATE, listRows, timeIn } from './page-rows.ts';

/** The findings take turns with the leading changes. The lists follow, a row of each at a time. */
export function detailRows(analysis: Analysis): PageRow[] {
  const { findings, summary, baseline, otherLines = [] } = analysis;
  const at = (time: string): string => timeIn(analysis, time);
  const { gone = [], surging = [], fading = [], latencies = [] } = baseline ?? {};
  const lists: Record<string, readonly string[]> = {
    Alternative: (analysis.ruled_out ?? []).map(
      ({ pattern, culprits, status, why, would_tell: test }) =>
        `${pattern}${culprits?.length ? ` on ${culprits.join(', ')}` : ''} (${status}): ${why}. To distinguish: ${test}`,
    ),
    Connection: (analysis.peers ?? []).map(
      ({ from, to, problem, count, time, last }) =>
        `${from} to ${to}: ${problem} ${count}x${time ? ` ${at(time)}` : ''}${last ? `-${at(last)}` : ''}`,
    ),
    Service: (analysis.services ?? []).map(describeService),
    Baseline: [
      ...(baseline
        ? [`${baseline.summary} (in ${baseline.root}; its counts are scaled by ${baseline.scale})`]
        : []),
      ...[...gone, ...surging, ...fading].map(
        ({ count, expected, template, first }) =>
          `${count}x, expected ${expected}: ${template}  ${first.file}:${first.line}`,
      ),
      ...latencies.map(
        ({ template, field, first, ...row }) =>
          `${field} p50 ${row.baseline_p50_ms} -> ${row.p50_ms} ms, p95 ${row.baseline_p95_ms} -> ${row.p95_ms} ms: ${template}  ${first.file}:${first.line}`,
      ),
    ],
    Event: (analysis.timeline ?? []).flatMap(({ time, node, event, file, line }) =>
      file === undefined ? [] : `${at(time)} ${node} ${event}  ${file}:${line}`,
    ),
    Node: summary.nodes.map((node) => {
      const { lines, errors, warnings, start, end, silence } = node;
      const counts = [counted(lines, 'line'), counted(errors, 'error'), counted(warnings, 'warning')].join(
        ', ',
      );
      const gap = silence ? `; silent ${at(silence.start)}-${at(silence.end)}` : '';
      return `${node.node} (${listAndCount(node.files, 3)}): ${counts}${start && end ? `, ${at(start)}-${at(end)}` : ''}${gap}${describeEnding(node)}`;
    }),
    Format: summary.formats.map(({ format, lines }) => `${format}, ${counted(lines, 'line')}`),
    'Other line': otherLines,
  };
  return [
    ...findings.flatMap((finding, i) => findingRows(analysis, finding, i)),
    ...Object.entries(lists).flatMap(([label, texts], order) =>
      listRows(
        'details',
        texts.map((text) => `${label}: ${quoteLine(text, 2 * MAX_QUOTE_CHARS)}`),
        [25, 4],
        { noun: 'detail', order },
      ),
    ),
  ];
}

function findingRows(analysis: Analysis, finding: Finding, order: number): PageRow[] {
  const {
    id,
    title,
    summary,
    severity,
    pattern,
    confidence,
    culprits,
    evidence,
    evidence_count: count,
  } = finding;
  const { recommendations = [], verify: [fixed, sideEffects] = [] } = finding;
  const where = culprits.length > 0 ? ` on ${listAndCount(culprits, 6)}` : '';
  const facts = `${severity} ${pattern}${where}, ${describeRole(finding, analysis.findings)}, confidence ${confidence.toFixed(2)}`;
  const first = 8 + 4 * order;
  const advice = [
    ...recommendations.map((text) => `  Do: ${text}`),
    ...(fixed ? [`  Verify: ${fixed}`] : []),
    ...(sideEffects ? [`  Watch for: ${sideEffects}`] : []),
  ];
  const lines = evidence.map((line) => `  ${describeEvidence(analysis, line)}`);
  const head = `${id} ${quoteLine(title)} (${facts}, ${counted(count, 'line')}). ${quoteLine(summary, 3 * MAX_QUOTE_CHARS)}`;
  return [
    ...listRows('findings', [head], [first, 0], { noun: 'finding', order }),
    ...listRows('findings', lines, [first + 1, order === 0 ? 5 : 20], {
      noun: 'evidence line',
      order: order + 0.3,
    }),
    ...listRows('findings', advice, [first + (order === 0 ? 4 : LATE), 4], { order: order + 0.6 }),
  ];
}
