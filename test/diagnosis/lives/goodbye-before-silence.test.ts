import { describe, expect, it } from 'vitest';
import { modelOf, nodeNamed } from '../diagnose-logs.ts';
import { every, log4j } from '../write-log.ts';

/** How the first life ends of a server that writes for eight seconds before it says that it starts. */
function endingAfter(lastWords: string) {
  const model = modelOf({
    'db1.log': log4j(
      every(2, 0, 60, 'INFO Enqueuing flush # of orders'),
      lastWords,
      `180 INFO Configuration location: file:/etc/cassandra/cassandra.yaml
       186 INFO Replaying CommitLog-7.log
       188 INFO Cassandra version: 4.1.3
       195 INFO Startup complete`,
      every(2, 196, 240, 'INFO Enqueuing flush # of orders'),
    ),
  });
  const [life] = model.lives.get(nodeNamed(model.input, 'db1')) ?? [];
  return {
    ending: life?.ending,
    isExcused: model.isExcused(nodeNamed(model.input, 'db1'), (life?.startMs ?? 0) + 120_000),
  };
}

describe('a long stop before a slow start', () => {
  it('is excused from the goodbye on', () => {
    expect(endingAfter('60 INFO Announcing shutdown')).toEqual({ ending: 'orderly', isExcused: true });
  });

  it.each([
    ['nobody said goodbye', ''],
    ['the process was ready again after it', '58 INFO Announcing shutdown\n60 INFO Startup complete'],
  ])('is not where %s', (_, lastWords) => {
    expect(endingAfter(lastWords).isExcused).toBe(false);
  });
});

describe('a quiet server that refuses its callers and starts again', () => {
  const endingWith = (lastWords: string) => {
    const banner = 'INFO Starting server version 2.1';
    const { lives, input } = modelOf({
      'cache1.log': `${log4j(`0 ${banner}`, '30 INFO snapshot saved')}${lastWords}${log4j(`60 ${banner}`)}`,
      'shop.log': log4j(every(2, 0, 90, 'INFO sold #'), every(2, 57, 59, 'ERROR cache1: connection refused')),
    });
    return lives.get(nodeNamed(input, 'cache1'))?.[0]?.ending;
  };

  it('was stopped where a goodbye without a time stands before its banner', () =>
    expect(endingWith('\nsignal 2 (SIGINT) received, exiting\n')).toBe('orderly'));

  it('crashed where none does', () => expect(endingWith('\n')).toBe('unclean'));
});
