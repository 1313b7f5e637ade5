/** The findings on the page. Its other rows tell the facts, so a concise page only adds their names. */

import { distinct } from '../../common/collections.ts';
import { listAndCount } from '../../common/shorten.ts';
import type { FindingRow } from '../answer-schema.ts';
import { CONFIDENCE } from '../findings/finding.ts';
import type { Diagnosis } from './diagnosis.ts';
import type { PageRow } from './page-rows.ts';
import { cite } from './row-writer.ts';

const NAMED = { causes: 2, effects: 2, culprits: 2 };
const MAX_CULPRITS_CHARS = 40;

/** `Fits: network-partition (db-3), then quorum-loss`. Undefined if it would add nothing to the verdict. */
export function namesOfFindings({ listing, alternative, verification }: Diagnosis): string | undefined {
  if (listing.isFull || verification) return undefined;
  const named = listing.rows.filter(
    ({ role, pattern }) => role !== 'background' && pattern !== 'program-error',
  );
  const ids = new Set(named.map(({ id }) => id));
  const causes = named.filter(({ caused_by = [] }) => !caused_by.some((id) => ids.has(id)));
  // Beside a better finding, a lead is not worth its room.
  const told = causes.filter(({ confidence }, i) => i === 0 || confidence > CONFIDENCE.lead);
  const items = told.map((cause) => {
    const effects = named
      .filter(({ caused_by }) => caused_by?.includes(cause.id))
      .map(({ pattern }) => pattern);
    const sequel = effects.length > 0 ? `, then ${distinct(effects).slice(0, NAMED.effects).join(', ')}` : '';
    if (cause.confirmed) return sequel && cause.pattern + sequel;
    return nameOf(cause, cause.id === 'F1' ? alternative?.pattern : undefined) + sequel;
  });
  const list = distinct(items.filter(Boolean));
  if (list.length === 0) return undefined;
  const more =
    list.length > NAMED.causes ? `; ${list.length - NAMED.causes} more with "detail" set to full` : '';
  const tell = alternative && told[0]?.id === 'F1' && !told[0].confirmed ? ` ${alternative.would_tell}` : '';
  return `Fits: ${list.slice(0, NAMED.causes).join('; ')}${more}.${tell}`;
}

function nameOf(
  { pattern, culprits, confidence, role }: FindingRow,
  alternative: string | undefined,
): string {
  const doubt = role === 'risk' ? 'a risk of ' : confidence === CONFIDENCE.lead ? 'perhaps ' : '';
  const names = listAndCount(culprits, NAMED.culprits);
  const place = names !== '' && names.length <= MAX_CULPRITS_CHARS ? ` (${names})` : '';
  return `${doubt}${pattern}${alternative ? ` or ${alternative}` : ''}${place}`;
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
