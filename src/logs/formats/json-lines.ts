import { type LogEvent } from '../event.ts';
import { codeAt } from '../times/code-at.ts';
import { type FormatContext, type ReadResult, setRawJson } from './format.ts';
import { recordOfObject } from './json/envelopes.ts';
import { isObject, parseJson, parseLooseJson, parseTruncatedJson } from './json/parse.ts';
import { recordOfMembers } from './json/record.ts';
import { isLetter, OPEN_BRACE, OPEN_BRACKET } from './text/chars.ts';

/** Reads a line that is a JSON object, or an array of them; of broken JSON only what was cut off or glued together, and bears a time. */
export function readJson(text: string, context: FormatContext): ReadResult {
  const value = parseJson(text);
  if (Array.isArray(value)) {
    if (value.length === 0 || !value.every(isObject)) return undefined;
    return value.flatMap((item) => setRawJson(recordOfObject(item, text, context), item));
  }
  if (isObject(value)) return recordOfObject(value, text, context);
  if (value !== undefined) return undefined;
  return (
    timedRecord(parseTruncatedJson(text), text, context) ??
    readConcatenated(text, context) ??
    timedRecord(parseLooseJson(text), text, context)
  );
}

function timedRecord(value: unknown, text: string, context: FormatContext): LogEvent | undefined {
  const record = isObject(value) ? recordOfMembers(value, text, context) : undefined;
  return record?.timeMs === undefined ? undefined : record;
}

/**
 * Records with no line break between them: threads that print at once leave such lines, and so does a process that dies
 * amid a record before the next one writes. Each begins with the key that the line begins with.
 */
function readConcatenated(text: string, context: FormatContext): LogEvent[] | undefined {
  const opening = /^\{"[^"]{1,40}":/.exec(text)?.[0];
  if (opening === undefined) return undefined;
  const records = text
    .split(opening)
    .slice(1)
    .flatMap((rest) => {
      const raw = opening + rest;
      const record = timedRecord(parseJson(raw) ?? parseTruncatedJson(raw), raw, context);
      if (record !== undefined) record.raw = raw;
      return record ?? [];
    });
  return records.length > 0 ? records : undefined;
}

/** Whether text looks like a whole JSON object or array of objects, by its ends. */
export function looksLikeJson(text: string): boolean {
  const first = codeAt(text, 0);
  if (first === OPEN_BRACE)
    return codeAt(text, 1) === 34 || codeAt(text, 1) <= 32 || !isLetter(codeAt(text, 1));
  return first === OPEN_BRACKET && codeAt(text, 1) === OPEN_BRACE;
}
