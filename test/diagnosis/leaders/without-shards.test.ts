import { expect, it } from 'vitest';
import { withoutShards } from '../../../src/diagnosis/leaders/without-shards.ts';
import { says, stream } from '../observe.ts';

const [kv1, kv2] = [stream('kv1'), stream('kv2')];

/** How many claims are left where kv1 and, later, kv2 take the lead with these words. */
function left(first: string, second: string, words: string[] = []): number {
  const claim = (text: string, i: number) =>
    says(10 + 20 * i, i === 0 ? kv1 : kv2, 'role-primary', [], {
      text,
      attrs: words[i] ? { word: words[i] } : {},
    });
  return withoutShards([first, second].map(claim)).length;
}

it('leaves out claims to different groups, by their labels', () => {
  expect(left('became leader [region_id=4]', 'became leader [region_id=9]')).toBe(0);
  expect(left('now leader of partition orders-0', 'now leader of partition orders-1')).toBe(0);
  expect(left("queue 'billing': candidate -> leader", "queue 'tracking': candidate -> leader")).toBe(0);
});

it('leaves them out as a phrase tells them', () => {
  expect(left('leads', 'leads', ['_meta_', 'S-R3F'])).toBe(0);
});

it('keeps claims to one group', () => {
  expect(left('became leader [region_id=4]', 'became leader [region_id=4]')).toBe(2);
  expect(left('leads', 'leads', ['_meta_', '_meta_'])).toBe(2);
});

it('keeps claims of members that run in different regions of a cloud', () => {
  expect(left('became leader region=eu-west-1', 'became leader region=us-east-2')).toBe(2);
});

it('keeps claims that differ by their terms alone', () => {
  expect(left('became leader of the group at term 4', 'became leader of the group at term 5')).toBe(2);
});
