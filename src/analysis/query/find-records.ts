/**
 * Checks whether the current logs contain the lines that are stored in memories (notes on past investigations), so that
 * the diagnosis can tell whether a past incident has recurred. Each such line is a *wanted record*: a test on a
 * record's text, and words that any match must contain. All of them are looked for in one pass over the logs, and then
 * in saved state, such as `kubectl` output.
 *
 * A *row* is a log record's index in the table. A *form* is the records that differ only in their *slots*, or variable
 * parts, so one *miss* (a row that has the words but fails the test) can often rule out a whole form.
 */

import { once } from '#common/once';
import { readLines } from '#formats/files/read-lines';
import { ownLine } from '#formats/logs/fields/record-values';
import type { WantedRecord } from '#formats/logs/templates/fingerprint';
import { recordBody } from '#telemetry/table/record-body';
import type { Form } from '#telemetry/table/table';
import type { TableAccess } from '#telemetry/table/table-access';
import { ByteSearch } from './byte-search.ts';

/** A row is parsed only if its bytes have the longest words of a wanted record, up to this many. */
const SCREENING_WORDS = 4;
/** The search for a record is given up after this many rows that have its words and fail its test. */
const MAX_MISSES = 5_000;
/** Each part of a record's searched text is cut to this length, which bounds the cost of testing a huge record. */
const MAX_TEXT_CHARS = 100_000;

/** All that a row's record says, not masked: its line as written and as answers quote it, and its further lines. */
export function searchedText({ reader, loaded }: TableAccess, row: number): string {
  const event = reader.event(row);
  const { status } = loaded.table.formOf(row);
  const { rest = [] } = event.own ?? event;
  return [status && `status=${status}`, recordBody(event), ownLine(event), rest.join('\n')]
    .flatMap((part) => (part ? part.slice(0, MAX_TEXT_CHARS) : []))
    .join('\n');
}

/**
 * Where a record was found: a row, or `state` for a line in a file of saved state. `unknown` means that the time ran
 * out, or that the search was given up after `MAX_MISSES` rows.
 */
type Found = number | 'state' | 'absent' | 'unknown';

/**
 * The first occurrence of each wanted record.
 * @throws the reason of the signal when aborted
 */
export async function findRecords(access: TableAccess, wanted: readonly WantedRecord[]): Promise<Found[]> {
  const found = await findRows(access, wanted);
  const { signal, deadlineMs = Infinity } = access.context;
  // Of a file of saved state, the table has only the events, so the file is read line by line.
  for (const file of access.loaded.inputs.files.filter(({ state }) => state !== undefined)) {
    if (!found.includes('absent')) break;
    if (performance.now() > deadlineMs)
      return found.map((result) => (result === 'absent' ? 'unknown' : result));
    const visit = (line: string): void => {
      const lowerCase = line.toLowerCase();
      for (const [i, { writtenWords, test }] of wanted.entries())
        if (found[i] === 'absent' && writtenWords.every((word) => lowerCase.includes(word)) && test(line))
          found[i] = 'state';
    };
    await readLines(file, visit, { ...(signal && { signal }) });
  }
  return found;
}

async function findRows(access: TableAccess, wanted: readonly WantedRecord[]): Promise<Found[]> {
  if (wanted.length === 0) return [];
  const { table } = access.loaded;
  const searches = wanted.map((record) => {
    const words = record.writtenWords.toSorted((a, b) => b.length - a.length).slice(0, SCREENING_WORDS);
    const screens = words.map((word) => new ByteSearch(access, [word]));
    return { record, longest: words[0] ?? '', screens, missedForms: new Set<Form>(), misses: 0 };
  });
  const results = new Map<(typeof searches)[number], number | 'unknown'>();
  let open = searches;
  const screenOfOpen = (): ByteSearch =>
    new ByteSearch(
      access,
      open.map(({ longest }) => longest),
    );
  let anyOpen = screenOfOpen();
  const visited = await access.forEach({ first: 0, end: table.rows }, (row) => {
    if (open.length === 0 || !anyOpen.mayMatch(row)) return;
    const form = table.formOf(row);
    const text = once(() => searchedText(access, row));
    for (const search of open) {
      const { record, screens, missedForms } = search;
      if (missedForms.has(form) || !screens.every((screen) => screen.mayMatch(row))) continue;
      if (record.test(text())) results.set(search, row);
      else if (!record.dependsOnValues && hasFixedWords(form)) missedForms.add(form);
      else if (++search.misses >= MAX_MISSES) results.set(search, 'unknown');
    }
    if (open.length + results.size === searches.length) return;
    open = open.filter((search) => !results.has(search));
    anyOpen = screenOfOpen();
  });
  return searches.map((search) => results.get(search) ?? (visited < table.rows ? 'unknown' : 'absent'));
}

/**
 * Whether the records of a form differ only in numbers and words with a digit, so that one miss rules out the form for
 * a test that ignores such values. The slots show this only if they describe each record in full: the record is one
 * line of fixed words and slots (`isScanned`), the form is not the catch-all for unrelated records beyond the limit on
 * forms (`isOverflow`), and no further lines follow, such as a stack trace (`hasRest`). In addition, no slot may be a
 * word without a digit (`word`), or a JSON member that is not a number.
 */
function hasFixedWords({ isScanned, isOverflow, hasRest, slots }: Form): boolean {
  return (
    isScanned &&
    !isOverflow &&
    !hasRest &&
    slots.every(({ word, member, isNumber }) => word === undefined && (member === undefined || isNumber))
  );
}
