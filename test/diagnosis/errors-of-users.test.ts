import { describe, expect, it } from 'vitest';
import { rootsOf } from './members.ts';
import { every, log4j } from './write-log.ts';

const amidCalm = (lines: string): string[] =>
  rootsOf({ 'shop.log': log4j(every(1, 0, 180, 'INFO page served'), lines) });

describe('words of a fault in an error of a user', () => {
  it.each(['Too many sessions for this user', 'timestamp is in the future'])(
    'stays quiet at one "%s"',
    (text) => {
      expect(amidCalm(`60 ERROR ${text}`)).toEqual([]);
    },
  );

  it('reports sessions that are too many for all', () => {
    expect(amidCalm('60 ERROR Too many sessions')).toEqual(['connection-exhaustion shop']);
  });

  it('reports times that are in the future again and again', () => {
    expect(amidCalm(every(2, 60, 80, 'ERROR timestamp is in the future'))).toEqual(['clock-skew shop']);
  });
});
