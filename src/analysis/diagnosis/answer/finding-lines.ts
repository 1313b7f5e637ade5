/**
 * Writes the findings (the problems that have a name) on the page, which is a diagnosis as plain text. The
 * other rows state the facts, so a concise page adds only the names of the findings.
 */

import { distinct } from '#common/collections';
import { listAndCount } from '#common/shorten';
import type { FindingRow } from '../answer-schema.ts';
import { CONFIDENCE } from '../problems/problem.ts';
import type { Diagnosis } from './diagnosis.ts';
import type { PageRow } from './page-rows.ts';
import { cite } from './row-writer.ts';

const NAMED = { causes: 2, effects: 2, culprits: 2 };

/** `Fits: network-partition (db-3), then stale-leader`. Only the names on which two sources agree are given. */
export function namesOfFindings({ listing, verification }: Diagnosis): string | undefined {
  if (listing.isFull || verification) return undefined;
  const named = listing.rows.filter(
    ({ role, confidence }) => role !== 'background' && confidence === CONFIDENCE.agreed,
  );
  const ids = new Set(named.map(({ id }) => id));
  const causes = named.filter(({ caused_by = [] }) => !caused_by.some((id) => ids.has(id)));
  const items = causes.flatMap(({ id, pattern, culprits, confirmed }) => {
    const effects = named.filter(({ caused_by }) => caused_by?.includes(id)).map((effect) => effect.pattern);
    const sequel = effects.length > 0 ? `, then ${distinct(effects).slice(0, NAMED.effects).join(', ')}` : '';
    const place = culprits.length > 0 ? ` (${listAndCount(culprits, NAMED.culprits)})` : '';
    // The verdict has named it already.
    return confirmed && !sequel ? [] : pattern + place + sequel;
  });
  const list = distinct(items);
  const more =
    list.length > NAMED.causes ? `; ${list.length - NAMED.causes} more with "detail" set to full` : '';
  return list.length > 0 ? `Fits: ${list.slice(0, NAMED.causes).join('; ')}${more}.` : undefined;
}

/** With `detail: full`: every finding with its evidence and advice, and the alternatives to the first. */
export function findingRows({ listing, ruledOut }: Diagnosis): { first: PageRow[]; further: PageRow[] } {
  const alternatives = ruledOut.map(
    ({ status, pattern, would_tell }) => `${pattern} is ${status}: ${would_tell}`,
  );
  const rows = (listing.isFull ? listing.rows : []).flatMap((finding) => [
    { isHead: true, text: headOf(finding) },
    ...[
      ...finding.evidence.map((line) => cite(line.text, line)),
      ...(finding.recommendations ?? []).map((step) => `To do: ${step}`),
      ...(finding.id === 'F1' ? alternatives : []),
    ].map((text) => ({ isHead: false, text: `- ${text}` })),
  ]);
  const rowsOf = (areHeads: boolean): PageRow[] =>
    rows.flatMap(({ isHead, text }, order): PageRow | [] =>
      isHead === areHeads
        ? { section: 'findings', order, isEssential: false, noun: 'fact', text: () => text }
        : [],
    );
  return { first: rowsOf(true), further: rowsOf(false) };
}

function headOf({ id, pattern, severity, confidence, role, caused_by = [], title }: FindingRow): string {
  const standing =
    role === 'root-cause' ? '' : `, ${caused_by.length > 0 ? `follows from ${caused_by.join(', ')}` : role}`;
  return `${id} ${pattern} (${severity}, confidence ${confidence}${standing}): ${title}`;
}
