import { describe, expect, it } from 'vitest';
import type { LogEvent } from '../../../../src/logs/event.ts';
import type { Fact } from '../../../../src/old-diagnosis/causes/timeline/timeline.ts';
import { every, ofKind, record, timelineOfRecords } from '../../record.ts';

function compare(sender: readonly LogEvent[], receiver: readonly LogEvent[]): readonly Fact[] {
  return timelineOfRecords({ sender, receiver }).facts;
}

const sent = (seconds: number, i: number) => record(seconds, 'event sent', { eventId: `e-${i}`, seq: i });
const received = (delay: number) => (seconds: number, i: number) =>
  record(seconds + delay, 'event handled', { eventId: `e-${i}`, seq: i });
const isLost = (i: number) => i > 150 && i < 220 && i % 3 === 0;

/** One stream takes and finishes items, but for a while not all. `name` is the id field. */
function alone(name: string): Fact[] {
  const taken = every(0.2, 0, 60, (seconds, i) => record(seconds, 'taken', { [name]: `u-${i}` }));
  const finished = every(0.2, 0, 60, (seconds, i) =>
    record(seconds + 0.05, 'finished', { [name]: `u-${i}` }),
  );
  const both = [...taken, ...finished.filter((_, i) => !isLost(i))];
  return [...timelineOfRecords({ worker: both.sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0)) }).facts];
}

describe('ids on their way from one step to the next', () => {
  it('reports messages that were sent and never arrived', () => {
    const arrived = every(0.2, 0, 60, received(0.05)).filter((_, i) => !isLost(i));
    const facts = compare(every(0.2, 0, 60, sent), arrived);
    const [missing] = ofKind('loss', facts);
    expect(missing).toMatchObject({ stream: 'receiver', field: 'eventId', count: 23, senders: ['sender'] });
    expect(missing?.excerpts[0]?.file).toBe('sender.log');
  });

  it('ignores ids missing from a template that only appears later', () => {
    const repeated = every(0.2, 0, 60, received(40)).filter((_, i) => !isLost(i));
    const chatter = every(1, 0, 200, (seconds) => record(seconds, 'alive'));
    const receiver = [...chatter, ...repeated].sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0));
    const sender = [...every(0.2, 0, 60, sent), record(200, 'alive')];
    expect(ofKind('loss', compare(sender, receiver))).toEqual([]);
  });

  it('ignores complete delivery and messages in flight when the logs end', () => {
    expect(compare(every(0.2, 0, 60, sent), every(0.2, 0, 60, received(0.05)))).toEqual([]);
    expect(compare(every(0.2, 0, 60, sent), every(0.2, 0, 55, received(5)))).toEqual([]);
  });

  it('ignores messages that were handled with another outcome', () => {
    const refused = (seconds: number, i: number) =>
      record(seconds + 0.05, 'event refused', { eventId: `e-${i}` });
    const handled = every(0.2, 0, 60, (s, i) => (isLost(i) ? refused : received(0.05))(s, i));
    expect(ofKind('loss', compare(every(0.2, 0, 60, sent), handled))).toEqual([]);
  });

  it('ignores a template that never had most of the ids', () => {
    const some = every(0.2, 0, 60, received(0.05)).filter((_, i) => i % 5 === 0);
    expect(ofKind('loss', compare(every(0.2, 0, 60, sent), some))).toEqual([]);
  });

  it('reports messages that one stream took and never finished', () => {
    const facts = ofKind('loss', alone('jobId'));
    expect(facts[0]).toMatchObject({ stream: 'worker', field: 'jobId', count: 23 });
  });

  it('distinguishes one late sender from a slow receiver', () => {
    const send = (name: string) =>
      every(0.4, 0, 60, (s, i) =>
        record(s, 'scan sent', { scan: `s-${2 * i + (name === 'north' ? 0 : 1)}` }),
      );
    const take = (name: string, isSlow: boolean) =>
      every(0.4, 0, 60, (s, i) =>
        record(s + (isSlow && i > 60 && i < 100 ? 2 + (i % 10) / 4 : 0.02), 'scan taken', {
          scan: `s-${2 * i + (name === 'north' ? 0 : 1)}`,
        }),
      );
    const lateOf = (isSouthSlow: boolean) => {
      const taken = [...take('north', true), ...take('south', isSouthSlow)];
      const hub = taken.sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0));
      const { facts } = timelineOfRecords({ north: send('north'), south: send('south'), hub });
      return ofKind('delay', facts).map(({ senders, stream, isSenderSpecific }) => ({
        senders,
        stream,
        isSenderSpecific,
      }));
    };
    expect(lateOf(false)).toEqual([{ senders: ['north'], stream: 'hub', isSenderSpecific: true }]);
    expect(lateOf(true)).toMatchObject([{ stream: 'hub', isSenderSpecific: false }]);
  });

  it('ignores early answers in an alternative template', () => {
    const done = every(0.2, 0, 60, (s, i) =>
      record(s + (isLost(i) ? 1.5 : 0), 'parcel delivered', { parcel: `p-${i}` }),
    );
    const looked = every(0.2, 0, 60, (s, i) =>
      record(s + 0.5, isLost(i) ? 'parcel is on the road' : 'parcel has arrived', { parcel: `p-${i}` }),
    );
    const inOrder = done.sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0));
    expect(ofKind('loss', compare(inOrder, looked))).toEqual([]);
  });
});
