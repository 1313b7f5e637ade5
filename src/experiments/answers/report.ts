/** The report of a search: each failing run beside a passing one. */

import { join } from 'node:path';
import { formatFault } from '#common/fault';
import { sanitize } from '#common/safety/safe-output';
import { type Block, type PageDocument, section } from '#reports/document';
import { renderHtmlPage } from '#reports/html';
import { renderMarkdownPage } from '#reports/markdown';
import { formatStep, type SequenceChart } from '#reports/sequence-chart';
import type { Found } from '../strategies/findings.ts';
import { counterpart, explain } from './explain.ts';
import { withoutKnownSecrets } from './known-secrets.ts';
import type { Finding, SearchAnswer } from './search-answer.ts';
import {
  describeIntolerance,
  describeRates,
  describeUnconfirmed,
  describeUntried,
  tableOf,
} from './search-text.ts';

const TITLES = {
  found: 'A failure on demand',
  'nothing found': 'A search that found nothing',
  inconclusive: 'An inconclusive search',
};

/**
 * @param found the proofs whose runs are in memory, and recorded in subfolders of `out`. A proof from before the search
 * was resumed is not among them, and gets no chart.
 */
export function renderReport(
  answer: SearchAnswer,
  found: readonly Found[],
  out: string,
  isHtml: boolean,
): string {
  const { verdict, outcome, points, failures, unconfirmed, intolerant, resume_command: resume } = answer;
  const proofOf = ({ folder }: Finding): Found | undefined =>
    found.find(({ group }) => join(out, group) === folder);
  const { head, rows } = tableOf(failures);
  const document: PageDocument = sanitize({
    title: outcome === undefined ? 'A search without a result' : TITLES[outcome],
    blocks: [
      {
        paragraph: verdict,
        lead: outcome === 'found' ? 'critical' : outcome === 'nothing found' ? 'info' : 'medium',
      },
      ...(rows.length > 0 ? [{ head, table: rows }] : []),
      ...failures.flatMap((finding) => blocksOf(finding, proofOf(finding))),
      ...section('Failures that were seen, but not proved', 2, [
        { list: unconfirmed.map(describeUnconfirmed) },
      ]),
      ...section('Failures of long delays, or of nearly any', 2, [
        { list: intolerant.map(describeIntolerance) },
      ]),
      ...section('What is left', 2, [
        ...(failures.length === 0 && points.untried.length > 0
          ? [{ paragraph: describeUntried(points) }]
          : []),
        ...(resume === undefined ? [] : [{ command: resume, why: ['To go on with the search:'] }]),
      ]),
    ],
  });
  const safe = withoutKnownSecrets(document);
  return isHtml ? renderHtmlPage(safe, 'experiment') : renderMarkdownPage(safe);
}

function blocksOf(finding: Finding, proof: Found | undefined): Block[] {
  return section(finding.failure, 2, [
    ...[finding.late, finding.order].flatMap((paragraph) => (paragraph === undefined ? [] : { paragraph })),
    {
      paragraph: [
        ...finding.faults.flatMap((fault) => [{ code: formatFault(fault) }, ' ']),
        describeRates(finding),
      ],
    },
    ...(proof ? chartOf(finding, proof) : [asList(finding.sequence)]),
    {
      command: finding.command,
      why: ['These runs are recorded in ', { code: finding.folder }, '. To repeat them:'],
    },
  ]);
}

function chartOf({ sequence }: Finding, { example, controls }: Found): Block[] {
  const passing = controls.find(({ failure }) => failure === undefined);
  const steps = passing ? counterpart(example, passing) : [];
  const data: SequenceChart = {
    runs: [
      {
        title: 'With the fault: it fails',
        hasFailed: true,
        steps: explain({ example, controls }).steps,
      },
      ...(steps.length > 0 ? [{ title: 'Without it: it passes', hasFailed: false, steps }] : []),
    ],
  };
  return [
    { chart: 'sequence', label: 'The messages of a failing run, beside those of a passing one', data },
    { folded: [asList(sequence)], summary: 'The failing run as text' },
    { folded: [asList(steps.map(formatStep))], summary: 'A passing run as text' },
  ];
}

function asList(lines: readonly string[]): Block {
  return { list: lines.map((code) => ({ code })) };
}
