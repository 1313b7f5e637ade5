/**
 * Decides whether a value of a snapshot is secret because of its place, for example below `password`. An
 * answer shows a differing value without the fields around it, so the decision needs the whole snapshot.
 */

import { isSecretField, isSecretName } from '#common/safety/mask-secrets';
import { isCardField } from '#common/safety/secrets/cards';
import { holdsSecretData } from '#common/safety/secrets/kubernetes';
import { isSecretNeighbor, PAIR_NAME, PAIR_VALUE, pairName } from '#common/safety/secrets/neighbors';
import type { PathStep } from './path.ts';
import { isFields, isScalar, memberOf, type Value } from './value.ts';

/** A path in the snapshots, with what the enclosing objects say about its secrecy. */
export interface PathContext {
  /** What the nodes have here. */
  values: readonly (Value | undefined)[];
  /** The names above it, outermost first. */
  names: readonly string[];
  /** The `kind` of the nearest object that has one, on each node. */
  kinds: readonly Value[];
  /** Whether everything here is secret, whatever it looks like. */
  isSecret: boolean;
}

export function contextAt(trees: readonly Value[], path: readonly PathStep[]): PathContext {
  return path.reduce(enter, { values: trees, names: [], kinds: [], isSecret: false });
}

/** The surroundings one step further down. */
export function enter(outer: PathContext, step: PathStep): PathContext {
  const parents = [...new Set(outer.values)];
  if (typeof step === 'number' || (typeof step === 'object' && 'from' in step)) {
    const at = typeof step === 'number' ? step : step.from;
    const lists = parents.filter((parent) => Array.isArray(parent));
    return {
      ...outer,
      values: lists.map((list) => (typeof step === 'number' ? list[at] : list.slice(at))),
      isSecret: outer.isSecret || lists.some((list) => follows(list[at - 1], list[at])),
    };
  }
  const name = typeof step === 'string' ? step : step.id;
  const parentKinds = parents.flatMap((parent) => memberOf(parent, 'kind') ?? []);
  const kinds = parentKinds.length > 0 ? parentKinds : outer.kinds;
  const labels = (PAIR_VALUE.test(name) ? parents.filter(isFields) : []).flatMap((pair) =>
    Object.entries(pair).flatMap(([key, label]) =>
      PAIR_NAME.test(key) && typeof label === 'string' ? label : [],
    ),
  );
  // In a table without a header, the cell to the left may be the name of a secret, as in a list.
  const column = /^column_(\d{1,9})$/.exec(name)?.[1];
  return {
    values: parents.map((parent) => memberOf(parent, name)),
    names: [...outer.names, ...[...labels, name].map(pairName)],
    kinds,
    isSecret:
      outer.isSecret ||
      kinds.some((kind) => holdsSecretData(kind, name)) ||
      (column !== undefined &&
        parents.some((row) => follows(memberOf(row, `column_${Number(column) - 1}`), memberOf(row, name)))),
  };
}

function follows(name: Value | undefined, item: Value | undefined): boolean {
  return typeof name === 'string' && isScalar(item) && isSecretNeighbor(pairName(name), String(item));
}

/** Whether a value is secret in these surroundings. Everything below `password` or `api_keys` is. */
export function isSecretIn({ names, isSecret }: PathContext, value: string): boolean {
  if (value === '') return false;
  if (isSecret || isCardField(names.join('.'), value)) return true;
  return names
    .flatMap((name) => [name, name.replace(/s$/i, '')])
    .some((name) => isSecretName(name) && isSecretField(name, value));
}
