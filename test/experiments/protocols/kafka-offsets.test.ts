// The newest versions of the requests about offsets. Each array has two items, so a field of a wrong size garbles the second.
import { beforeAll, expect, it } from 'vitest';
import { int, request, sized } from './broker-samples.ts';
import { client, server, transcript } from './conversation.ts';

const text = (value: string): string => int(1, value.length + 1) + value;
/** Of structures, each of which ends with its count of tagged fields. */
const array = (...items: string[]): string =>
  int(1, items.length + 1) + items.map((item) => `${item}\0`).join('');
const NULL = '\0';
const [ORDERS, REFUNDS, UNKNOWN] = ['\x07'.repeat(16), '\x08'.repeat(16), '\x09'.repeat(16)];
const NAMES = [text('orders'), text('refunds')];
const topics = (fields: string, names = [ORDERS, REFUNDS]): string =>
  array(...names.map((name) => name + fields));
const partitions = (fields: string): string => array(int(4, 0) + fields, int(4, 1) + fields);
const INDEXES = `\x03${int(4, 0)}${int(4, 1)}`;
const COMMITS = partitions(int(8, 47) + int(4, -1) + NULL);
const THROTTLE = int(4, 0);
const PRODUCER = int(8, 1) + int(2, 0);
const OFFSETS = 'orders [0] offset=47 [1] offset=47 refunds [0] offset=47 [1] offset=47';

/** One request and its response, on a connection of their own. */
function exchange(key: number, version: number, asked: string, answered: string, tags = '\0'): string[] {
  return transcript([
    client(request(key, version, 1, tags + asked + tags)),
    server(sized(4, int(4, 1) + tags + answered + tags)),
  ]);
}

beforeAll(() => {
  const topic = (name: string, id: string): string =>
    `${int(2, 0)}${text(name)}${id}\0${array()}${int(4, 0)}`;
  const known = array(topic('orders', ORDERS), topic('refunds', REFUNDS));
  exchange(3, 12, `${NULL}\0\0`, THROTTLE + array() + NULL + int(4, 1) + known);
});

it.each([
  [9, NAMES],
  [10, undefined],
])('reads OffsetCommit %i', (version, names) => {
  const asked = text('billing') + int(4, 3) + text('m1') + NULL + topics(COMMITS, names);
  expect(exchange(8, version, asked, THROTTLE + topics(partitions(int(2, 25)), names))).toEqual([
    `> OffsetCommit billing ${OFFSETS} {OffsetCommit}`,
    '< UNKNOWN_MEMBER_ID orders (failed) @OffsetCommit',
  ]);
});

it('shows the id of a topic whose name was never seen, and takes a stale epoch for a retry', () => {
  const asked = text('billing') + int(4, 3) + text('m1') + NULL + topics(COMMITS, [UNKNOWN]);
  const id = '09'.repeat(16);
  expect(exchange(8, 10, asked, THROTTLE + topics(partitions(int(2, 113)), [UNKNOWN]))).toEqual([
    `> OffsetCommit billing ${id} [0] offset=47 [1] offset=47 {OffsetCommit}`,
    `< STALE_MEMBER_EPOCH ${id} (rejected) @OffsetCommit`,
  ]);
});

it.each([
  [9, NAMES],
  [10, undefined],
])('reads OffsetFetch %i', (version, names) => {
  const asked = `${array(text('billing') + text('m1') + int(4, 3) + topics(INDEXES, names))}\x01`;
  const found = topics(partitions(int(8, 47) + int(4, -1) + NULL + int(2, 0)), names);
  expect(exchange(9, version, asked, THROTTLE + array(text('billing') + found + int(2, 0)))).toEqual([
    '> OffsetFetch billing orders refunds {OffsetFetch}',
    `< ${OFFSETS} @OffsetFetch`,
  ]);
});

it.each([
  [5, NAMES],
  [6, undefined],
])('reads TxnOffsetCommit %i', (version, names) => {
  const asked =
    text('tx') + text('billing') + PRODUCER + int(4, 3) + text('m1') + NULL + topics(COMMITS, names);
  expect(exchange(28, version, asked, THROTTLE + topics(partitions(int(2, 90)), names))).toEqual([
    `> TxnOffsetCommit billing ${OFFSETS} {TxnOffsetCommit}`,
    '< PRODUCER_FENCED orders (failed) @TxnOffsetCommit',
  ]);
});

it('reads ListOffsets 11', () => {
  const asked = `${int(4, -1)}\0${topics(partitions(int(4, -1) + int(8, -6)), NAMES)}${int(4, 30_000)}`;
  const found = topics(partitions(int(2, 0) + int(8, -1) + int(8, 47) + int(4, 0)), NAMES);
  expect(exchange(2, 11, asked, THROTTLE + found)).toEqual([
    '> ListOffsets orders [0] [1] refunds [0] [1] {ListOffsets}',
    `< ${OFFSETS} @ListOffsets`,
  ]);
});

it('reads AddPartitionsToTxn 5, which one broker sends to another', () => {
  const asked = array(`${text('tx')}${PRODUCER}\x01${topics(INDEXES, NAMES)}`);
  const answered = THROTTLE + int(2, 0) + array(text('tx') + topics(partitions(int(2, 120)), NAMES));
  expect(exchange(24, 5, asked, answered)).toEqual([
    '> AddPartitionsToTxn tx orders refunds {AddPartitionsToTxn}',
    '< TRANSACTION_ABORTABLE orders (failed) @AddPartitionsToTxn',
  ]);
});

it('reads OffsetDelete, which has no tagged fields', () => {
  const topic = int(4, 1) + sized(2, 'orders') + int(4, 1) + int(4, 2);
  expect(exchange(47, 0, sized(2, 'billing') + topic, int(2, 0) + THROTTLE + topic + int(2, 86), '')).toEqual(
    [
      '> OffsetDelete billing orders [2] {OffsetDelete}',
      '< GROUP_SUBSCRIBED_TO_TOPIC orders (failed) @OffsetDelete',
    ],
  );
});
