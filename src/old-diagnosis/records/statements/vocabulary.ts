import type { CoordinationEntry } from '../../../catalog/patterns/coordination-schema.ts';
import { append, memoize } from '../../../common/collections.ts';
import { wordsOfName } from '../../../logs/fields/names.ts';

export type EventWord = keyof CoordinationEntry['events'];
export type NameRole = keyof CoordinationEntry['names'];
type Qualifier = keyof CoordinationEntry['qualifiers'];
/** What a word can mean. `id` marks a name that ends in `id` or the like. */
export type Meaning = NameRole | Qualifier | 'id';

const ID_SUFFIXES = new Set(['id', 'uuid', 'name', 'no', 'nr', 'num', 'number', 'ref']);

/** Looks up words and names in `patterns/coordination.yaml`. */
export class Vocabulary {
  readonly #events: ReadonlyMap<string, EventWord[]>;
  /** The first words of the two-word event entries. */
  readonly #openers: ReadonlySet<string | undefined>;
  readonly #names: ReadonlyMap<string, NameRole[]>;
  readonly #qualifiers: ReadonlyMap<string, Qualifier[]>;
  readonly #ranks: ReadonlyMap<string, number>;
  readonly wordsOf = memoize(wordsOfName);
  readonly #meaningsOf = memoize((name: string) => this.#interpret(name));

  constructor({ events, names, qualifiers }: CoordinationEntry) {
    this.#events = byWord(events);
    this.#openers = new Set([...this.#events.keys()].map((entry) => entry.split(' ').at(-2)));
    this.#names = byWord(names);
    this.#qualifiers = byWord(qualifiers);
    this.#ranks = new Map([...(names.version ?? []), ...(names.position ?? [])].map((word, i) => [word, i]));
  }

  /** The events that some words state. Two words that form an entry do not also count singly. */
  eventsIn(words: readonly string[]): Set<EventWord> {
    const events = new Set<EventWord>();
    for (let i = 0; i < words.length; i++) {
      const pair = this.#openers.has(words[i]) ? this.#events.get(`${words[i]} ${words[i + 1]}`) : undefined;
      for (const event of pair ?? this.#events.get(words[i] ?? '') ?? []) events.add(event);
      if (pair) i++;
    }
    return events;
  }

  isEventWord(word: string): boolean {
    return this.#events.has(word);
  }

  /** Whether a name has any of some meanings. */
  means(name: string, ...meanings: Meaning[]): boolean {
    const own = this.#meaningsOf(name);
    if (own.size > 0) for (const meaning of meanings) if (own.has(meaning)) return true;
    return false;
  }

  /** The name and number of the version among the values of a record. */
  versionIn(values: ReadonlyMap<string, string>): [name: string, version: number] | undefined {
    for (const [name, value] of values)
      if (/^\d{1,15}$/.test(value) && this.means(name, 'version') && !this.means(name, 'other', 'unrelated'))
        return [name, Number(value)];
    return undefined;
  }

  /** The rank of a version or position name by its order in the vocabulary. Lower is more telling. */
  rankOf(name: string): number {
    return Math.min(...this.wordsOf(name).map((word) => this.#ranks.get(word) ?? this.#ranks.size));
  }

  #interpret(name: string): Set<Meaning> {
    const words = this.wordsOf(name).filter((word) => !/^\d+$/.test(word));
    const head = words.findLast((word) => !ID_SUFFIXES.has(word)) ?? '';
    return new Set<Meaning>([
      ...(this.#names.get(head) ?? []),
      ...words.flatMap((word) => this.#qualifiers.get(word) ?? []),
      // `peer_node` is not the writer, and `progress_pct` is progress.
      ...words.flatMap((word) => this.#names.get(word)?.filter(isContagious) ?? []),
      ...(ID_SUFFIXES.has(words.at(-1) ?? '') ? (['id'] as const) : []),
    ]);
  }
}

function isContagious(role: NameRole): boolean {
  return role === 'unrelated' || role === 'progress' || role === 'percent' || role === 'attempt';
}

function byWord<Key extends string>(lists: Partial<Record<Key, string[]>>): Map<string, Key[]> {
  const keys = new Map<string, Key[]>();
  for (const key in lists) for (const word of lists[key] ?? []) append(keys, word, key);
  return keys;
}
