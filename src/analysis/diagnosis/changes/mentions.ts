/**
 * Finds the ids and node names in the symptom (the user's description of what went wrong), and searches the
 * logs for the ids. For "order ord-7731 is stuck", the result has the records with `ord-7731`.
 * `problems/incident.ts` prefers problems that involve the ids or nodes, and `answer/single-records.ts`
 * quotes the records.
 */

import { isWordedAsFailure } from '#catalog/signals/failure-words';
import { distinct } from '#common/collections';
import { stemsIn } from '#common/stems';
import type { Rows } from '#common/time-order';
import { inTimeOrder } from '#common/time-order';
import { levelNamed } from '#formats/logs/parsers/text/levels';
import { matchText } from '../../query/filters.ts';
import { evenly } from '../../requests/problems/line-sample.ts';
import type { Run } from '../run/run.ts';
import { stemsOf, symptomStems } from './wording.ts';

export interface Mention {
  /** As the symptom spells it. Not masked. */
  readonly name: string;
  /** The records that have the name on its own, and not within another word or a path. Never empty. */
  readonly rows: Rows;
  /**
   * How many lines contain the text anywhere, as `grep -ci` counts, and how many records those lines belong
   * to. Undefined if there are more than 20,000 records, or if the count did not finish.
   */
  readonly found: { readonly lines: number; readonly records: number } | undefined;
  /** Whether some of the counted lines match only when case is ignored. */
  readonly isCaseIgnored: boolean;
}

export interface Mentions {
  /** The rarest first. */
  readonly ids: readonly Mention[];
  /** The nodes that the symptom names, directly or by their service. */
  readonly nodes: readonly string[];
}

const WORD = /[\p{L}\d][\p{L}\d_.:@/-]{0,120}/gu;
/** A word that looks like an id: `ord-7731`, `4f2a9c`, `ana@example.com`, `nightly_export`. */
const ID = /\p{L}.{0,120}\d|\d.{0,120}\p{L}|\p{L}[_.@/]\p{L}|\d{4}|\d\.\d{1,3}\.\d/u;
/** A time, a date, an amount, a percentile or a class of statuses. */
const QUANTITY =
  /^(?:\d\d?:\d\d|\d{4}-\d\d-\d\d|p\d{2,3}$|\dxx$|[\d.]{1,12}(?:[mnu]?s|m|min|h|x|[kmgt]i?b?|st|nd|rd|th|[ap]m)$)/i;
/** Words that a name follows in a log line, as in `tenant acme`. */
const WORDS_BEFORE_NAME = 'customer|tenant|user|account|client|project|queue|topic|table|bucket';
const MAX_SEARCHES = 12;
const MAX_IDS = 3;
/**
 * A word in too many records identifies no piece of work: in more than 250 of 1,000 records, or in more than
 * 20,000 of any number.
 */
const TOO_COMMON = { share: 0.25, records: 20_000 };
/** Up to 20 matches are never too many, even in a run of only 40 records. */
const MIN_MATCH_LIMIT = 20;
/** Each word is first tried on this many records, which drops common words without a full search. */
const SAMPLE = 200;

/** @throws the reason of the signal when aborted */
export async function findMentions(run: Run, symptom: string): Promise<Mentions> {
  const words = (symptom.match(WORD) ?? []).map((word) => word.replace(/[.:/-]{1,9}$/, ''));
  const nodesNamed = (word: string): string[] =>
    run.nodes.flatMap(({ name }) =>
      name && [name, run.loaded.inputs.map.serviceOf(name)].includes(word) ? name : [],
    );
  const nodes = distinct(words.flatMap(nodesNamed));
  const worded = new Set(words.length > 0 ? run.kinds.flatMap((log) => [...stemsOf(log)]) : []);
  const asked = new Set(symptomStems(symptom));
  const patternOf = (word: string, i: number): string | undefined => {
    const whole = `(?<![\\w-])${RegExp.escape(word)}(?!\\w|[.-]\\d)`;
    if (QUANTITY.test(word) || nodesNamed(word).length > 0) return undefined;
    // A number may be the end of an id, as 7731 is of `ord-7731`.
    if (/^\d{4,}$/.test(word)) return `(?<![\\w.])${word}(?!\\w|\\.\\d)`;
    if (ID.test(word)) return whole;
    // A short number is an id only after the same word: `job 42`, `job_id=42`.
    if (/^\d+$/.test(word))
      return i > 0
        ? `${RegExp.escape(words[i - 1] ?? '')}(?:[_ ]?id)?\\W{1,4}${word}(?!\\w|\\.\\d)`
        : undefined;
    // Any other word counts as a name where a record has the word as a whole value, as in `tenant=acme`.
    // Words for failures and log levels are never names.
    const stems = [...stemsIn(word)];
    if (!stems.some((stem) => asked.has(stem)) || isWordedAsFailure(word) || levelNamed(word))
      return undefined;
    const escaped = RegExp.escape(word);
    const isWording = stems.every((stem) => worded.has(stem));
    return word.includes('-') && !isWording
      ? whole
      : `(?:=|\\b(?:${WORDS_BEFORE_NAME}):? )${escaped}(?![\\w.-])|["']${escaped}["'](?!\\s?:)`;
  };
  const searches = words
    .flatMap((name, i) => {
      const pattern = patternOf(name, i);
      return pattern === undefined ? [] : { name, regex: new RegExp(pattern, 'i') };
    })
    .filter(({ name }, i, all) => all.findIndex((other) => other.name === name) === i)
    .sort((a, b) => Number(ID.test(b.name)) - Number(ID.test(a.name)))
    .slice(0, MAX_SEARCHES);
  return { ids: searches.length > 0 ? await search(run, searches) : [], nodes };
}

async function search(run: Run, wanted: readonly { name: string; regex: RegExp }[]): Promise<Mention[]> {
  const { access, table } = run;
  const testOf = (some: typeof wanted): ((row: number) => boolean) =>
    matchText(access, {
      test: (line) => some.some(({ regex }) => regex.test(line)),
      required: some.map(({ name }) => name),
    });
  const limit = Math.max(MIN_MATCH_LIMIT, Math.min(TOO_COMMON.records, TOO_COMMON.share * run.rows.length));
  // Visit the rows in file order, so that each part of a file is read once.
  const rows = run.rows.toSorted();
  const sample = evenly(rows, SAMPLE);
  const rare = wanted
    .map((one) => ({ ...one, matches: testOf([one]), found: [] as number[] }))
    .filter(({ matches }) => (sample.filter(matches).length - 1) * rows.length <= limit * sample.length);
  if (rare.length === 0) return [];
  const hasAny = testOf(rare);
  const visited = await access.forEach({ first: 0, end: rows.length }, (i) => {
    const row = rows[i] ?? 0;
    if (hasAny(row))
      for (const { matches, found } of rare) if (found.length <= limit && matches(row)) found.push(row);
  });
  const chosen = rare
    .filter(({ found }) => visited === rows.length && found.length > 0 && found.length <= limit)
    .sort((a, b) => Number(ID.test(b.name)) - Number(ID.test(a.name)) || a.found.length - b.found.length)
    .slice(0, MAX_IDS);
  return Array.fromAsync(chosen, async ({ name, found }) => ({
    name,
    rows: inTimeOrder(table, Int32Array.from(found)),
    ...(await countText(run, rows, name)),
  }));
}

async function countText(
  { access, table }: Run,
  rows: Rows,
  name: string,
): Promise<Omit<Mention, 'name' | 'rows'>> {
  const lower = name.toLowerCase();
  const test = (line: string): boolean => line.toLowerCase().includes(lower);
  const has = matchText(access, { test, required: [name] });
  const hasExactly = matchText(access, { test: (line) => line.includes(name), required: [name] });
  let [lines, records, last, isCaseIgnored] = [0, 0, -1, false];
  const visited = await access.forEach({ first: 0, end: rows.length }, (i) => {
    const row = rows[i] ?? 0;
    if (records > TOO_COMMON.records || !has(row)) return;
    const event = table.formOf(row).hasRest ? access.reader.event(row) : undefined;
    const having = (event?.rest ? [event.raw, ...event.rest] : [])
      .map((line) => access.mask(line))
      .filter(test);
    // The records of a batch share one line.
    const isOnLast =
      last >= 0 && table.line[last] === table.line[row] && table.fileOf(last) === table.fileOf(row);
    if (!isOnLast) lines += Math.max(1, having.length);
    [records, last] = [records + 1, row];
    isCaseIgnored ||= !hasExactly(row) || having.some((line) => !line.includes(name));
  });
  return {
    found: visited === rows.length && records <= TOO_COMMON.records ? { lines, records } : undefined,
    isCaseIgnored,
  };
}
