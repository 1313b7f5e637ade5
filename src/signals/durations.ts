import { matchesIn } from '../logs/matches-in.ts';
import { unitMs } from './scan-number.ts';

const DURATION = /(?<![\w.])(\d{1,9}(?:\.\d{1,9})?) ?([a-zµ]{1,12})(?![\w])/g;
/** `PT25.3S` (ISO 8601). */
const ISO_SECONDS = /PT([\d.]{1,19})S/g;
/** `6m40.2s` as Go writes it, and `PT6M40.2S`. */
const MINUTES_AND_SECONDS = /(?<![\w.])(?:PT)?(\d{1,2})m(\d{1,2}(?:\.\d{1,9})?)s(?!\w)/gi;
/** Hours and days are settings and ages, not times that a process lost. */
const LONGEST_UNIT_MS = 60_000;

/** The longest duration with a unit that a text names, in ms; undefined where it names none. */
export function longestDurationMs(text: string): number | undefined {
  let longest: number | undefined;
  const inSeconds = text
    .replace(
      MINUTES_AND_SECONDS,
      (_, minutes, seconds) => `${(Number(minutes) * 60 + Number(seconds)).toFixed(3)}s`,
    )
    .replace(ISO_SECONDS, '$1s');
  for (const [, number, unit = ''] of matchesIn(inSeconds, DURATION)) {
    const factor = unitMs(unit);
    if (factor === undefined || factor > LONGEST_UNIT_MS) continue;
    const ms = Number(number) * factor;
    if (longest === undefined || ms > longest) longest = ms;
  }
  return longest;
}
