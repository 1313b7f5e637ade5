import { expect, it } from 'vitest';
import type { Observation } from '../../../src/diagnosis/case.ts';
import { nameOpaqueIds } from '../../../src/diagnosis/naming/name-opaque-ids.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { caseWith, says, stream } from '../observe.ts';

const [a, b, c] = [stream('db1'), stream('db2'), stream('db3')];
for (const node of [a, b, c]) node.cluster = 'db';
const [LOST, VIEW] = ['720f7187-a695', '71b7217d-9745'];

const misses = (second: number, node: Node, text: string, peer?: string): Observation =>
  says(second, node, 'peer-unreachable', [], { text, attrs: peer === undefined ? {} : { peer } });

const subjectsOf = (...said: Observation[]): string[] =>
  nameOpaqueIds(caseWith([a, b, c], said)).observations.map(({ subjects }) => subjects[0]?.name ?? '');

it('gives an id that all members but one miss to that one', () =>
  expect(subjectsOf(misses(10, a, `lost ${LOST}`, LOST), misses(11, b, `lost ${LOST}`, LOST))).toEqual([
    'db3',
    'db3',
  ]));

it('gives it to nobody where one member alone misses it', () =>
  expect(subjectsOf(misses(10, a, `lost ${LOST}`, LOST))).toEqual(['']));

it('does not take for a peer the id that they write beside that of a peer too', () => {
  const both = [a, b].map((node) => misses(10, node, `(${VIEW}) lost ${LOST}`, LOST));
  const alone = [misses(20, a, `(${VIEW}) is not whole`), misses(40, b, `(${VIEW}) is not whole`)];
  expect(subjectsOf(...both, ...alone)).toEqual(['db3', 'db3', '', '']);
  expect(subjectsOf(...alone)).toEqual(['db3', 'db3']);
});
