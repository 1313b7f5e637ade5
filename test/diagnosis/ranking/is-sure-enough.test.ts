import { expect, it } from 'vitest';
import { isSureEnough } from '../../../src/diagnosis/ranking/is-sure-enough.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { stream } from '../observe.ts';
import { guess } from './guess.ts';

const [a, b] = ['n1', 'n2'].map(stream) as [Node, Node];
const cut = (strength: number) => guess('network-partition', [a], 50, 80, { strength });
const storm = (node: Node, fromS: number) => guess('retry-storm', [node], fromS, 85, { strength: 0.9 });

it('takes a cause that is a little less sure than its effect', () => {
  expect(isSureEnough(cut(0.75), storm(b, 50))).toBe(true);
});

it('takes a likely cut for the cause of far louder retries at the same node', () => {
  expect(isSureEnough(cut(0.6), storm(a, 70))).toBe(true);
});

it('does not where the retries are of another node, or began with it', () => {
  expect(isSureEnough(cut(0.6), storm(b, 70))).toBe(false);
  expect(isSureEnough(cut(0.6), storm(a, 51))).toBe(false);
});

it('does not where the cut is a guess', () => {
  expect(isSureEnough(cut(0.5), storm(a, 70))).toBe(false);
});

it('takes a likely cut for the cause of surer elections that begin as it heals, and of no others', () => {
  const healed = { ...cut(0.6), endMs: storm(b, 70).startMs };
  const churn = (second: number) => ({ ...storm(b, second), pattern: 'leader-election-churn' });
  expect(isSureEnough(healed, churn(71))).toBe(true);
  expect(isSureEnough(healed, churn(80))).toBe(false);
});
