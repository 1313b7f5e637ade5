import { describe, expect, it } from 'vitest';
import { parseTruncatedJson } from '#formats/logs/parsers/json/parse';
import { eventsOfText } from '#formats/logs/text-events';

describe('truncated JSON', () => {
  it('is closed if it ends inside a string', () => {
    expect(parseTruncatedJson('{"level":"warn","at":{"n":[1,"a]{')).toEqual({
      level: 'warn',
      at: { n: [1, 'a]{'] },
    });
    expect(parseTruncatedJson('{"msg":"a quote \\')).toEqual({ msg: 'a quote ' });
  });

  it('is not repaired if it is complete or ends outside a string', () => {
    for (const text of ['{"a":1', '{"a":', 'no object "', '{a: "b', `${'{"a":'.repeat(20)}"b`])
      expect(parseTruncatedJson(text)).toBeUndefined();
  });

  it('takes the stack trace on the next lines if it ends in a comma', () => {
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

  it('starts a record only if it has a time', () => {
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

  it('become separate records of that line', () =>
    expect(read(record(11, 'no leader') + record(12, 'a }{ b'))).toEqual([
      ['no leader', record(11, 'no leader'), 2],
      ['a }{ b', record(12, 'a }{ b'), 2],
    ]));

  it('are both kept if a process crashed while writing the first', () =>
    expect(read(record(11, 'no leader').slice(0, -5) + record(12, 'starting')).map(([text]) => text)).toEqual(
      ['no lea', 'starting'],
    ));

  it('are not split out of a nested record', () =>
    expect(read(`${record(11, 'copied').slice(0, -1)},"of":${record(12, 'inner')}}`)).toHaveLength(1));

  it('are not records without a time', () => expect(read('{"id":1}{"id":2}')).toEqual([]));
});

const levelOf = (members: string): string | undefined =>
  eventsOfText(`{ ${members}, "msg" : "a message", "time" : "2026-11-20T10:00:00.000000Z" }`).events[0]
    ?.level;

it("reads the priorities of MySQL's error log by its own scale", () => {
  const levels = [0, 1, 2, 3].map((prio) => levelOf(`"prio" : ${prio}, "err_code" : 10584`));
  expect(levels).toEqual(['info', 'error', 'warn', 'info']);
});

it('reads other priorities as those of syslog', () => expect(levelOf('"prio" : 3')).toBe('error'));
