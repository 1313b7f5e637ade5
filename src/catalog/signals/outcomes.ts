/**
 * Finds the *outcomes* in a log text: the values that say how something went, such as `3 failed`, `exit code 137`,
 * `status=ok` and `"error":null`. Each gets a weight, because `failed=0` and `failed=3` have the same words and
 * opposite meanings. Quoted names such as 'failures' and 'codes' are word lists under `outcomes` in
 * `patterns/words.yaml`.
 */

import { once } from '#common/once';
import { matchesAt } from '#common/text-search';
import { isQuotedData } from './exclusions.ts';
import { alternativesOf, Words } from './outcome-words.ts';

/**
 * How strongly a value says that something went wrong.
 * - `unclear`: the value may mean anything, as in `status=7`.
 * - `setback`: a healthy service has a few such events too, such as an HTTP 404.
 * - `likely`: a failure, if the value is the result of work and not a state or a total.
 * - `certain`: the value names a failure, as in `status=FAILED`.
 */
export const WEIGHTS = { fine: 0, unclear: 1, setback: 2, likely: 3, certain: 4 } as const;

export interface Outcome {
  /** The value's key, or the words beside the value. Secrets are not masked. */
  readonly name: string;
  /** The value as it is written, without quotes. Not masked. */
  readonly text: string;
  /** `detail` is the text of an error, or a list of errors. */
  readonly type: 'count' | 'code' | 'word' | 'detail';
  readonly weight: number;
  /** The span of the name and the value in the text. */
  readonly start: number;
  readonly end: number;
}

type Judgment = Pick<Outcome, 'type' | 'weight'>;

const NUMBER = String.raw`(?:\d{1,3}(?:[,.'_\u00a0\u202f]\d{3}){1,4}|\d{1,15}(?:\.\d{1,20})?)`;
const WHOLE_NUMBER = new RegExp(`^(?:-?${NUMBER}|0x[\\da-f]{1,16})%?$`, 'i');
/** Not a parameter of a URL, an option of a command, or a condition in SQL. */
const NAME_START = String.raw`(?<![\w?&/.-]|\b(?:WHERE|SET|AND|OR) )`;
const VALUE = new RegExp(
  String.raw`\\?"([^"]{0,200})"?|'([^']{0,200})'|(\[[^\]]{0,200}\]?|-?${NUMBER}(?![\w%.:-])|[^\s,;)}\]"]{1,80})`,
  'y',
);
/** After a colon, a number may also begin a reason: `write failed: 0 bytes written`. */
const CLAUSE_END = /[,;|)}\]"\n]|\.? {0,8}$|\. | {1,8}(?:[(|/-]|[\w.]{1,40}[=:])/y;
/** What may precede a count. After any other word the number is a name: `job 3 failed`, `attempt 2 of 5 failed`. */
const BEFORE_COUNT =
  /(?<=^|\n {0,16}|[^\w\s#:] {0,8}|: {1,8}|(?<![a-z]):|(?:\b(?:with|and|but|has|had|have|done|complete|ok|[a-z]{2,20}ed)|\d [a-z]{1,20}) {1,8})/iy;
const LAST_WORD = /(?<=([A-Za-z]{1,20}) )/y;
const AMOUNT_WORD = /^(?:count|cnt|total|num|[a-z]{2,20}[^su]s)$/;
const SHARE_WORD = /^(?:rate|ratio|percent|percentage|pct)$/;
const ERROR_DETAIL = /(?:^| )(?:err|error|exception|failure)(s)?(?: (?:message|msg|type|reason))?$/;
/** How shells and Python report SIGINT and SIGTERM, which stop a process on purpose. */
const STOP_CODES: readonly number[] = [130, 143, -2, -15];
/** gRPC's codes for the problems of a server (`google/rpc/code.proto`). */
const GRPC_PROBLEMS: readonly number[] = [2, 4, 8, 12, 13, 14, 15];
/** Linux's EINTR, EAGAIN and EINPROGRESS, which ask the caller to try again. */
const RETRY_ERRNOS: readonly number[] = [4, 11, 115];
/** A value with more words than this is a sentence, whose last word need not be its outcome. */
const MAX_OUTCOME_WORDS = 4;

const patterns = once(() => {
  const counted = alternativesOf('failures', 'setbacks');
  const named = alternativesOf('codes', 'names', 'successes');
  return {
    anyWord: new RegExp(`${counted}|${named}`.replaceAll(' ', '.?'), 'i'),
    key: new RegExp(String.raw`${NAME_START}([A-Za-z][\w.-]{0,60})\\?["']?(=|: {0,16})`, 'g'),
    code: new RegExp(
      String.raw`\b(${alternativesOf('codes')}|exit(?:ed|ing)(?: with)?(?: code| status)?)(?: is| was|:)? [[(]?(0x[\da-f]{1,16}|-?\d{1,10})(?![\w-]|[.:]\d| [a-z]{2,20}s\b)`,
      'gi',
    ),
    state: new RegExp(
      String.raw`\b(?:with|in|to|final) (${alternativesOf('names')}) ["'[]?(-?\w{1,40})`,
      'gi',
    ),
    count: new RegExp(
      String.raw`(?<![\w.,/-]|\d:|\d of )(${NUMBER})(?:(?:/| of | out of )${NUMBER})? ((?:[a-z]{2,20} ){0,2}?)(${counted})(?![\w-]|=|: ?\d)( [a-z]{2,20}s\b)?`,
      'gi',
    ),
  };
});

/** The outcomes in a text, in their order. */
export function readOutcomes(text: string): Outcome[] {
  if (!patterns().anyWord.test(text)) return [];
  const found: Outcome[] = [];
  for (const outcome of [...inPhrases(text), ...inPairs(text), ...beforeWords(text)])
    if (!found.some(({ start, end }) => start < outcome.end && outcome.start < end)) found.push(outcome);
  return found.filter(({ start }) => !isQuotedData(text, start)).sort((a, b) => a.start - b.start);
}

/** `exited with code 1`, `errno 111`, `ended with status FAILED`. */
function inPhrases(text: string): Outcome[] {
  const { code, state } = patterns();
  return [...text.matchAll(code), ...text.matchAll(state)].flatMap((match) => {
    const [whole, name = '', value = ''] = match;
    const judgment = judge(/^exit(?:ed|ing)/i.test(name) ? 'exit' : name, value);
    return judgment
      ? { ...judgment, name, text: value, start: match.index, end: match.index + whole.length }
      : [];
  });
}

/** `failed=3`, `"status": "ok"`, `Errors: 0`. */
function inPairs(text: string): Outcome[] {
  return [...text.matchAll(patterns().key)].flatMap((match) => {
    const [key, name = '', separator] = match;
    VALUE.lastIndex = match.index + key.length;
    const [, quoted, singleQuoted, bare] = (patterns().anyWord.test(name) && VALUE.exec(text)) || [];
    const value = (quoted ?? singleQuoted ?? bare)?.replace(/[.:\\]$/, '');
    const end = VALUE.lastIndex;
    const judgment = value === undefined ? undefined : judge(name, value);
    if (value === undefined || judgment === undefined) return [];
    // The value is an object, and the outcome is one of its members: `result: {'success': False}`.
    if (judgment.type === 'word' && /[{=]/.test(bare ?? '')) return [];
    const isProse = separator !== '=' && key.startsWith(`${name}:`);
    const isReason = judgment.type === 'detail' ? judgment.weight > 0 : !matchesAt(CLAUSE_END, text, end);
    if (isProse && isReason && judgment.type !== 'word') return [];
    // `open failed: No such file` and `call failed: null pointer` begin a reason too.
    const isOfFailure = /(?:failed|error)$/i.test(name) && judgment.weight === WEIGHTS.fine;
    if (isProse && isOfFailure && !matchesAt(CLAUSE_END, text, end)) return [];
    return { ...judgment, name, text: value, start: match.index, end };
  });
}

/** `3 failed`, `3 of 500 jobs failed`, `with 2 errors`. */
function beforeWords(text: string): Outcome[] {
  return [...text.matchAll(patterns().count)].flatMap((match) => {
    const [whole, value = '', between = '', name = '', things] = match;
    const start = match.index;
    LAST_WORD.lastIndex = start;
    if (new Words(`${LAST_WORD.exec(text)?.[1]} ${between}`).has('settings')) return [];
    const isPlural = things !== undefined || /s\b/.test(between + name);
    // `200 OK error` and `5 ms failed` count nothing.
    if (between !== '' && !/^(?:[a-z]{2,20} )?(?:[a-z]{3,20}s|have|were|new) (?:have |were )?$/.test(between))
      if (Number(value) > 1 || /^[mn]s /.test(between)) return [];
    if (!isPlural && !matchesAt(BEFORE_COUNT, text, start)) return [];
    const weight = weightOfCount(new Words(name), value);
    return { type: 'count', weight, name, text: value, start, end: start + whole.length };
  });
}

/** Undefined if a value of this name says nothing about an outcome. */
function judge(key: string, value: string): Judgment | undefined {
  const name = new Words(key);
  // `hr` names a Windows HRESULT only if the value is hexadecimal. Otherwise it means hours.
  if (name.has('settings') || (name.all.at(-1) === 'hr' && !/^0x/i.test(value))) return undefined;
  if (WHOLE_NUMBER.test(value)) return judgeNumber(name, value);
  if (/^(?:true|false|yes|no)$/i.test(value)) {
    if (!name.endsWith('successes') && !name.endsWith('failures') && !name.endsWith('failed'))
      return undefined;
    const isFine = /^[ty]/i.test(value) === (name.endsWith('successes') && !name.endsWith('failed'));
    return { type: 'word', weight: isFine ? WEIGHTS.fine : WEIGHTS.likely };
  }
  const words = new Words(value);
  if (name.endsWith('names') || name.endsWith('codes'))
    return { type: 'word', weight: weightOfWords(name, words) };
  const [detail, plural] = ERROR_DETAIL.exec(name.all.join(' ')) ?? (name.is('failures') ? ['', 's'] : []);
  if (detail === undefined) return undefined;
  if (words.all.length === 0 || words.is('nothing')) return { type: 'detail', weight: WEIGHTS.fine };
  return { type: 'detail', weight: plural && value.startsWith('[') ? WEIGHTS.likely : WEIGHTS.unclear };
}

function judgeNumber(name: Words, value: string): Judgment | undefined {
  const number = Number(value);
  const last = name.all.at(-1) ?? '';
  if (name.endsWith('codes')) return { type: 'code', weight: weightOfCode(name, number) };
  // A number from 100 to 599 is taken for an HTTP status, which is handled where records are grouped, and not here.
  if (name.endsWith('names'))
    return number >= 100 && number < 600
      ? undefined
      : { type: 'code', weight: number === 0 ? WEIGHTS.fine : WEIGHTS.unclear };
  if (!name.has('failures') && !name.has('setbacks')) return undefined;
  const weight = weightOfCount(name, value);
  // A fraction may be a measure of any size, such as the error of an estimate.
  if (SHARE_WORD.test(last) || /%|^-|\.(?!\d{3}\b)|^0\./.test(value))
    return { type: 'count', weight: Math.min(weight, WEIGHTS.unclear) };
  const isCount = name.endsWith('failures') || name.endsWith('setbacks') || AMOUNT_WORD.test(last);
  return isCount ? { type: 'count', weight } : undefined;
}

function weightOfCount(name: Words, value: string): number {
  if (!/[1-9]/.test(value)) return WEIGHTS.fine;
  return name.has('failures') ? WEIGHTS.likely : WEIGHTS.setback;
}

function weightOfCode({ all }: Words, code: number): number {
  // An HRESULT is a failure if its highest bit is set.
  if (all.includes('hr') || all.includes('hresult')) return (code | 0) < 0 ? WEIGHTS.likely : WEIGHTS.fine;
  if (all.includes('errno') && RETRY_ERRNOS.includes(code)) return WEIGHTS.setback;
  // 200 to 399 are HTTP's successes and redirects, except that 255 is a common exit code of a failure.
  const isHttpSuccess =
    code >= 200 && code < 400 && !all.some((word) => word.startsWith('exit')) && code !== 255;
  const isStop = STOP_CODES.includes(code) && !all.some((word) => word.startsWith('err'));
  if (code === 0 || isHttpSuccess || isStop) return WEIGHTS.fine;
  // HTTP's 4xx and gRPC's remaining codes blame the caller.
  const isOfCaller = all.includes('grpc') ? !GRPC_PROBLEMS.includes(code) : code >= 400 && code < 500;
  return isOfCaller ? WEIGHTS.setback : WEIGHTS.likely;
}

/** `failed`, `TASK_FAILED`, `DeadlineExceeded`, `503 Service Unavailable`, `ECONNREFUSED`. */
function weightOfWords(name: Words, words: Words): number {
  const [first = ''] = words.all;
  if (/^[1-5]\d\d$/.test(first))
    return first >= '500' ? WEIGHTS.certain : first >= '400' ? WEIGHTS.setback : 0;
  if (first === '' || words.startsWith('nothing') || (first === 'not' && !words.is('failed')))
    return WEIGHTS.fine;
  const says = (list: 'failed' | 'refused'): boolean =>
    words.startsWith(list) || (words.all.length <= MAX_OUTCOME_WORDS && words.endsWith(list));
  if (says('refused')) return WEIGHTS.setback;
  if (says('failed')) return WEIGHTS.certain;
  return name.endsWith('codes') ? WEIGHTS.unclear : WEIGHTS.fine;
}
