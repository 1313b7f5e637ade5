import { expect, it } from 'vitest';
import { nameOtherEnd } from '../../../src/diagnosis/naming/name-other-end.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { caseWith, says, stream } from '../observe.ts';

const [db1, db2, db3, shop] = [stream('db1'), stream('db2'), stream('db3'), stream('shop')];

/** Whom db1 means as it gives up a connection at second 30, where others give it up at some seconds. */
function meant(...others: [number, Node][]): string[] {
  const said = others.map(([second, node]) => says(second, node, 'connection-timeout', [db1]));
  const { observations } = nameOtherEnd(
    caseWith([db1, db2, db3, shop], [says(30, db1, 'connection-timeout'), ...said]),
  );
  return observations.flatMap(({ observer, subjects }) =>
    observer === db1 ? subjects.map(({ name }) => name) : [],
  );
}

it('names the fellow that gives it up in the same moment', () => {
  expect(meant([30.1, db2], [40, db3])).toEqual(['db2']);
});
it('names nobody where that is much later, where several do, or a caller', () => {
  expect(meant([35, db2])).toEqual([]);
  expect(meant([30.1, db2], [30.2, db3])).toEqual([]);
  expect(meant([30.1, shop])).toEqual([]);
});
