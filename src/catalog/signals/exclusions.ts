/**
 * Recognizes where a *phrase* (log text that the catalog knows as a sign of an event) reports nothing: where the
 * line negates it, where it is part of a path, and where the program only echoes its input.
 */

import { matchesAt } from '#common/text-search';

/**
 * Endings of countable things: `timeouts`, `dropped`, `queue full`. After other words a zero is a value: `lost
 * executor: 0`.
 */
const COUNTED = '(?:[a-z]{3}s|[a-z]ed|lost|down|full|lag|skew|order)';
/**
 * A zero or a `no` negates only if it ends its clause. In `write failed: 0 bytes written` and `failed: no route` it
 * begins the reason.
 */
const VALUE_ENDS = String.raw`(?=\\?"|[,;)}\]]|\.? {0,8}$|\. | {1,8}[\w.]{1,40}[=:])`;
const IS = String.raw`\\?"? ?[=:] ?(?:\\?")?`;

const ZERO_AFTER = new RegExp(`(?<=${COUNTED})${IS}0${VALUE_ENDS}`, 'iy');
/** Excludes `None`, which Python prints for an error without a message. */
const NO_AFTER = new RegExp(`${IS}(?:[fF]alse|FALSE|none|NONE|no)${VALUE_ENDS}`, 'y');
const ZERO_BEFORE = new RegExp(`(?<=[,:] 0 )[a-z]{0,30}${COUNTED}(?![a-z])`, 'iy');
const NO_BEFORE = /(?<=(?<![\w-])(?:no|not|not an?) )/iy;

/**
 * Whether a line negates the phrase in `[start, end)`: `events dropped: 0`, `"disk full":false`, `12 active, 0
 * requeued`, `no corruption found`.
 */
export function isNegated(line: string, start: number, end: number): boolean {
  return (
    matchesAt(NO_BEFORE, line, start) ||
    matchesAt(ZERO_BEFORE, line, start) ||
    matchesAt(NO_AFTER, line, end) ||
    matchesAt(ZERO_AFTER, line, end)
  );
}

/** The characters of a URL's path and query (RFC 3986, 3.3 and 3.4), except those that also separate log fields. */
const PATH = /^[\w/.%~+=&?#-]*$/;
/** The start of a path that is not attached to a word: `/wiki/`, `//host/`, `host:8080/wiki/`, `path=/wiki/`. */
const PATH_PREFIX = /(?<=(?:^|[^\w/.%~+&?#-])(?:(?<=[\w\]]:)\d{2,5})?\/[\w/.%~+=&?#-]{0,256})/y;

/**
 * Whether the text in `[start, end)` is part of a URL or file path. It then reports nothing: anyone can request
 * `/wiki/Deadlock`.
 */
export function isInPath(line: string, start: number, end: number): boolean {
  PATH_PREFIX.lastIndex = start;
  return PATH.test(line.slice(start, end)) && PATH_PREFIX.test(line);
}

/**
 * Prefixes of user input that runs to the end of the line: a PostgreSQL statement, a sudo command, an sshd user
 * name, a command in Redis's MONITOR.
 */
const QUOTED_TO_END =
  /(?:LOG:|\d ms) {2}(?:statement|(?:execute|parse|bind) [^\s:]{1,64}): |STATEMENT: {2}|DETAIL: {2}[Pp]arameters: |; COMMAND=|\]: Invalid user |\d \[\d{1,4} [^\s\]]{3,80}\] (?=")/;

/**
 * A JSON or logfmt key, before a quotation mark, whose value comes from a person, a caller or a model. A colon in
 * a sentence (`failed to run query: "…"`) does not count, because an error follows it.
 */
const USER_TEXT_KEY =
  /(?<![a-z])(?:prompt|completion|question|thought|reasoning|instructions|task|help|query|sql|statement|subject|comment|user[_.-]?agent|referr?er)(?:" ?: ?|=)$/i;
/** A chat message to or from a model. Tool results are not included. */
const CHAT_TURN = /"role": ?"(?:user|assistant|system)", ?"content": ?$/;
/** The referrer and the user agent in the Combined Log Format. */
const COMBINED = /" \d{3} (?:\d{1,12}|-) (?:"[^"]{0,300}" )?$/;
/**
 * How far before a quotation mark the patterns above are searched. A referrer of 300 characters needs the larger
 * limit.
 */
const NAME_CHARS = 40;
const COMBINED_CHARS = 330;
/** The end of a request line (RFC 9112, 3). */
const HTTP_VERSION = / HTTP\/\d(?:\.\d)?$/;

/** The start of user input that runs to the end of the line and continues on indented lines, or -1. */
export function quotedDataStart(line: string): number {
  const found = QUOTED_TO_END.exec(line);
  return found === null ? -1 : found.index + found[0].length;
}

/**
 * Whether the text at `start` is input that the program merely echoes: a statement, prompt, request or user agent.
 * Anyone may have chosen it, so it is no evidence of a failure.
 * @param from the line's `quotedDataStart`
 */
export function isQuotedData(line: string, start: number, from: number = quotedDataStart(line)): boolean {
  if (from >= 0 && start >= from) return true;
  const opening = quoteBefore(line, start);
  if (opening < 0) return false;
  const before = (chars: number): string => line.slice(Math.max(0, opening - chars), opening);
  const closing = line.indexOf('"', start);
  return (
    USER_TEXT_KEY.test(before(NAME_CHARS)) ||
    CHAT_TURN.test(before(NAME_CHARS)) ||
    COMBINED.test(before(COMBINED_CHARS)) ||
    // ` HTTP/1.1` has 9 characters.
    HTTP_VERSION.test(line.slice(Math.max(start, closing - 9), Math.max(start, closing)))
  );
}

/** The index of the last unescaped quotation mark before `at`, or -1. */
function quoteBefore(line: string, at: number): number {
  let found = line.lastIndexOf('"', at - 1);
  while (found > 0 && line[found - 1] === '\\') found = line.lastIndexOf('"', found - 1);
  return found;
}
