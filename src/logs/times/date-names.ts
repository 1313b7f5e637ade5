import { codeAt, DOT, isLetter, MINUS, SPACE } from '../../common/chars.ts';

/** Month names in English, German, French, Spanish, Italian, Portuguese, Dutch, Polish and the Nordic languages. */
const MONTH_NAMES = [
  'january jänner janvier enero gennaio janeiro januari styczeń stycznia tammikuuta janúar',
  'february feber février febrero febbraio fevereiro februari luty lutego helmikuuta febrúar',
  'march märz maerz mrz mars marzo março maart mrt marzec marca marts maaliskuuta',
  'april avril abril aprile kwiecień kwietnia huhtikuuta apríl',
  'may mai mayo maggio maio mei maja toukokuuta maí',
  'june juni juin junio giugno junho czerwiec czerwca kesäkuuta júní',
  'july juli juillet julio luglio julho lipiec lipca heinäkuuta júlí',
  'august août agosto augustus augusti sierpień sierpnia elokuuta ágúst',
  'september septembre septiembre setiembre settembre setembro wrzesień września syyskuuta',
  'october oktober octobre octubre ottobre outubro październik października lokakuuta október',
  'november novembre noviembre novembro listopada marraskuuta nóvember',
  'december dezember décembre diciembre dicembre dezembro grudzień grudnia desember joulukuuta',
];

/** Weekday names in the same languages. */
const WEEKDAY_NAMES = [
  'monday tuesday wednesday thursday friday saturday sunday',
  'montag dienstag mittwoch donnerstag freitag samstag sonntag',
  'lundi mardi mercredi jeudi vendredi samedi dimanche',
  'lunes martes miércoles jueves viernes sábado domingo',
  'lunedì martedì mercoledì giovedì venerdì sabato domenica',
  'segunda terça quarta quinta sexta',
  'maandag dinsdag woensdag donderdag vrijdag zaterdag zondag',
  'poniedziałek wtorek środa czwartek piątek sobota niedziela',
  'måndag tisdag onsdag torsdag fredag lördag söndag mandag tirsdag lørdag søndag',
  'maanantaina tiistaina keskiviikkona torstaina perjantaina lauantaina sunnuntaina',
  'mánudagur þriðjudagur miðvikudagur fimmtudagur föstudagur laugardagur sunnudagur',
];

const MAX_NAME_CHARS = 13;

/** The names and their prefixes of at least `shortest` letters, with and without accents. */
function prefixes(names: string, shortest: number): string[] {
  const plain = names.normalize('NFD').replace(/[\u0300-\u036f]/g, '');
  return `${names} ${plain}`
    .split(' ')
    .flatMap((name) => Array.from(name.slice(shortest - 1), (_, i) => name.slice(0, shortest + i)));
}

/** Name or prefix → month. The earlier month keeps a shared prefix: `mar` is March, not `marraskuu`. */
const MONTHS = new Map(
  MONTH_NAMES.flatMap((names, i) => prefixes(names, 3).map((name) => [name, i + 1] as const)).reverse(),
);
// French for both June and July.
MONTHS.delete('jui');
const WEEKDAYS = new Set(WEEKDAY_NAMES.flatMap((names) => prefixes(names, 2)));

/** Whether a character is a letter of the Latin script, accented ones included. */
export const isLatinLetter = (c: number): boolean => isLetter(c) || (c >= 0xc0 && c <= 0x17f);

/** Three ASCII letters of any case as one number; -1 if one of them is not ASCII. */
function pack(text: string, pos: number): number {
  const a = text.charCodeAt(pos);
  const b = text.charCodeAt(pos + 1);
  const c = text.charCodeAt(pos + 2);
  return (a | b | c) > 127 ? -1 : ((a & 31) << 10) | ((b & 31) << 5) | (c & 31);
}

const MONTH_BIT_MASK = 15;
const WEEKDAY_BIT = 16;
/** Three letters → the month that they abbreviate, and whether a weekday begins so. Avoids slicing most words. */
const BY_PREFIX = new Uint8Array(2 ** 15);
for (const name of [...MONTHS.keys(), ...WEEKDAYS]) {
  const key = name.length === 3 ? pack(name, 0) : -1;
  if (key >= 0) BY_PREFIX[key] = (MONTHS.get(name) ?? 0) | (WEEKDAYS.has(name) ? WEEKDAY_BIT : 0);
}
/** Set so that longer names that start with the ambiguous `jui` are looked up. */
BY_PREFIX[pack('jui', 0)] = 2 * WEEKDAY_BIT;

/**
 * Reads month and weekday names, full or abbreviated, in any case. After a match, `end` is past the name and its dot.
 */
export class DateNameReader {
  end = 0;

  /** The month (from 1) named at `pos`, or 0. */
  month(text: string, pos: number): number {
    const abbreviated = this.#abbreviation(text, pos);
    if (abbreviated >= 0) return abbreviated & MONTH_BIT_MASK;
    const end = candidateEnd(text, pos);
    if (end < pos + 3) return 0;
    this.end = codeAt(text, end) === DOT ? end + 1 : end;
    return MONTHS.get(text.slice(pos, end).toLowerCase()) ?? 0;
  }

  /** Whether a weekday is named at `pos`. */
  weekday(text: string, pos: number): boolean {
    const abbreviated = this.#abbreviation(text, pos);
    if (abbreviated >= 0) return (abbreviated & WEEKDAY_BIT) > 0;
    const end = candidateEnd(text, pos);
    if (end < pos + 2) return false;
    if (!WEEKDAYS.has(text.slice(pos, end).toLowerCase())) return false;
    if (codeAt(text, end) === MINUS && /^-feira/i.test(text.slice(end, end + 6)))
      this.end = end + '-feira'.length;
    else this.end = codeAt(text, end) === DOT ? end + 1 : end;
    return true;
  }

  /** The fast path for three ASCII letters and a space: their entry in `BY_PREFIX`, or -1 for any other text. */
  #abbreviation(text: string, pos: number): number {
    if (codeAt(text, pos + 3) !== SPACE) return -1;
    for (let at = pos; at < pos + 3; at++) if (!isLetter(text.charCodeAt(at))) return -1;
    this.end = pos + 3;
    return BY_PREFIX[pack(text, pos)] ?? 0;
  }
}

/** The end of the word at `pos`, or -1 if its first letters rule out every name. */
function candidateEnd(text: string, pos: number): number {
  let end = pos;
  while (end < pos + 3 && isLatinLetter(codeAt(text, end))) end++;
  if (end < pos + 3) return end;
  const key = pack(text, pos);
  if (key >= 0 && BY_PREFIX[key] === 0) return -1;
  while (end <= pos + MAX_NAME_CHARS && isLatinLetter(codeAt(text, end))) end++;
  return end;
}
