import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { DateOrder } from '#formats/logs/times/numeric-date';
import { TimestampLayout } from '#formats/logs/times/timestamp-layout';
import { TimestampParser } from '#formats/logs/times/timestamp-parser';

const SEED = 20_261_103;

function parser(given?: DateOrder): TimestampParser {
  const dateOrders = { byLayout: {}, given };
  return new TimestampParser({ timezone: 'UTC', latestMs: Date.UTC(2026, 11, 31), dateOrders });
}

/** The time that a text begins with, and the rest of the text. */
function read(text: string, given?: DateOrder): [string, string] | undefined {
  const time = parser(given);
  return time.readAt(text, 0) ? [new Date(time.ms).toISOString(), text.slice(time.end)] : undefined;
}

describe('timestamp formats', () => {
  it.each([
    '2026-11-03, 1:00:04 p.m.',
    '2026-11-03 1:00:04 P.M.',
    '2026-11-03 1:00:04\u00a0p.\u00a0m.',
    '2026-11-03 1:00:04\u202fPM',
    '2026-11-03 1:00:04pm',
    '2026-11-03 13:00:04 PM',
    '3. NOV. 2026 13:00:04',
    '03.Nov.2026 13:00:04',
    '03-lis-26 13:00:04',
    '03/nov./2026:14:00:04 +0100',
    'nov. 03, 2026 1:00:04 PM',
    '2026-nov.-03 13:00:04',
    'mar. 03 nov. 2026 14:00:04 CET',
    'Di 3. Nov 14:00:04 MEZ 2026',
    'Tue Nov 03 2026 14:00:04 GMT+0100',
    'November 3, 2026 at 6:30:04 PM GMT+5:30',
    '2026-11-03 08:00:04 UTC-5',
  ])('reads %s', (text) => {
    expect(read(`${text} x`)).toEqual(['2026-11-03T13:00:04.000Z', ' x']);
  });

  it.each([' pm2 started', ' amqp closed', ' a.m.example.com', ' p. 5'])(
    'leaves "%s" in the message',
    (rest) => {
      expect(read(`2026-11-03 01:00:04${rest}`)).toEqual(['2026-11-03T01:00:04.000Z', rest]);
    },
  );

  it.each([
    '3 jui 2026 13:00:04',
    '3 markets 2026 13:00:04',
    'to 13:00:04',
    'so 2026-11-03 13:00:04',
    '2026-11-03 10.10.10.10 connected',
    '2026-11-03 at 5 sites',
  ])('finds no time in %s', (text) => {
    expect(read(text)).toBeUndefined();
  });
});

describe('properties of the time reader', () => {
  const instants = fc
    .integer({ min: Date.UTC(2001, 0, 1) / 1000, max: Date.UTC(2026, 11, 1) / 1000 })
    .map((seconds) => new Date(seconds * 1000));
  const locales = 'en-US en-GB en-CA en-AU de de-AT fr es es-MX es-CO it pt-BR pt-PT nl pl sv da nb fi is';

  it.each(locales.split(' '))('reads what Intl prints for %s as the same instant', async (locale) => {
    const formats = (['short', 'medium', 'long', 'full'] as const).map(
      (dateStyle) => new Intl.DateTimeFormat(locale, { dateStyle, timeStyle: 'medium', timeZone: 'UTC' }),
    );
    const order = locale === 'en-US' ? 'month-first' : 'day-first';
    await fc.assert(
      fc.property(instants, (date) => {
        const texts = formats.map((format) => format.format(date));
        for (const text of [...texts, ...texts.map((each) => each.toUpperCase())])
          expect(read(`${text} x`, order), text).toEqual([date.toISOString(), ' x']);
      }),
      { seed: SEED, numRuns: 60 },
    );
  });

  it('never throws, and gives a finite time that ends within the text', async () => {
    const pieces = [...'0123456789-/.:, TZ+\u202f\u00a0ä\0', '03', '11', '2026', '13:00:04', '03/11/26 '];
    const words = ['Nov', 'März', 'mar.', 'Tue', ' de ', 'den ', 'p.m.', 'AM', 'GMT', ' kl. ', '\ud800'];
    const texts = fc
      .array(fc.constantFrom(...pieces, ...words), { maxLength: 14 })
      .map((parts) => parts.join(''));
    const time = parser();
    await fc.assert(
      fc.property(fc.oneof(texts, fc.string({ unit: 'binary' })), (text) => {
        for (let at = 0; at <= text.length; at++) {
          if (!time.readAt(text, at)) continue;
          if (!Number.isFinite(time.ms) || time.end <= at || time.end > text.length) return false;
          TimestampLayout.of(text, at, time);
        }
        return true;
      }),
      { seed: SEED, numRuns: 3000 },
    );
  });

  it.each(['1', 'a', ' ', 'Nov ', '1.', 'mar. '])('ends at every position of a long run of %j', (piece) => {
    const text = piece.repeat(20_000);
    const time = parser();
    for (let at = 0; at < text.length; at++) time.readAt(text, at);
    expect(time.end).toBeLessThanOrEqual(text.length);
  });
});
