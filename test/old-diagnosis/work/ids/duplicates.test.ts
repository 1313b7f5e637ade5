import { describe, expect, it } from 'vitest';
import type { LogEvent } from '../../../../src/logs/event.ts';
import { every, record, timelineOfRecords } from '../../record.ts';

const duplicatesIn = (events: LogEvent[]) =>
  timelineOfRecords({ a: events })
    .deviations.filter(({ type }) => type === 'twice')
    .map(({ cases }) => ({ field: cases[0].step.entry.idName, ids: cases.length }));

describe('ids with one record each', () => {
  it('ignores returning customers with new orders', () => {
    const order = (seconds: number, i: number) =>
      record(seconds, `order ${i} accepted for customer c${i < 60 ? i : 40 + (i % 20)}`);
    expect(duplicatesIn(every(0.5, 0, 45, order))).toEqual([]);
  });

  const processed = (id: (i: number) => number) => (seconds: number, i: number) =>
    record(seconds, 'mail sent', { eventId: `e-${id(i)}` });

  it('reports ids that repeat after a period of unique ones', () => {
    const events = [
      ...every(
        0.5,
        0,
        30,
        processed((i) => i),
      ),
      ...every(
        0.5,
        30,
        45,
        processed((i) => 60 + Math.floor(i / 3)),
      ),
      ...every(
        0.5,
        45,
        80,
        processed((i) => 90 + i),
      ),
    ];
    const [fact, ...others] = duplicatesIn(events);
    expect(others).toEqual([]);
    expect(fact).toMatchObject({ field: 'eventId', ids: 10 });
  });

  it('ignores process-local connection numbers', () => {
    const opened = (seconds: number, i: number) =>
      record(seconds, 'connection opened', { client: `conn${i < 60 ? i : 60 + Math.floor((i - 60) / 3)}` });
    expect(duplicatesIn(every(0.5, 0, 80, opened))).toEqual([]);
  });

  it('ignores byte ranges of files of equal length', () => {
    const read = (seconds: number, i: number) =>
      record(seconds, 'reading file', { part: `0-${i < 60 ? 4000 + i : 4060 + Math.floor((i - 60) / 3)}` });
    expect(duplicatesIn(every(0.5, 0, 80, read))).toEqual([]);
  });

  it('reports them in free text', () => {
    const text = (id: (i: number) => number) => (seconds: number, i: number) =>
      record(seconds, `delivered message m-${id(i)} to consumer c1`);
    const events = [
      ...every(
        0.5,
        0,
        30,
        text((i) => i),
      ),
      ...every(
        0.5,
        30,
        45,
        text((i) => 60 + Math.floor(i / 3)),
      ),
      ...every(
        0.5,
        45,
        80,
        text((i) => 90 + i),
      ),
    ];
    expect(duplicatesIn(events)[0]?.ids).toBe(10);
  });

  it('ignores customers who come back', () => {
    const customer = (i: number): number => (i * 7919 + ((i * i) % 101) * 31) % 60;
    expect(duplicatesIn(every(0.2, 0, 80, processed(customer)))).toEqual([]);
  });

  it('ignores a fixed set of ids and about ids that always come twice', () => {
    expect(
      duplicatesIn(
        every(
          0.5,
          0,
          80,
          processed((i) => i % 50),
        ),
      ),
    ).toEqual([]);
    expect(
      duplicatesIn(
        every(
          0.5,
          0,
          80,
          processed((i) => Math.floor(i / 2)),
        ),
      ),
    ).toEqual([]);
  });
});
