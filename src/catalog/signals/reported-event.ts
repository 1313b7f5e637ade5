// A phrase counts only where a record reports an event, not where it advises, supposes or lists settings.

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

/** Whether the text at `start` is part of a report. `lineOffset` is 0 for the first line and k for `rest[k - 1]`. */
export function reportsEvent(
  {
    raw,
    rest,
    message,
    level,
  }: Pick<LogEvent, 'raw' | 'rest' | 'message'> & Partial<Pick<LogEvent, 'level'>>,
  { lineOffset, start, isFailure }: { lineOffset: number; start: number; isFailure: boolean },
): boolean {
  const line = rest?.[lineOffset - 1] ?? raw;
  const isRoutine = !isProblem(level);
  // A log collector may turn each line of a list of settings into a record of its own.
  const isSetting = lineOffset > 0 ? SETTING.test(line) : isRoutine && !rest && SETTING.test(message);
  if (isSetting || SETTING_ROW.test(message)) return false;
  if (isFailure && isRoutine && isInNestedSettings(line, start)) return false;
  if (matchesAt(SUPPOSED, line, start) || matchesAt(ADVISED, line, start)) return false;
  const before = line.slice(0, start);
  if (continues(POSSIBLE_REASONS, before)) return false;
  const isError = lineOffset === 0 && (level === 'error' || level === 'fatal');
  if (!isError && continues(DEPRECATION, before)) return false;
  if (lineOffset === 0 || !LIST_ITEM.test(line)) return true;
  const heading = rest?.findLast((above, k) => k < lineOffset && /^\S/.test(above) && !LIST_ITEM.test(above));
  return !POSSIBLE_REASONS.test(heading ?? raw);
}

/** Whether a text has some opening words and ends in the message that they belong to. */
function continues(opening: RegExp, text: string): boolean {
  const at = text.search(opening);
  return at >= 0 && !MESSAGE_END.test(text.slice(at));
}

function isInNestedSettings(line: string, start: number): boolean {
  const at = line.slice(0, start).search(NESTED_SETTINGS);
  return at >= 0 && !MESSAGE_MEMBER.test(line.slice(at, start));
}
