/**
 * Matches series against the names and globs in a caller's `series` argument, such as `*latency*` or
 * `up{job="api"}`. The series store asks before it opens a series, so unwanted series take no memory. Patterns that
 * match nothing are reported with similar names.
 */

import { nearestName } from '#common/nearest-name';
import { listFirst } from '#common/shorten';
import { type Labels, parseSelector } from './labels.ts';

const MAX_REMEMBERED = 5000;
const NAMES_SHOWN = 10;
const MAX_SHOWN_CHARS = 80;

interface SeriesPattern {
  text: string;
  /** The whole text in lower case. */
  whole: string;
  /** The parts of a pattern such as `up{job="api"}`. */
  name: string;
  labels: Labels;
  /**
   * Whether the pattern comes from `keep`: names that the caller needs whatever is selected. Such a pattern is
   * never reported as a miss.
   */
  isKept: boolean;
}

/** Decides which series are read. Patterns ignore case, and have `*` and `?` as wildcards. */
export class Selection {
  readonly selectsAll: boolean;
  readonly #patterns: SeriesPattern[];
  readonly #matched = new Set<SeriesPattern>();
  readonly #seen = new Set<string>();

  constructor(select: readonly string[] = [], keep: readonly string[] = []) {
    this.selectsAll = select.length === 0;
    this.#patterns = [...select, ...keep].map((text, i) => {
      const { name, labels } = parseSelector(text);
      return {
        text,
        whole: text.toLowerCase(),
        name: name.toLowerCase(),
        labels,
        isKept: i >= select.length,
      };
    });
  }

  /**
   * Whether a series is wanted.
   * @param names the names that the series goes by, without labels. The first is suggested if a pattern matches
   *   nothing.
   * @param shown the labels as the id of the series shows them
   */
  accepts(names: readonly string[], shown: string, labels: Labels): boolean {
    if (this.selectsAll) return true;
    if (this.#seen.size < MAX_REMEMBERED) this.#seen.add(names[0] ?? '');
    const lower = names.map((name) => name.toLowerCase());
    const ids = shown === '' ? lower : [...lower, ...lower.map((name) => name + shown.toLowerCase())];
    const matching = this.#patterns.filter(
      (pattern) =>
        ids.some((id) => matchesGlob(pattern.whole, id)) ||
        (pattern.labels.size > 0 &&
          (pattern.name === '' || lower.some((name) => matchesGlob(pattern.name, name))) &&
          [...pattern.labels].every(([key, value]) => matchesGlob(value, labels.get(key) ?? ''))),
    );
    for (const pattern of matching) this.#matched.add(pattern);
    return matching.length > 0;
  }

  /** Whether the caller needs the column of this name. */
  keeps(name: string): boolean {
    return this.#patterns.some(({ isKept, whole }) => isKept && whole === name.toLowerCase());
  }

  /**
   * Describes the `select` patterns that matched no series, or returns undefined if there are none. `isTotal` means
   * that all of them missed.
   */
  describeMisses(): { message: string; isTotal: boolean } | undefined {
    const selecting = this.#patterns.filter(({ isKept }) => !isKept);
    const missed = selecting.filter((pattern) => !this.#matched.has(pattern));
    if (missed.length === 0 || this.#seen.size === 0) return undefined;
    const names = [...this.#seen];
    const near = missed.slice(0, NAMES_SHOWN).flatMap(({ name }) => {
      const word = name.slice(name.lastIndexOf(':') + 1, MAX_SHOWN_CHARS).replace(/[*?]/g, '');
      const nearest = nearestName(word, names);
      const containing = names.filter((known) => word !== '' && known.toLowerCase().includes(word));
      return nearest === undefined ? containing : [nearest, ...containing];
    });
    const offer =
      near.length > 0 ? `Similar metrics: ${list([...new Set(near)])}` : `Metrics found: ${list(names)}`;
    return {
      message: `"series" matches nothing for: ${list(missed.map(({ text }) => text))}. ${offer}. Pass names, or globs such as *latency*.`,
      isTotal: missed.length === selecting.length,
    };
  }
}

function list(names: readonly string[]): string {
  return listFirst(names, NAMES_SHOWN, (name) => name.slice(0, MAX_SHOWN_CHARS));
}

/**
 * Matches `*` and `?` in the name of a series. Slashes and braces are plain text, unlike in a glob for paths. The
 * match backtracks to the last star only, so the time is at most the product of the lengths.
 */
function matchesGlob(glob: string, text: string): boolean {
  let [at, star, resume] = [0, -1, 0];
  for (let i = 0; i < text.length;) {
    if (glob[at] === '*') [star, resume] = [at++, i];
    else if (glob[at] === text[i] || glob[at] === '?') [at, i] = [at + 1, i + 1];
    else if (star < 0) return false;
    else [at, i] = [star + 1, ++resume];
  }
  while (glob[at] === '*') at++;
  return at === glob.length;
}
