import { describe, expect, it } from 'vitest';
import { modelOf } from '../diagnose-logs.ts';
import { atSecond, every, log4j } from '../write-log.ts';

const BANNER = 'INFO starting server';

/** The first life of a node whose launcher starts it at seconds 0 and 70, and whose server writes a log of its own. */
function firstLife(...server: string[]) {
  const { lives } = modelOf({
    'worker2/launcher.log': log4j(`0 ${BANNER}`, '1 INFO waiting for the server', `70 ${BANNER}`),
    'worker2/server.log': log4j(every(1, 2, 60, 'INFO rolled segment #'), ...server),
    'worker3/launcher.log': log4j(`0 ${BANNER}`),
    'worker3/server.log': log4j(every(1, 2, 100, 'INFO rolled segment #')),
  });
  return [...lives].find(([{ name }]) => name === 'worker2')?.[1][0];
}

describe('a life whose start a launcher tells', () => {
  it('ends with the last record of its server', () => {
    const life = firstLife(every(1, 72, 100, 'INFO rolled segment #'));
    expect(life?.endMs).toBeGreaterThanOrEqual(atSecond(58));
    expect(life?.ending).toBe('unclean');
  });

  it('ends in order where its server says goodbye', () => {
    expect(firstLife('60 INFO received SIGTERM, shutting down')?.ending).toBe('orderly');
  });

  it('does not last as long as another log that never stops', () => {
    expect(firstLife(every(1, 60, 100, 'INFO rolled segment #'))?.endMs).toBeLessThan(atSecond(10));
  });
});
