import { describe, expect, it } from 'vitest';
import { eventsOfText } from '#formats/logs/text-events';

describe('objects printed over several lines', () => {
  it('are one record each, at the line of its message, also inside an array', () => {
    const record = (level: string) => ({
      level,
      time: '2024-01-15T10:30:45.123Z',
      msg: `${level} message`,
      host: 'web1',
    });
    const text = JSON.stringify([record('error'), record('info')], null, 2);
    const events = eventsOfText(text).events.filter((event) => event.format !== 'unknown');
    expect(events.map((event) => [event.line, event.level, event.message, event.node])).toEqual([
      [5, 'error', 'error message', 'web1'],
      [11, 'info', 'info message', 'web1'],
    ]);
  });

  it('are split into the records of an export', () => {
    const logRecords = [1, 2].map((n) => ({
      timeUnixNano: `170531464512345678${n}`,
      severityNumber: 17,
      body: { stringValue: `m${n}` },
    }));
    const text = JSON.stringify({ resourceLogs: [{ scopeLogs: [{ logRecords }] }] }, null, 2);
    expect(eventsOfText(text).events.map((event) => event.message)).toEqual(['m1', 'm2']);
  });

  it.each([
    [
      'CloudWatch',
      (message: string) => ({
        events: [{ logStreamName: 'web1', timestamp: 1705314645000, message, ingestionTime: 1705314646000 }],
      }),
    ],
    [
      'Elasticsearch',
      (message: string) => ({
        took: 3,
        hits: {
          hits: [
            { _source: { '@timestamp': '2024-01-15T10:30:45Z', agent: {}, host: { name: 'web1' }, message } },
          ],
        },
      }),
    ],
  ])('are extracted from a response of %s, however long it is', (_, answerOf) => {
    const whole = JSON.stringify(answerOf('disk is full'), null, 2);
    const cut = whole.slice(0, whole.lastIndexOf(']'));
    expect(eventsOfText(cut).events).toMatchObject([
      { node: 'web1', message: 'disk is full', raw: expect.stringContaining('"disk is full"') },
    ]);
  });

  it('are joined where each carries a line of one stack trace', () => {
    const entries = ['ERROR it broke', '\tat shop.Cart.add(Cart.java:7)', 'INFO it goes on'].map(
      (textPayload) => ({ textPayload, timestamp: '2024-01-15T10:30:45Z' }),
    );
    const { events } = eventsOfText(JSON.stringify(entries, null, 2));
    expect(events.filter(({ timeMs }) => timeMs !== undefined).map(({ line }) => line)).toEqual([3, 11]);
  });

  it.each(['events', 'hits'])('stay one record if %s is an ordinary member', (key) => {
    const record = { time: '2024-01-15T10:30:45Z', msg: 'span ended', [key]: [{ name: 'retry' }] };
    expect(eventsOfText(JSON.stringify(record, null, 2)).events).toMatchObject([{ message: 'span ended' }]);
  });

  it('stay with the record before if they are not a record', () => {
    const text = '2024-01-15T10:30:45Z INFO a.b.C: got\n{\n  a: 1,\n}\n2024-01-15T10:30:46Z INFO a.b.C: next';
    expect(eventsOfText(text).events.map((event) => [event.line, event.rest?.length ?? 0])).toEqual([
      [1, 3],
      [5, 0],
    ]);
  });

  it('lose nothing when the file ends inside one', () => {
    const { events } = eventsOfText('2024-01-15T10:30:45Z INFO a.b.C: got\n{\n  "a": 1');
    expect(events[0]?.rest).toEqual(['{', '  "a": 1']);
  });
});
