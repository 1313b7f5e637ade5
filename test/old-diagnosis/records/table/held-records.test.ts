import { expect, it } from 'vitest';
import { HeldRecords } from '../../../../src/old-diagnosis/records/table/held-records.ts';

it('gives back every record, whether it is an object, packed or in the open block', () => {
  const records = Array.from({ length: 20_000 }, (_, n) => ({
    line: n,
    timeMs: 1_790_000_000_000.5 + n,
    raw: `naïve "record"\n${n} \ud800`,
    rest: ['\tat Main.run'],
    fields: { order: { id: n, isPaid: n % 2 === 0 } },
  }));
  const held = new HeldRecords(10);
  const positions = records.map((record) => held.add(record));
  expect(positions.map((position) => held.at(position))).toEqual(records);
  expect(positions.toReversed().map((position) => held.at(position).line)).toEqual(positions.toReversed());
});
