import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import { matchesParts } from '../../common/text-search.ts';
import type { LogEvent } from '../event.ts';
import { WordFilter } from '../indexing/word-filter.ts';
import { ShapeMemo } from './shape-memo.ts';

/** A token of `shapeOf`, and a list of those that it counts as one wildcard. */
const TOKEN = /[\w.\u0080-\uffff-]+/g;
const HOLES = /\0(?:(?:[:,/]+|, )\0)*/g;
/** The shape of a longer message may not cover its end. */
const MAX_SHAPED_CHARS = 16_000;

/**
 * A test for a template as shown in answers. Its fixed parts must occur in order, and `<*>` or a mask matches
 * anything. Spaces between words do not matter. A truncated template (`…`) matches as a prefix.
 */
export function matchTemplate(template: string): (event: LogEvent) => boolean {
  const open = template
    .trim()
    .replace(/<?\*?…$/, '<*>')
    .replaceAll(REDACTED, '<*>');
  const parts = squeeze(open).split('<*>');
  const words = open.match(/\w+/g) ?? [];
  const matches = (text: string): boolean =>
    words.every((word) => text.includes(word)) && matchesParts(parts, squeeze(text));
  const filter = new WordFilter([words.join(' ')]);
  // A message that matches without its variable tokens does so whatever they are.
  const alwaysMatches = new ShapeMemo(
    ({ message }) => message.length <= MAX_SHAPED_CHARS && matches(withoutVariables(message)),
  );
  return (event) =>
    filter.mayMatch(event) && (alwaysMatches.of(event) || matches(event.message) || matches(event.raw));
}

function withoutVariables(message: string): string {
  return message.replace(TOKEN, (token) => (/\d/.test(token) ? '\0' : token)).replace(HOLES, '\0');
}

/** Removes whitespace and collapses repeated punctuation, in which templates and lines may differ. */
function squeeze(text: string): string {
  return text.replace(/\s+/g, '').replace(/\.{2,}|-{2,}|={2,}|\*{2,}/g, (marks) => marks.charAt(0));
}
