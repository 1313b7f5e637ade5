import { describe, expect, it } from 'vitest';
import type { LogEvent } from '../../../src/logs/event.ts';
import { eventsOfText } from '../../../src/logs/read-events.ts';
import { ShapeTable, shapeOfRecord } from '../../../src/logs/templates/record-shape.ts';
import { keepTokens } from '../../../src/logs/templates/shape.ts';

const kept = keepTokens(['refused', 'timeout', 'deadlocks 0']);
function shape(text: string): number {
  const event: LogEvent | undefined = eventsOfText(text).events[0];
  if (!event) throw new Error('no record');
  return shapeOfRecord(event, kept);
}
const json = (members: Record<string, unknown>): string =>
  JSON.stringify({ time: '2026-11-20T10:00:00.000Z', level: 'info', msg: 'request done', ...members });
const plain = (message: string): string => `2026-11-20T10:00:00.000Z INFO ${message}`;

const trace = (cause: string, frame = 'main'): string =>
  plain(`failed\n${'\tat Filter.doFilter(Filter.java:17)\n'.repeat(30)}\tat ${frame}\n${cause}`);

describe('the shape of a long stack trace', () => {
  it.each(['Caused by: SocketException:', '    [cause]: Error:', '       ---> SocketException:'])(
    'depends on what follows %s',
    (link) => expect(shape(trace(`${link} refused`))).not.toBe(shape(trace(`${link} timeout`))),
  );
  it('does not depend on its deep frames', () => {
    expect(shape(trace('Caused by: x', 'main'))).toBe(shape(trace('Caused by: x', 'run')));
  });
});

describe('the shape of a record', () => {
  it.each([
    [
      'times and numbers',
      plain('applied entry 17 of 90'),
      plain('applied entry 18 of 91').replace('00.000Z', '07.250Z'),
    ],
    [
      'members that say who and when',
      json({ host: 'a', traceId: '4bf92f3577b34da6' }),
      json({ host: 'b', traceId: 'a3ce929d0e0e4736' }),
    ],
    ['whether there were none of anything else', json({ inflight: 0 }), json({ inflight: 3 })],
    ['paths of requests', json({ path: '/orders' }), json({ path: '/carts' })],
    ['the level of an object', json({}), json({ level: 'error' })],
  ])('does not depend on %s', (_, a, b) => {
    expect(shape(a)).toBe(shape(b));
  });
  it.each([
    ['words', plain('connection to peer lost'), plain('connection to peer found')],
    ['the message of an object', json({}), json({ msg: 'request failed' })],
    ['whether there were none of what a phrase counts', json({ deadlocks: 0 }), json({ deadlocks: 3 })],
    [
      'the message of an error',
      json({ err: { message: 'connection refused' } }),
      json({ err: { message: 'connection timeout' } }),
    ],
    [
      'the message of an error among its attributes',
      json({ attr: { error: { errmsg: 'connection refused' } } }),
      json({ attr: { error: { errmsg: 'connection timeout' } } }),
    ],
    [
      'a member that describes the event',
      json({ error: 'connection refused' }),
      json({ error: 'no such host' }),
    ],
    ['the status of a server error', json({ status: 200 }), json({ status: 500 })],
    [
      'the lines that belong to it',
      `${plain('failed')}\njava.io.IOException: refused`,
      `${plain('failed')}\njava.lang.Error: timeout`,
    ],
  ])('depends on %s', (_, a, b) => {
    expect(shape(a)).not.toBe(shape(b));
  });
});

it('finds exactly the added values after growing many times', () => {
  const table = new ShapeTable<string>();
  const shapes = Array.from({ length: 20_000 }, (_, i) => (i * 0x9e3779b97f) % 2 ** 53);
  for (const shape of shapes) table.add(shape, `kind ${shape}`);
  expect(table.size).toBe(shapes.length);
  expect(shapes.every((shape) => table.get(shape) === `kind ${shape}`)).toBe(true);
  expect(table.get(12_345)).toBeUndefined();
});

it('distinguishes shapes that share their low bits', () => {
  const table = new ShapeTable<number>();
  for (let high = 0; high < 500; high++) table.add(high * 2 ** 32 + 5, high);
  for (let high = 0; high < 500; high++) expect(table.get(high * 2 ** 32 + 5)).toBe(high);
});

it('holds the shape zero', () => {
  const table = new ShapeTable<string>();
  expect(table.get(0)).toBeUndefined();
  table.add(0, 'empty line');
  expect(table.get(0)).toBe('empty line');
});
