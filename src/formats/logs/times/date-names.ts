/**
 * Recognizes the names of months and weekdays in log timestamps, in full or abbreviated and in several
 * languages.
 */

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

/** The month (from 1) that a word names, in full or abbreviated and in any case; 0 for any other word. */
export function monthNamed(word: string): number {
  return MONTHS.get(word.toLowerCase()) ?? 0;
}

export function isWeekday(word: string): boolean {
  return WEEKDAYS.has(word.toLowerCase());
}

export function isEnglishWeekday(word: string): boolean {
  return isWeekday(word) && /^(?:mon|tue|wed|thu|fri|sat|sun)/i.test(word);
}

/** Whether a text begins like an English month or weekday: `Jan 1 ...`, `Mon Jan 1 ...`. */
export function isDateName(text: string): boolean {
  return /^(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|mon|tue|wed|thu|fri|sat|sun)/i.test(text);
}
