/** Finds the series that a name in an argument refers to. */

import { nearestName } from '../logs/nearest-name.ts';
import { truncateText } from '../safety/quote-line.ts';
import type { Series } from './series.ts';

/** Whether a name or glob matches the id or the metric of a series, in any case. */
export function isNamed({ id, metric }: Series, pattern: string): boolean {
  const wanted = pattern.toLowerCase();
  return matchesGlob(id.toLowerCase(), wanted) || matchesGlob(metric.toLowerCase(), wanted);
}

function matchesGlob(text: string, pattern: string): boolean {
  const [first = '', ...middle] = pattern.split('*');
  const last = middle.pop();
  if (last === undefined) return text === first;
  if (!text.startsWith(first)) return false;
  let at = first.length;
  for (const part of middle) {
    const found = text.indexOf(part, at);
    if (found < 0) return false;
    at = found + part.length;
  }
  return text.length - last.length >= at && text.endsWith(last);
}

const MAX_LISTED = 12;

/** The end of an error about an unknown name: the nearest known one, and the first few. */
export function suggestNames(given: string, known: readonly string[]): string {
  const names = [...new Set(known)].map((name) => truncateText(name, 80));
  const near = nearestName(given.slice(0, 80), names.slice(0, 2000));
  const more = names.length > MAX_LISTED ? ` and ${names.length - MAX_LISTED} more` : '';
  return `${near === undefined ? '.' : `; did you mean '${near}'?`} Found: ${names.slice(0, MAX_LISTED).join(', ')}${more}.`;
}
