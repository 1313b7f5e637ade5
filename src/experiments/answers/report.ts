/** The report of a search: each failing run beside a passing one. */

import { basename } from 'node:path';
import { formatFault } from '#common/fault';
import { sanitize } from '#common/safety/safe-output';
import { type Block, type PageDocument, section } from '#reports/document';
import { renderHtmlPage } from '#reports/html';
import { renderMarkdownPage } from '#reports/markdown';
import { formatStep, type SequenceChart } from '#reports/sequence-chart';
import type { Found } from '../strategies/findings.ts';
import { counterpart, explain } from './explain.ts';
import {
  describeIntolerance,
  describeRates,
  describeUnconfirmed,
  type Finding,
  type SearchAnswer,
} from './search-answer.ts';

export function renderReport(answer: SearchAnswer, found: readonly Found[], isHtml: boolean): string {
  const { verdict, failures, unconfirmed, intolerant } = answer;
  const document: PageDocument = sanitize({
    title: failures.length > 0 ? 'A failure on demand' : 'A search without a result',
    blocks: [
      { paragraph: verdict, lead: failures.length > 0 ? 'critical' : 'info' },
      ...failures.flatMap((finding) =>
        found.flatMap((proof) => (proof.group === basename(finding.folder) ? blocksOf(finding, proof) : [])),
      ),
      ...section('Failures that were seen, but not proved', 2, [
        { list: unconfirmed.map(describeUnconfirmed) },
      ]),
      ...section('Failures of nearly any delay', 2, [{ list: intolerant.map(describeIntolerance) }]),
    ],
  });
  return isHtml ? renderHtmlPage(document, 'experiment') : renderMarkdownPage(document);
}

function blocksOf(finding: Finding, { example, controls }: Found): Block[] {
  const passing = controls.find(({ failure }) => failure === undefined);
  const steps = passing ? counterpart(example, passing) : [];
  const data: SequenceChart = {
    runs: [
      {
        title: 'With the fault: it fails',
        hasFailed: true,
        steps: explain(example).steps,
      },
      ...(steps.length > 0 ? [{ title: 'Without it: it passes', hasFailed: false, steps }] : []),
    ],
  };
  const asList = (lines: readonly string[]): Block => ({ list: lines.map((code) => ({ code })) });
  return section(finding.failure, 2, [
    ...(finding.order === undefined ? [] : [{ paragraph: finding.order }]),
    {
      paragraph: [
        ...finding.faults.flatMap((fault) => [{ code: formatFault(fault) }, ' ']),
        describeRates(finding),
      ],
    },
    { chart: 'sequence', label: 'The messages of a failing run, beside those of a passing one', data },
    { folded: [asList(finding.sequence)], summary: 'The failing run as text' },
    { folded: [asList(steps.map(formatStep))], summary: 'A passing run as text' },
    {
      command: finding.command,
      why: ['These runs are recorded in ', { code: finding.folder }, '. To repeat them:'],
    },
  ]);
}
