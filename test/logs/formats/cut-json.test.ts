import { describe, expect, it } from 'vitest';
import { parseTruncatedJson } from '../../../src/logs/formats/json/parse.ts';
import { eventsOfText } from '../../../src/logs/read-events.ts';

describe('JSON that was cut off', () => {
  it('is closed where it ends within a string', () => {
    expect(parseTruncatedJson('{"level":"warn","at":{"n":[1,"a]{')).toEqual({
      level: 'warn',
      at: { n: [1, 'a]{'] },
    });
    expect(parseTruncatedJson('{"msg":"a quote \\')).toEqual({ msg: 'a quote ' });
  });

  it('is left alone where nothing is cut, or more than a string', () => {
    for (const text of ['{"a":1', '{"a":', 'no object "', '{a: "b', `${'{"a":'.repeat(20)}"b`])
      expect(parseTruncatedJson(text)).toBeUndefined();
  });

  it('is a record whose stack trace goes on in the next lines, where it ends in a comma', () => {
    const head =
      '{"timestamp": "2026-11-20T10:00:10,588+0000", "level": "WARN", "message": "check failed" , ';
    const trace = [
      '"stacktrace": ["java.io.IOException: No space left on device",',
      '"at a.B.c(B.java:1)"] }',
    ];
    const whole = '{"timestamp": "2026-11-20T10:00:00,000+0000", "level": "INFO", "message": "started" }';
    const { events } = eventsOfText([whole, head, ...trace].join('\n'));
    expect(events.map(({ message, level, rest }) => [message, level, rest])).toEqual([
      ['started', 'info', undefined],
      ['check failed', 'warn', trace],
    ]);
  });

  it('is a record of its own where it bears a time, else it goes on with the record before', () => {
    const whole = '{"time":"2026-11-20T10:00:00Z","level":"warn","msg":"no leader"}';
    const cut = '{"time":"2026-11-20T10:00:10Z","level":"warn","msg":"no lea';
    const { events } = eventsOfText(`${whole}\n${cut}\n{"detail":"a bod`);
    expect(events.map(({ message, level }) => [message, level])).toEqual([
      ['no leader', 'warn'],
      ['no lea', 'warn'],
    ]);
  });
});

describe('JSON records with no line break between them', () => {
  const record = (second: number, text: string): string =>
    `{"time":"2026-11-20T10:00:${second}Z","level":"warn","msg":"${text}"}`;
  const read = (line: string): [string, string, number][] =>
    eventsOfText(`${record(10, 'first')}\n${line}`)
      .events.slice(1)
      .map(({ message, raw, line }) => [message, raw, line]);

  it('are each a record of that line', () =>
    expect(read(record(11, 'no leader') + record(12, 'a }{ b'))).toEqual([
      ['no leader', record(11, 'no leader'), 2],
      ['a }{ b', record(12, 'a }{ b'), 2],
    ]));

  it('are both kept where a process died amid the first', () =>
    expect(read(record(11, 'no leader').slice(0, -5) + record(12, 'starting')).map(([text]) => text)).toEqual(
      ['no lea', 'starting'],
    ));

  it('are not looked for in a record that holds another', () =>
    expect(read(`${record(11, 'copied').slice(0, -1)},"of":${record(12, 'inner')}}`)).toHaveLength(1));

  it('are none without a time', () => expect(read('{"id":1}{"id":2}')).toEqual([]));
});
