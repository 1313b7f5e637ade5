/**
 * Shortens the quote of a log record that is too long for an answer, by removing stack frames, package names and
 * fields. Each function only omits text, and marks the place with `…`.
 */

import { isWordedAsFailure } from '#catalog/signals/failure-words';
import { omitMatches, omitRanges } from '#common/shorten';
import type { TextRange } from '#common/text-range';
import { isErrorName } from '#formats/logs/fields/attributes';
import { isLocation } from '#formats/logs/stack-trace';

/** A frame of Java, .NET or Node.js in a trace that was written on one line. */
const INLINE_FRAME = / ?(?:\\[nt]|[|↵] ?){0,3}\bat [\w$.<>/]{1,300} ?\([^()]{1,300}\)/g;
const PACKAGE = /\b(?:[a-z][a-z\d_]{0,40}\.){2,12}(?=[A-Z][a-z]|[A-Z]{2,8}[a-z])/g;
const NAMESPACE = /\b(?:[A-Z]\w{1,40}\.){1,8}(?=[A-Z]\w{0,80}Exception\b)/g;
const PADDING = /\s{4,}/g;

/** Omits the frames, carets and quoted code from a masked text, in which `↵` separates the lines. */
export function omitFrames(text: string): string {
  const lines = text.includes('↵') ? [...text.matchAll(/[^↵]+/g)] : [];
  const ranges = lines.flatMap(({ 0: line, index }, i) =>
    isLocation(line, lines[i - 1]?.[0], lines[i + 1]?.[0])
      ? { start: Math.max(0, index - 1), end: index + line.length }
      : [],
  );
  return omitMatches(omitRanges(text, ranges), INLINE_FRAME);
}

/** `…TimeoutException` for `org.apache.kafka.common.errors.TimeoutException`, and no long runs of blanks. */
export function omitPadding(text: string): string {
  return [PADDING, PACKAGE, NAMESPACE].reduce(omitMatches, text);
}

/** `key=value`, `key="a value"`, `key=[a, b]` or `[key=value]`. */
export interface Field extends TextRange {
  readonly name: string;
  readonly value: string;
}

/** The fields whose end is certain, since another field or nothing follows. In `state=not ready`, it is not. */
export function fieldsIn(text: string): Field[] {
  const key = /(?<=^| )\[?([\w.@-]{1,60})=/g;
  const found: Field[] = [];
  for (let match = key.exec(text); match !== null; match = key.exec(text)) {
    const end = endOfValue(text, key.lastIndex);
    found.push({ start: match.index, end, name: match[1] ?? '', value: text.slice(key.lastIndex, end) });
    key.lastIndex = end;
  }
  return found.filter(({ end }, i) => end === text.length || found[i + 1]?.start === end + 1);
}

/** The first blank outside quotation marks and brackets, or the end of the text. */
function endOfValue(text: string, start: number): number {
  let [depth, isQuoted] = [0, false];
  for (let at = start; at < text.length; at++) {
    const char = text.charAt(at);
    if (char === '"') isQuoted = !isQuoted;
    else if (isQuoted) at += Number(char === '\\');
    else if (char === ' ' && depth <= 0) return at;
    else depth += Number('([{'.includes(char)) - Number(')]}'.includes(char));
  }
  return text.length;
}

/**
 * Omits the longest fields until a text fits. Those that state a failure stay.
 * @param isRepeated whether the quote has the failure of a value elsewhere. Such a field goes last.
 */
export function omitFields(
  text: string,
  fits: (shorter: string) => boolean,
  isRepeated: (value: string) => boolean,
): string {
  const { failures = [], others = [] } = Object.groupBy(fieldsIn(text), ({ name, value }) =>
    isErrorName(name) || isWordedAsFailure(value) ? 'failures' : 'others',
  );
  const dispensable = [
    ...others.sort((a, b) => b.end - b.start - (a.end - a.start)),
    ...failures.filter(({ value }) => isRepeated(value)),
  ];
  let shorter = text;
  for (let count = 1; count <= dispensable.length && !fits(shorter); count++)
    shorter = omitRanges(text, dispensable.slice(0, count));
  return shorter;
}
