import { describe, expect, it } from 'vitest';
import { parseQuantity } from '#common/quantity';
import { RecordValues } from '#formats/logs/fields/record-values';
import { eventsOfText } from '#formats/logs/text-events';

function fieldIn(message: string, name: string): unknown {
  const { events } = eventsOfText(`2024-01-15 10:30:45 INFO ${message}`);
  return events.map((event) => new RecordValues(event, { node: undefined, file: 'app.log' }).get(name))[0];
}

describe('a number after a word', () => {
  it.each([
    ['request took 3.2s, queue depth: 40', 'took', '3200ms'],
    ['request took 3.2s, queue depth: 40', 'depth', 40],
    ['fsync took 1245 ms in total', 'took', '1245ms'],
    ['heap used 80%', 'used', '80%'],
    ['wrote 12MB after 1m30s', 'after', '90000ms'],
    ['retry count:3 given up.', 'count', 3],
    ['attempt 5 of job 6.', 'job', 6],
    ['balance -2', 'balance', -2],
  ])('in "%s" is the field %s', (message, name, value) => {
    expect(fieldIn(message, name)).toBe(value);
  });

  it.each([
    ['copied 8 parts, 0 errors', 'parts'],
    ['connected to 10.0.0.1:2379', 'to'],
    ['connected to node1:2380', 'node1'],
    ['opened 12/000123.log', 'opened'],
    ['at 12:00:01 nothing happened', 'at'],
    ['order 17-b shipped', 'order'],
  ])('in "%s" is no field %s', (message, name) => {
    expect(fieldIn(message, name)).toBeUndefined();
  });
});

describe('parseQuantity', () => {
  it.each<[string, number, string]>([
    ['312.3ms', 312.3, 'ms'],
    ['1m30.5s', 90_500, 'ms'],
    ['-3', -3, ''],
    ['2GiB', 2 * 1024 ** 3, 'B'],
    ['80%', 80, '%'],
  ])('reads %s', (text, value, unit) => {
    expect(parseQuantity(text)).toEqual({ value, unit });
  });

  it.each(['', '-', '12x', '1.2.3', 'ms', '603f5daf', '5.', '3GB4'])('refuses %j', (text) => {
    expect(parseQuantity(text)).toBeUndefined();
  });
});
