/**
 * Decides whether a *phrase* (log text that the catalog knows as a sign of an event) really reports that event. It
 * does not where the record gives advice, states a possibility or lists settings: `if the connection is refused,
 * ...`.
 */

import { memoize } from '#common/collections';
import { once } from '#common/once';
import type { TextRange } from '#common/text-range';
import { matchesAt } from '#common/text-search';
import { isProblem, type LogEvent } from '#formats/logs/event';

/** `query.max-memory   20GB   1GB   What is killed above it`, `disk_alert:5<tab>- What it sets`. */
const SETTING_ROW = /(?:^|\t)[a-z]\w{0,60}(?:[.-]\w{1,60}){1,12} {3,200}\S|_[a-z]{1,30}:\S{0,200}\t- /;
/** `deadlock_sleep => 0.5`, `  --min-free int   What it sets`. */
const SETTING =
  /^\s{0,16}(?:[a-z]\w{0,60}[_.][\w.]{1,80} {1,60}=>? |--[a-z][\w.-]{1,80}(?:[ =]\S{1,40})? {2})/;
/** Settings nested in a record: `"sanitized config":"{\"detect_deadlocks\": ...`. */
const NESTED_SETTINGS = /(?:config|configuration|settings)"?[:=] ?"?\{/i;
const MESSAGE_MEMBER = /"@?(?:msg|message)" ?:/;

/** The rest of the message, and a list below it, hold reasons that may not apply. */
const POSSIBLE_REASONS =
  /\b(?:(?:possible|potential|common) (?:root )?(?:reason|cause|explanation)s?|likely (?:reasons|causes)|(?:one|any) of the following|(?:can|could|may|might) (?:also )?(?:happen|occur|mean|indicate|be (?:due|because|caused)))\b/i;
const LIST_ITEM = /^\s{0,16}(?:[-*•]|\(?\d{1,2}[.)]) /;
/** The rest of the message says what to use instead. */
const DEPRECATION = /\b(?:(?:is|are|been) deprecated|(?:Deprecation|Future)Warning|deprecated:)/i;
/** The end of a field, or an error that is appended to a message. */
const MESSAGE_END = /"[,}]|" [\w.]{1,40}=|(?:err|error|exception|caused by)[:=]/i;

/** These words make the rest of their clause a condition, a possibility or a purpose. */
const SUPPOSED =
  /(?<=(?<![\w./-])(?:if|unless|whether|in case|(?:may|might|would|could|can)(?= [a-z])(?! not? | need )|to (?:avoid|prevent)|(?:monitor|check|checking) for|e\.g\.,?|such as) (?:[\w'/%][\w'/%-]{0,30} ){0,8}|when(?:ever)? (?:the|an?) )/iy;
/** A sentence that begins with these is a condition or advice to its end. */
const ADVISED =
  /(?<=(?:^|[^\w\s] ?|[A-Z] )(?:If|[Pp]lease|[Cc]onsider|[Mm]ake sure|(?:[Ee]nsure|[Vv]erify|[Cc]heck) that) [\w ,'/%-]{0,160})/y;

type Reporting = Pick<LogEvent, 'raw' | 'rest' | 'message'> & Partial<Pick<LogEvent, 'level'>>;

/** Whether the phrase at `start` of a line is part of a report. */
type LineTest = (start: number, isFailure: boolean) => boolean;

/**
 * Returns the test for each line of a record: 0 is the first line, and k is `rest[k - 1]`. A line is searched once,
 * however many phrases it has, since minified JSON may have thousands.
 */
export function reportsEvent(record: Reporting): (lineOffset: number) => LineTest {
  if (SETTING_ROW.test(record.message)) return () => () => false;
  const reasons = once(() => listedReasons(record));
  return memoize((lineOffset: number): LineTest => {
    const { raw, rest, message, level } = record;
    const line = rest?.[lineOffset - 1] ?? raw;
    const isRoutine = !isProblem(level);
    // A log collector may turn each line of a list of settings into a record of its own.
    const isSetting = lineOffset > 0 ? SETTING.test(line) : isRoutine && !rest && SETTING.test(message);
    if (isSetting || (lineOffset > 0 && LIST_ITEM.test(line) && reasons().has(lineOffset)))
      return () => false;
    const isError = lineOffset === 0 && (level === 'error' || level === 'fatal');
    const asides = [partOf(line, POSSIBLE_REASONS, MESSAGE_END)];
    if (!isError) asides.push(partOf(line, DEPRECATION, MESSAGE_END));
    const settings = isRoutine ? partOf(line, NESTED_SETTINGS, MESSAGE_MEMBER) : undefined;
    return (start, isFailure) =>
      !(isFailure && isWithin(settings, start)) &&
      !asides.some((aside) => isWithin(aside, start)) &&
      !matchesAt(SUPPOSED, line, start) &&
      !matchesAt(ADVISED, line, start);
  });
}

/**
 * The text from the end of `opening` to the end of the next `closing`, or of the line. Undefined if `opening` does
 * not match.
 */
function partOf(line: string, opening: RegExp, closing: RegExp): TextRange | undefined {
  const opened = opening.exec(line);
  if (opened === null) return undefined;
  const closed = closing.exec(line.slice(opened.index));
  return {
    start: opened.index + opened[0].length,
    end: closed === null ? line.length : opened.index + closed.index + closed[0].length,
  };
}

function isWithin(part: TextRange | undefined, at: number): boolean {
  return part !== undefined && at >= part.start && at < part.end;
}

/** The offsets of the further lines that stand below a heading such as `Possible reasons:`. */
function listedReasons({ raw, rest = [] }: Reporting): Set<number> {
  const offsets = new Set<number>();
  let isBelow = POSSIBLE_REASONS.test(raw);
  for (const [k, line] of rest.entries()) {
    if (/^\S/.test(line) && !LIST_ITEM.test(line)) isBelow = POSSIBLE_REASONS.test(line);
    else if (isBelow) offsets.add(k + 1);
  }
  return offsets;
}
