import { quoteLine } from '../safety/quote-line.ts';
import type { Operation } from './operation.ts';
import { isList, textOf, type Value } from './value.ts';

const MOST_CHARS = 140;
/** A long list is shown by its last elements, which are the most recent. */
const SHOWN = 4;

/**
 * Formats an operation as `write 3`, `read -> 3`, `cas [1 2]` or `append x 1, r y [2 3]`, plus its key if it has
 * one.
 */
export function describeOperation({ f, key, input, output, outcome }: Operation): string {
  const value = outcome === 'ok' ? output : input;
  if (isList(value) && value.length > 0 && value.every((part) => isList(part) && part.length > 1)) {
    const parts = value.map((part) => (isList(part) ? part.map(shortText).join(' ') : ''));
    return quoteLine(parts.join(', '), MOST_CHARS);
  }
  const asked = input === null ? '' : ` ${shortText(input)}`;
  const answered = outcome === 'ok' && (input === null || textOf(output) !== textOf(input));
  const answer =
    answered && !(input === null && output === null && f !== 'read') ? ` -> ${shortText(output)}` : '';
  return quoteLine(`${f}${asked}${answer}${key === undefined ? '' : ` (key ${textOf(key)})`}`, MOST_CHARS);
}

function shortText(value: Value): string {
  if (!isList(value) || value.length <= SHOWN + 1) return textOf(value);
  return `[…${value.length - SHOWN} ${value.slice(-SHOWN).map(textOf).join(' ')}]`;
}
