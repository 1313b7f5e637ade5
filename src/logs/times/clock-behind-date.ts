import { codeAt } from './code-at.ts';
import { isDigit } from './digits.ts';

const SPACE = 32;
const COLON = 58;
/** What may stand between a date and a clock beside a space. */
const BEFORE_CLOCK: ReadonlySet<number> = new Set([...',:-_Tt\t'].map((sign) => sign.charCodeAt(0)));
/** Words that locales put between a date and a clock: `4 mars 2026 à 13:05:06`. */
const CONNECTOR = /(?:at|um|à|a las?|alle(?: ore)?|às|om|kl\.?|klo) (?=\d)/iy;

/** Where the clock would begin behind a date that ends at `pos`; -1 where no separator follows. */
export function clockBehindDate(text: string, pos: number): number {
  let at = pos;
  const c = codeAt(text, at);
  if (BEFORE_CLOCK.has(c)) at++;
  else if (c !== SPACE) return -1;
  while (codeAt(text, at) === SPACE && at < pos + 4) at++;
  const next = codeAt(text, at);
  if (isDigit(next)) return at;
  if (next === COLON) return at + 1;
  CONNECTOR.lastIndex = at;
  if (CONNECTOR.test(text)) return CONNECTOR.lastIndex;
  return text.startsWith('-- ', at) ? at + 3 : at;
}
