import type { Phrase } from '../patterns/parse-phrase.ts';

/** `timeouts`, `dropped`, `queue full`: what can be counted. Beside other words a zero is a number: `lost executor: 0`. */
const COUNTED = '(?:[a-z]{3}s|[a-z]ed|lost|down|full|lag|skew|order)';
/** A value ends its statement; in `write failed: 0 bytes written` or `failed: no route` it begins the reason. */
const VALUE_ENDS = String.raw`(?=\\?"|[,;)}\]]|\.? {0,8}$|\. | {1,8}[\w.]{1,40}[=:])`;
const IS = String.raw`\\?"? ?[=:] ?(?:\\?")?`;

const ZERO_BEHIND = new RegExp(`(?<=${COUNTED})${IS}0${VALUE_ENDS}`, 'iy');
/** Not `None`: so Python prints an error that has no text. */
const NO_BEHIND = new RegExp(`${IS}(?:[fF]alse|FALSE|none|NONE|no)${VALUE_ENDS}`, 'y');
const ZERO_BEFORE = new RegExp(`(?<=[,:] 0 )[a-z]{0,30}${COUNTED}(?![a-z])`, 'iy');
/** Or it is only supposed, or looked for. */
const NO_BEFORE = /(?<=(?<![\w-])(?:no|not|not an?|if|in case of|(?:monitor|check|checking) for) )/iy;

const LAST_COUNTED = new RegExp(`(?<![a-z])[a-z]{0,30}${COUNTED}$`);
const FIRST_COUNTED = new RegExp(`^[a-z]{0,30}${COUNTED}(?![a-z])`);

/**
 * Whether a line denies the trouble whose words stand in `[start, end)`: `events dropped: 0`, `"disk full":false`,
 * `12 active, 0 requeued`, `no corruption found`.
 */
export function isDenied(line: string, start: number, end: number): boolean {
  return (
    standsAt(NO_BEFORE, line, start) ||
    standsAt(ZERO_BEFORE, line, start) ||
    standsAt(NO_BEHIND, line, end) ||
    standsAt(ZERO_BEHIND, line, end)
  );
}

/** The zeros that would deny a phrase, each with its word (`dropped 0`): records that differ in them are of two kinds. */
export function denyingZeros({ segments }: Phrase): string[] {
  const [first, last] = [segments[0]?.parts[0], segments.at(-1)?.parts.at(-1)];
  const before = first?.kind === 'text' ? FIRST_COUNTED.exec(first.text) : null;
  const behind = last?.kind === 'text' ? LAST_COUNTED.exec(last.text) : null;
  return [...(before ? [`0 ${before[0]}`] : []), ...(behind ? [`${behind[0]} 0`] : [])];
}

function standsAt(pattern: RegExp, line: string, at: number): boolean {
  pattern.lastIndex = at;
  return pattern.test(line);
}

/** What the path and the query of a URL are made of (RFC 3986, 3.3 and 3.4), without what also parts the members of a record. */
const PATH = /^[\w/.%~+=&?#-]*$/;
/** `/wiki/`, `//host/`, or `8080/wiki/` behind a host's colon, where no other word runs into it; `path=/wiki/`. */
const BEFORE = /(?<=(?:^|[^\w/.%~+&?#-])(?:(?<=[\w\]]:)\d{2,5})?\/[\w/.%~+=&?#-]{0,256})/y;

/**
 * Whether the words in `[start, end)` of a line are part of a URL or of a file's path. They name a page, and state nothing:
 * anybody may ask a server for `/wiki/Deadlock`.
 */
export function isInPath(line: string, start: number, end: number): boolean {
  BEFORE.lastIndex = start;
  return PATH.test(line.slice(start, end)) && BEFORE.test(line);
}

/** What is written down to the end of the line as somebody gave it: a statement by PostgreSQL, a command by sudo, a name by sshd. */
const TO_THE_END =
  /(?:LOG:|\d ms) {2}(?:statement|(?:execute|parse|bind) [^\s:]{1,64}): |STATEMENT: {2}|DETAIL: {2}[Pp]arameters: |; COMMAND=|\]: Invalid user /;

/**
 * Before a quotation mark: a member, of JSON or logfmt, that holds what a person, a caller or a model wrote. Behind a colon
 * in a sentence (`failed to run query: "…"`) stands an error.
 */
const MEMBER =
  /(?<![a-z])(?:prompt|completion|question|thought|reasoning|instructions|task|help|query|sql|statement|subject|comment|user[_.-]?agent|referr?er)(?:" ?: ?|=)$/i;
/** Likewise, a turn in a chat with a model; what a tool answered is not among these. */
const TURN = /"role": ?"(?:user|assistant|system)", ?"content": ?$/;
/** Likewise, the referrer and the user agent in the Combined Log Format. */
const COMBINED = /" \d{3} (?:\d{1,12}|-) (?:"[^"]{0,300}" )?$/;
const NAME_CHARS = 40;
const COMBINED_CHARS = 330;
/** How a request line ends (RFC 9112, 3). */
const VERSION = / HTTP\/\d(?:\.\d)?$/;

/** Where in a line something begins that is quoted to its end, and goes on in indented lines; -1 where nothing does. */
export function quotedDataStart(line: string): number {
  const found = TO_THE_END.exec(line);
  return found === null ? -1 : found.index + found[0].length;
}

/**
 * Whether the words at `start` of a line are data that its program only writes down: a statement, a prompt, a request, the
 * name of a browser. They tell of no trouble of its own, and anybody may have chosen them.
 */
export function isQuotedData(line: string, start: number): boolean {
  const from = quotedDataStart(line);
  if (from >= 0 && start >= from) return true;
  const opening = quoteBefore(line, start);
  if (opening < 0) return false;
  const before = (chars: number): string => line.slice(Math.max(0, opening - chars), opening);
  const closing = line.indexOf('"', start);
  return (
    MEMBER.test(before(NAME_CHARS)) ||
    TURN.test(before(NAME_CHARS)) ||
    COMBINED.test(before(COMBINED_CHARS)) ||
    VERSION.test(line.slice(Math.max(start, closing - 9), Math.max(start, closing)))
  );
}

/** The last quotation mark before a place that is not escaped; -1 where there is none. */
function quoteBefore(line: string, at: number): number {
  let found = line.lastIndexOf('"', at - 1);
  while (found > 0 && line[found - 1] === '\\') found = line.lastIndexOf('"', found - 1);
  return found;
}
