import { codeAt } from '../times/code-at.ts';
import type { FormatContext, ReadResult } from './format.ts';
import { readLabelled } from './gathered.ts';
import { readTimed } from './general.ts';
import { readLaunched } from './launchers.ts';
import { levelOfWord } from './levels.ts';
import { readGin, readRdkafka, readTaggedAccess, readTorch, readTornado, readUwsgi } from './libraries.ts';
import { isDigit, isSpace, OPEN_BRACKET, skipSpaces } from './text.ts';

/** A second try at a line in which no common header was found. */
export function readUncommon(text: string, context: FormatContext): ReadResult {
  const c = codeAt(text, 0);
  if (isSpace(c)) return isDigit(codeAt(text, skipSpaces(text, 0))) ? readLaunched(text, context) : undefined;
  if (isDigit(c))
    return readLaunched(text, context) ?? readLabelled(text, context) ?? readBehindName(text, context);
  const bracketed =
    c === OPEN_BRACKET
      ? (readTornado(text, context) ??
        readTorch(text, context) ??
        readGin(text, context) ??
        readUwsgi(text, context) ??
        readTaggedAccess(text, context))
      : undefined;
  return (
    bracketed ??
    readRdkafka(text) ??
    readLaunched(text, context) ??
    readBehindName(text, context) ??
    readBehindTag(text, context)
  );
}

/** What stands before a whole date and time, where words follow. With nothing but a zone behind it, a time is a value. */
const BEFORE_TIME =
  /^([^="]{1,64}?)(?<![\d.])(?=\d{4}[-/]\d\d[-/]\d\d[ T-]\d\d:\d\d:\d\d\S{0,16} .{0,40}?[a-z]{3})/;
/** `Orders[812]: `, `[web-1 app] `, `<`: no sentence begins so. */
const NAME =
  /^(?:(?:\[[^\]]{1,60}\]|([^\s[(<{]{1,64}?)(?:\[(\d{1,8})\])?)(?::| -)? {1,8}|\S{1,40}::)?[[(<{|]? ?$/;
/** `Error seen at `: a sentence, whatever level is among its words. */
const SENTENCE = / [a-z]{2,20}:? {1,8}$/;
const SHOUTED = /\b[A-Z]{3,8}\b/g;
const CLOSES = /[\])>}]/;

/** `MSG:[`, `AUDIT:`, `orders|`: a tag with no space between it and the time. */
const GLUED_TAG = /^(?:([A-Z]{3,8}):(\[)?|([A-Za-z][\w.-]{1,40})\|)(?=\d{4}-\d\d-\d\d|\d\d:\d\d:\d\d)/;

function readBehindTag(text: string, context: FormatContext): ReadResult {
  const [tag, shouted, bracket, name] = GLUED_TAG.exec(text) ?? [];
  if (tag === undefined || !context.time.readAt(text, tag.length)) return undefined;
  const { end } = context.time;
  const closer = bracket ? ']' : name ? '|' : ' ';
  if (text[end] !== closer) return undefined;
  return readTimed(text, bracket ? end + 1 : end, false, context, shouted ?? name);
}

/** Reads a layout that somebody has made up: a name or a level, or both, before the time. */
function readBehindName(text: string, context: FormatContext): ReadResult {
  const before = BEFORE_TIME.exec(text)?.[1];
  if (before === undefined || SENTENCE.test(before)) return undefined;
  const [alone, name, pid] = NAME.exec(before) ?? [];
  const level = before
    .match(SHOUTED)
    ?.map(levelOfWord)
    .find((one) => one !== undefined);
  if ((alone ?? level) === undefined || !context.time.readAt(text, before.length)) return undefined;
  const { end } = context.time;
  const isClosed = CLOSES.test(text[end] ?? '');
  const isOpen = !isClosed && before.lastIndexOf('[') > before.lastIndexOf(']');
  const event = readTimed(text, isClosed ? end + 1 : end, isOpen, context, name);
  event.level = level ?? event.level;
  if (pid !== undefined) event.pid = Number(pid);
  return event;
}
