/**
 * Builds the answer of `find_differences` from a comparison, and fits it to `max_bytes`. Each row is one
 * difference between the bad group and the good group. A unit is one member of a group: a run, a stretch of
 * time or a request. A kind is one type of line, span or metric. Folded rows merely follow from an earlier
 * row, and are listed only if the caller raises `limit`.
 */

import { withoutDefaults } from '#common/arguments';
import type { Omission } from '#common/omission';
import { counted } from '#common/plural';
import { jsonBytes } from '#common/safety/safe-output';
import { MAX_ANSWER_BYTES } from '#common/size/fit-to-size';
import {
  DEFAULT_ROWS,
  type DifferenceAnswer,
  type DifferenceArguments,
  findDifferencesInput,
} from './arguments.ts';
import type { Comparison } from './compare.ts';
import { MIN_GAP } from './contrast.ts';
import type { ContrastRow } from './rows.ts';

interface Compared extends Pick<DifferenceAnswer, 'root' | 'unit'> {
  readonly comparison: Comparison;
  /** What was not read, as clauses. */
  readonly gaps: readonly string[];
  readonly warnings: readonly string[];
}

const MAX_WARNINGS = 3;
/** For a longer quote, the verdict gives the file and line instead of the text. */
const MAX_QUOTE_CHARS = 240;
/**
 * A larger follow-up call is left out, since repeating the caller's paths would take the room of the rows.
 */
const MAX_CALL_BYTES = 400;

export function buildAnswer(outcome: Compared, args: DifferenceArguments): DifferenceAnswer {
  const { root, unit, comparison } = outcome;
  const { folded = [] } = comparison;
  const listed = args.limit > DEFAULT_ROWS ? [...comparison.rows, ...folded] : comparison.rows;
  const rows = listed.slice(0, args.limit).map((make) => make());
  const unpaired =
    comparison.unpaired > 0 &&
    `The order of ${counted(comparison.unpaired, 'kind')} was not compared: there are too many.`;
  const all = [...(unpaired ? [unpaired] : []), ...outcome.warnings];
  const warnings = all.slice(0, MAX_WARNINGS);
  const verdict = verdictOf(outcome, rows[0]);
  const wider = { ...withoutDefaults(findDifferencesInput, args), limit: 50, max_bytes: MAX_ANSWER_BYTES };
  const see = jsonBytes(wider) <= MAX_CALL_BYTES && { see: { tool: 'find_differences', arguments: wider } };
  const build = (): DifferenceAnswer => {
    const omissions: Omission[] = [
      {
        what: 'differences (raise "limit" and "max_bytes")',
        count: comparison.rows.length + folded.length - rows.length,
        ...see,
      },
      { what: 'warnings', count: all.length - warnings.length },
    ].filter(({ count }) => count > 0);
    return { verdict, root, unit, groups: comparison.groups, differences: rows, warnings, omissions };
  };
  while (jsonBytes(build()) > args.max_bytes && rows.length + warnings.length > 0)
    (warnings.length > 1 || rows.length === 0 ? warnings : rows).pop();
  return build();
}

const NOUNS: Record<DifferenceAnswer['unit'], [one: string, many: string]> = {
  folder: ['run', 'runs'],
  file: ['run', 'runs'],
  request: ['request', 'requests'],
  time: ['stretch of time', 'stretches of time'],
};

function describeRow({ what, bad, good, text, file, line }: ContrastRow): string {
  return `${what}, ${bad} against ${good}${text.length > MAX_QUOTE_CHARS ? `, at ${file}:${line}` : `: "${text}"`}`;
}

function verdictOf({ unit, comparison, gaps }: Compared, first: ContrastRow | undefined): string {
  const { groups, rows, folded = [], detectable, tested, unmeasured, hasOnlyUntested } = comparison;
  const missing = [
    ...gaps,
    ...(unmeasured > 0 ? [`the time budget left ${counted(unmeasured, 'kind')} out`] : []),
  ];
  const [one, many] = NOUNS[unit];
  const between =
    unit === 'time'
      ? 'the two periods'
      : `${counted(groups.bad, `bad ${one}`, `bad ${many}`)} and ${counted(groups.good, 'good one')}`;
  const least = Math.max(detectable ?? 0, Math.ceil(MIN_GAP * tested));
  const part =
    tested === groups.bad ? `${least} of the ${tested}` : `${Math.ceil((100 * least) / tested)}% of the`;
  const sentences = [
    missing.length > 0 && `Partial result: ${missing.slice(0, 2).join('; ')}`,
    first && hasOnlyUntested
      ? `No difference between ${between} passes the test. ${counted(rows.length, 'rare line differs', 'rare lines differ')}, which may be chance`
      : first
        ? `${counted(rows.length + folded.length, 'difference')} between ${between}${folded.length > 0 ? `, folded into ${counted(rows.length, 'row')}` : ''}. First: ${describeRow(first)}`
        : `Nothing ${missing.length > 0 ? 'that was read ' : ''}separates ${between}`,
    detectable === undefined
      ? `There are too few ${unit === 'time' ? 'records with a time' : many} for a test, so the groups were compared directly${first ? ' and any row may be chance' : ''}`
      : !first &&
        missing.length === 0 &&
        `The test detects a kind of line that is in ${part} bad ${many} and in no good one. It can miss a value, an order or a delay`,
  ];
  return sentences.flatMap((sentence) => (sentence ? `${sentence}.` : [])).join(' ');
}
