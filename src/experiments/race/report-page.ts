/**
 * Renders the report of `dsdebug race` as an HTML or Markdown page, with the steps and outcomes of each order that
 * failed.
 */

import { type PageDocument, section } from '#reports/document';
import { renderHtmlPage } from '#reports/html';
import { renderMarkdownPage } from '#reports/markdown';
import type { RaceReport } from './types.ts';

const HEADS = {
  found: { title: 'Two commands that race', lead: 'critical' },
  passed: { title: 'Two commands that passed every order', lead: 'info' },
  incomplete: { title: 'An incomplete race', lead: 'medium' },
} as const;

/** @param commands the raced commands without their secrets, each after its name */
export function renderRacePage(
  { verdict, text, findings }: RaceReport,
  commands: readonly string[],
  isHtml: boolean,
): string {
  const [headline = '', ...lines] = text.split('\n');
  const asList = (rows: readonly string[]): { list: { code: string }[] } => ({
    list: rows.map((code) => ({ code })),
  });
  const document: PageDocument = {
    title: HEADS[verdict].title,
    blocks: [
      { paragraph: headline, lead: HEADS[verdict].lead },
      asList(commands),
      ...findings.flatMap(({ schedule, outcome, serial, sequence }) =>
        section(['The order ', { code: schedule }], 2, [
          asList(sequence),
          {
            head: ['order', 'outcome'],
            table: Object.entries({ [schedule]: outcome, ...serial }).map(([order, one]) => [
              { code: order },
              { code: JSON.stringify(one) },
            ]),
          },
        ]),
      ),
      // The sections above already show the indented lines, and lines that end in a colon only introduce those.
      ...section('Notes', 2, [
        { list: lines.filter((line) => !line.startsWith(' ') && !line.endsWith(':')) },
      ]),
    ],
  };
  return isHtml ? renderHtmlPage(document, 'experiment') : renderMarkdownPage(document);
}
