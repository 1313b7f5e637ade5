import { describe, expect, it } from 'vitest';
import { crossStreamFacts } from '../../../../src/diagnosis/facts/cross-stream/compare-streams.ts';
import type { Fact } from '../../../../src/diagnosis/facts/fact.ts';
import type { LogEvent } from '../../../../src/logs/event.ts';
import { collect, every, ofKind, record } from '../record.ts';

function compare(a: readonly LogEvent[], b: readonly LogEvent[]): Fact[] {
  return crossStreamFacts([collect(a, 'sender', 'sender.log'), collect(b, 'receiver', 'receiver.log')]);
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
  return crossStreamFacts([
    collect(
      both.sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0)),
      'worker',
    ),
  ]);
}

describe('comparing two streams', () => {
  it('reports messages that were sent and never arrived', () => {
    const arrived = every(0.2, 0, 60, received(0.05)).filter((_, i) => !isLost(i));
    const facts = compare(every(0.2, 0, 60, sent), arrived);
    const [missing] = ofKind('missing-answer', facts);
    expect(missing).toMatchObject({ stream: 'receiver', field: 'eventId', missing: 23 });
    expect(missing?.sent.stream).toBe('sender');
    expect(missing?.excerpts[0]?.file).toBe('sender.log');
    expect(ofKind('sequence-hole', facts)[0]).toMatchObject({ field: 'seq', missing: 23, sentBy: 'sender' });
  });

  it('ignores ids missing from a template that only appears later', () => {
    const repeated = every(0.2, 0, 60, received(40)).filter((_, i) => !isLost(i));
    const chatter = every(1, 0, 200, (seconds) => record(seconds, 'alive'));
    const receiver = [...chatter, ...repeated].sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0));
    const sender = [...every(0.2, 0, 60, sent), record(200, 'alive')];
    expect(ofKind('missing-answer', compare(sender, receiver))).toEqual([]);
  });

  it('ignores replicas that log the same changes with the same template, sometimes several at once', () => {
    const applied = every(0.2, 0, 60, sent);
    const facts = compare(
      applied,
      applied.filter((_, i) => !isLost(i)),
    );
    expect(ofKind('sequence-hole', facts)).toEqual([]);
  });

  it('names no sender if the other stream logs each value later', () => {
    const isOther = (i: number) => i > 120 && i < 160 && i % 5 === 0;
    const queued = every(0.2, 0, 60, sent).filter((_, i) => !isOther(i));
    const facts = compare(every(0.2, 0, 60, received(2)), queued);
    expect(ofKind('sequence-hole', facts).filter(({ sentBy }) => sentBy !== undefined)).toEqual([]);
  });

  it('ignores complete delivery and messages in flight when the logs end', () => {
    expect(compare(every(0.2, 0, 60, sent), every(0.2, 0, 60, received(0.05)))).toEqual([]);
    expect(compare(every(0.2, 0, 60, sent), every(0.2, 0, 55, received(5)))).toEqual([]);
  });

  it('ignores messages that were handled with another outcome', () => {
    const refused = (seconds: number, i: number) =>
      record(seconds + 0.05, 'event refused', { eventId: `e-${i}` });
    const handled = every(0.2, 0, 60, (s, i) => (isLost(i) ? refused : received(0.05))(s, i));
    expect(ofKind('missing-answer', compare(every(0.2, 0, 60, sent), handled))).toEqual([]);
  });

  it('ignores a template that never had most of the ids', () => {
    const some = every(0.2, 0, 60, received(0.05)).filter((_, i) => i % 5 === 0);
    expect(ofKind('missing-answer', compare(every(0.2, 0, 60, sent), some))).toEqual([]);
  });

  it('reports messages that one stream took and never finished', () => {
    const facts = ofKind('missing-answer', alone('jobId'));
    expect(facts[0]).toMatchObject({ stream: 'worker', field: 'jobId', missing: 23 });
  });

  it('ignores entities that one stream mentions occasionally', () => {
    expect(ofKind('missing-answer', alone('unit'))).toEqual([]);
  });

  it('distinguishes one late sender from a slow receiver', () => {
    const send = (name: string) =>
      every(0.4, 0, 60, (s, i) => record(s, 'scan sent', { scan: `${name}-${i}` }));
    const take = (name: string, isSlow: boolean) =>
      every(0.4, 0, 60, (s, i) =>
        record(s + (isSlow && i > 60 && i < 100 ? 2 + (i % 10) / 4 : 0.02), `scan of ${name} taken`, {
          scan: `${name}-${i}`,
        }),
      );
    const lateOf = (isSouthSlow: boolean) => {
      const taken = [...take('north', true), ...take('south', isSouthSlow)];
      const collectors = [
        collect(send('north'), 'north'),
        collect(send('south'), 'south'),
        collect(
          taken.sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0)),
          'hub',
        ),
      ];
      const facts = ofKind('late-transfer', crossStreamFacts(collectors));
      return facts.map(({ from, stream, isSenderSpecific }) => ({
        from,
        stream,
        isSenderSpecific: isSenderSpecific,
      }));
    };
    expect(lateOf(false)).toEqual([{ from: 'north', stream: 'hub', isSenderSpecific: true }]);
    expect(lateOf(true)).toEqual([
      { from: 'north', stream: 'hub', isSenderSpecific: false },
      { from: 'south', stream: 'hub', isSenderSpecific: false },
    ]);
  });

  it('ignores early answers in an alternative template', () => {
    const done = every(0.2, 0, 60, (s, i) =>
      record(s + (isLost(i) ? 1.5 : 0), 'parcel delivered', { parcel: `p-${i}` }),
    );
    const looked = every(0.2, 0, 60, (s, i) =>
      record(s + 0.5, isLost(i) ? 'parcel is on the road' : 'parcel has arrived', { parcel: `p-${i}` }),
    );
    const inOrder = done.sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0));
    expect(ofKind('missing-answer', compare(inOrder, looked))).toEqual([]);
  });
});
