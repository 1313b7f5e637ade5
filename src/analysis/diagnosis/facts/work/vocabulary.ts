/**
 * Interprets the words of log lines with the lists in `patterns/coordination.yaml`: which action a message
 * states (claim, finish), and what the name of a value means (a task, a worker, a version). The checks of
 * this folder therefore need no knowledge of any one program.
 */

import type { CoordinationEntry } from '#catalog/patterns/coordination-schema';
import { loadCatalog } from '#catalog/patterns/load-catalog';
import { once } from '#common/once';
import { isSecretName } from '#common/safety/mask-secrets';
import { wordsOfName } from '#formats/logs/fields/names';

/** What a line says happened. */
export type Action = keyof CoordinationEntry['events'];
/** What the name of a value says about it. `id` marks a name that ends in `id` or the like. */
export type Meaning = keyof CoordinationEntry['names'] | keyof CoordinationEntry['qualifiers'] | 'id';

export interface FieldName {
  /** Its last word other than `id` or `number`, in lower case: `order` for `shop.orderId`. */
  readonly noun: string;
  readonly meanings: ReadonlySet<Meaning>;
  readonly isSecret: boolean;
}

const ID_ENDINGS = new Set(['id', 'uuid', 'guid']);
const OTHER_ENDINGS = new Set(['name', 'no', 'nr', 'num', 'number', 'ref']);
/** These count anywhere in a name: `peer_node` is not the writer, and `progress_pct` is progress. */
const ANYWHERE: readonly Meaning[] = ['unrelated', 'progress', 'percent', 'attempt'];

const lists = once(() => {
  const { events, names, qualifiers } = loadCatalog().coordination;
  return { events: byWord(events), names: byWord(names), qualifiers: byWord(qualifiers) };
});

/** The actions that a text states. Two words that form an entry do not also count singly. */
export function actionsIn(text: string): Set<Action> {
  const { events } = lists();
  const words = wordsOfName(text);
  const actions = new Set<Action>();
  for (let i = 0; i < words.length; i++) {
    const ofPair = events.get(`${words[i]} ${words[i + 1]}`);
    for (const action of ofPair ?? events.get(words[i] ?? '') ?? []) actions.add(action);
    if (ofPair) i++;
  }
  return actions;
}

export function readName(name: string): FieldName {
  const { names, qualifiers } = lists();
  const words = wordsOfName(name);
  const noun = words.findLast((word) => !ID_ENDINGS.has(word) && !OTHER_ENDINGS.has(word)) ?? '';
  const meanings = new Set<Meaning>(names.get(noun));
  for (const word of words) {
    for (const meaning of qualifiers.get(word) ?? []) meanings.add(meaning);
    for (const meaning of names.get(word) ?? []) if (ANYWHERE.includes(meaning)) meanings.add(meaning);
  }
  if (meanings.has('deliverable')) meanings.add('task');
  if (ID_ENDINGS.has(words.at(-1) ?? '')) meanings.add('id');
  return { noun, meanings, isSecret: isSecretName(name) };
}

export function means({ meanings }: Pick<FieldName, 'meanings'>, ...anyOf: Meaning[]): boolean {
  return anyOf.some((meaning) => meanings.has(meaning));
}

function byWord<Key extends string>(entries: Partial<Record<Key, string[]>>): Map<string, Key[]> {
  const keys = new Map<string, Key[]>();
  for (const key in entries) for (const word of entries[key] ?? []) keys.getOrInsert(word, []).push(key);
  return keys;
}
