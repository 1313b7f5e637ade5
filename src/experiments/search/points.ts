/** Finds the places at which faults are tried: the messages and lines that plain runs have. */

import { increment } from '#common/counting';
import { maskSecrets } from '#common/safety/mask-secrets';
import { isRegex } from '#formats/logs/text-search';
import type { Passage } from '../taps/passage.ts';
import { isHousekeeping, isUnasked, isWrite, keysOf } from './keys.ts';
import type { Trial } from './lab.ts';

/** The texts of scripts begin alike, so their names are longer. */
const NAME = { words: 3, scriptWords: 8, chars: 100 };
/** How far into a message a name is looked for. */
const MAX_WORDS_READ = 40;
const MAX_POINTS = 2_000;
/** A hash or a time names nothing for a reader, even if it is the same in each run. */
const OPAQUE = /^[\da-f]{20,}$|\d{10}|^\[REDACTED\]$/;

export interface Point {
  readonly on: string;
  /** Which match it is among all messages, and among those that services send. A line has the same for both. */
  readonly nth: { readonly ofAll: number; readonly ofServices: number };
  /** Undefined for a line of output. */
  readonly message: { readonly to: string; readonly client: string; readonly hasReply: boolean } | undefined;
  /** The sender or writer. */
  readonly from: string;
  readonly timeMs: number;
  /** Points of one kind differ only in their keys. `rank` counts them from 0. */
  readonly kind: string;
  readonly rank: number;
  /** Higher for what is likelier to matter. */
  readonly weight: number;
}

/** @param other another plain run, which shows the words that stay the same */
export function findPoints(run: Trial, other: Trial, services: ReadonlySet<string>): Point[] {
  const texts = [
    ...other.passages.map(({ text }) => text),
    ...other.lines.map(({ text }) => maskSecrets(text)),
  ];
  const stable = new Set(texts.flatMap((text) => text.split(' ', MAX_WORDS_READ)));
  const ranks = new Map<string, number>();
  const rankIn = (kind: string): number => {
    increment(ranks, kind);
    return (ranks.get(kind) ?? 1) - 1;
  };
  return [...ofMessages(run.passages, stable, services), ...ofLines(run, stable)].map((point) => ({
    ...point,
    rank: rankIn(point.kind),
  }));
}

function ofMessages(
  passages: readonly Passage[],
  stable: ReadonlySet<string>,
  services: ReadonlySet<string>,
): Omit<Point, 'rank'>[] {
  const answered = new Set(passages.map(({ request }) => request));
  const requests = passages.filter(isUnasked).slice(0, MAX_POINTS);
  const weights = weightsOf(requests);
  return requests.flatMap((passage) => {
    const on = nameOf(passage.text, stable);
    if (on === '') return [];
    const { from, to, side } = passage.direction;
    const matches = passages.slice(0, passages.indexOf(passage) + 1).filter(({ text }) => text.includes(on));
    return {
      on,
      nth: {
        ofAll: matches.length,
        ofServices: matches.filter(({ direction }) => services.has(direction.from)).length,
      },
      message: { to, client: side === 'client' ? from : to, hasReply: answered.has(passage) },
      from,
      timeMs: passage.arrivedMs,
      kind: `${to} ${kindOf(passage, on)}`,
      weight: weights.get(passage) ?? 0,
    };
  });
}

function ofLines({ lines }: Trial, stable: ReadonlySet<string>): Omit<Point, 'rank'>[] {
  const counts = new Map<string, number>();
  return lines.slice(0, MAX_POINTS).flatMap(({ text, writer, timeMs }) => {
    const words = maskSecrets(text).split(' ', MAX_WORDS_READ);
    const on = firstRun(words, (word) => stable.has(word) && /^\D{1,40}$/.test(word) && /\p{L}/u.test(word));
    if (on === '') return [];
    increment(counts, on);
    const nth = counts.get(on) ?? 1;
    return {
      on,
      nth: { ofAll: nth, ofServices: nth },
      message: undefined,
      from: writer,
      timeMs,
      kind: on,
      weight: 1,
    };
  });
}

/** Some words that other runs have too. After a script's hash they are its keys, and of a path with an id its start. */
function nameOf(text: string, stable: ReadonlySet<string>): string {
  const words = text.replace(/ HTTP\/[\d.]{1,3}(?: .*)?$/s, '').split(' ', MAX_WORDS_READ);
  const [first = '', second = ''] = words;
  const isName = (word: string): boolean => stable.has(word) && !OPAQUE.test(word);
  if (/^[\da-f]{40}$/.test(second)) return firstRun(words.slice(2), isName) || first;
  const parts = second.split(/(?<=[/:?=])/);
  const isShared = (start: string): boolean => [...stable].some((word) => word.startsWith(start));
  if (isName(first) && !isName(second) && parts.length > 1) {
    const starts = parts.slice(0, -1).map((_, i) => parts.slice(0, i + 1).join(''));
    return `${first} ${starts.findLast((start) => !OPAQUE.test(start) && isShared(start)) ?? ''}`.trim();
  }
  return firstRun(words, isName, /^eval$/i.test(first) ? NAME.scriptWords : NAME.words);
}

/** The first few words in a row that pass a test. */
function firstRun(
  words: readonly string[],
  isName: (word: string) => boolean,
  most: number = NAME.words,
): string {
  const rest = words.slice(Math.max(0, words.findIndex(isName)));
  const end = rest.findIndex((word) => !isName(word));
  const name = rest
    .slice(0, Math.min(end < 0 ? Infinity : end, most))
    .join(' ')
    .slice(0, NAME.chars);
  // Between slashes, it would be taken for a regular expression.
  return isRegex(name) ? name.slice(1) : name;
}

/** `PUT /tasks 4` for `PUT /tasks/lint/owner`: the verb, the first part of the key, and its depth. */
function kindOf({ message: { operation } }: Passage, on: string): string {
  const [verb = '', key = '', ...others] = on.split(' ');
  const parts = key.split(/[/:?]/);
  // The keys of a script tell what it does.
  if (/^EVAL/.test(operation ?? '')) return [verb, key, ...others].join(' ').replace(/\d/g, '');
  return `${verb} ${(parts[0] || parts[1] || '').replace(/\d/g, '')} ${parts.length}`;
}

/** A write matters more than a read, and most after its sender has read a key that another connection uses too. */
function weightsOf(requests: readonly Passage[]): Map<Passage, number> {
  const users = new Map<string, Set<number>>();
  for (const passage of requests)
    for (const key of keysOf(passage.text))
      users.set(key, (users.get(key) ?? new Set()).add(passage.direction.connection));
  const read = new Set<string>();
  return new Map(
    requests.map((passage) => {
      const shared = [...keysOf(passage.text)].filter((key) => (users.get(key)?.size ?? 0) > 1);
      const own = shared.map((key) => `${passage.direction.from} ${key}`);
      const followsRead = isWrite(passage) && own.some((key) => read.has(key));
      if (!isWrite(passage)) for (const key of own) read.add(key);
      const weight = Number(isWrite(passage)) + Number(shared.length > 0) + Number(followsRead);
      return [passage, isHousekeeping(passage) ? -2 : weight];
    }),
  );
}
