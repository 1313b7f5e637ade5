/**
 * Builds the parts of a report about findings (problems that fit a failure pattern): their impact, their
 * evidence, and what to do about them. A lead is a possible root cause that is not confirmed.
 */

import { countedOf } from '#common/plural';
import { inPlainTerms } from '#common/safety/command-line';
import { type Block, type Detail, type Inline, section, type Text } from '#reports/document';
import type { FindingRow, RuledOutRow } from '../answer-schema.ts';
import { describePeriod, isFailure, listNames, type ReportDraft, roleOf } from './draft.ts';

/** The lines of a finding that its dialog shows in context. */
const LINES_IN_CONTEXT = 6;

export function impactTable(draft: ReportDraft): Block {
  const table = draft.answer.findings
    .filter(isFailure)
    .map((finding): Text[] => [
      [{ link: finding.id, opens: finding.id }, ` ${finding.title}`],
      roleOf(finding),
      { badge: finding.severity, tone: finding.severity },
      describePeriod(finding, draft),
      listNames(finding.nodes),
    ]);
  return { head: ['Finding', 'Role', 'Severity', 'When', 'Affected nodes'], table };
}

export function findingSections(draft: ReportDraft): Block[] {
  const having = (...roles: ReturnType<typeof roleOf>[]): Block[] =>
    draft.answer.findings
      .filter((finding) => roles.includes(roleOf(finding)))
      .flatMap((finding) =>
        section(`${finding.id} ${finding.title}`, 3, [
          ...describeFinding(finding, draft),
          {
            lines: finding.evidence.map((line) => ({
              source: sourceOf(line, draft),
              text: { code: line.text },
            })),
          },
        ]),
      );
  const causes = having('root-cause');
  return [
    ...section(
      'Root cause',
      2,
      causes.length > 0 ? causes : [{ paragraph: 'No root cause was identified.' }],
    ),
    ...section('Unconfirmed leads', 2, having('lead')),
    ...section('Other findings', 2, having('consequence', 'risk', 'background')),
    ...section('Alternatives that were ruled out', 2, [alternatives(draft, 'ruled out')]),
  ];
}

export function findingDetail(finding: FindingRow, draft: ReportDraft): Detail {
  const lines = finding.evidence
    .slice(0, LINES_IN_CONTEXT)
    .flatMap((line): Block[] => [{ paragraph: sourceOf(line, draft) }, draft.lines.block(line)]);
  return {
    id: finding.id,
    title: `${finding.id} ${finding.title}`,
    blocks: [...describeFinding(finding, draft), ...lines],
  };
}

export function recommendations({ answer }: ReportDraft): Block[] {
  return answer.findings.flatMap((finding) => {
    const condition = roleOf(finding) === 'lead' ? 'If confirmed: ' : '';
    const list = (finding.recommendations ?? []).map(inPlainTerms);
    return section(`${condition}${finding.id} ${finding.title}`, 3, [{ list, isTasks: true }]);
  });
}

export function alternatives({ answer }: ReportDraft, status: RuledOutRow['status']): Block {
  const list = (answer.ruled_out ?? [])
    .filter((row) => row.status === status)
    .map(
      ({ pattern, culprits = [], why, would_tell: test }): Text => [
        { strong: culprits.length > 0 ? `${pattern} on ${listNames(culprits)}` : pattern },
        `: ${why}. To tell them apart: ${test}`,
      ],
    );
  return { list };
}

function describeFinding(finding: FindingRow, draft: ReportDraft): Block[] {
  const { severity, pattern, culprits, confidence, evidence, evidence_count: count } = finding;
  const facts = [
    culprits.length > 0 ? `${pattern} on ${listNames(culprits)}` : pattern,
    roleOf(finding),
    `confidence ${confidence}`,
    describePeriod(finding, draft),
    count > evidence.length && `${countedOf(evidence.length, count, 'line')} quoted`,
  ];
  return [
    { paragraph: [{ badge: severity, tone: severity }, { faint: ` ${facts.filter(Boolean).join(', ')}` }] },
    { paragraph: inPlainTerms(finding.summary) },
  ];
}

function sourceOf(line: FindingRow['evidence'][number], { clock, lines }: ReportDraft): Inline[] {
  return [lines.link(line), { faint: ` ${[clock(line.time), line.node].filter(Boolean).join(' ')}` }];
}
