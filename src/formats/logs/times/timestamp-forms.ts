/** The ways in which logs write a date, a time of day and a zone. All expressions are sticky. */

/** The name of a month or a weekday, full or abbreviated. `date-names.ts` tells which. */
const NAME = '[A-Za-zÀ-ſ]{2,14}';
/** `.123456` or `,123`, or milliseconds after a colon. */
const FRACTION = String.raw`(?:[.,](\d{1,9})\d{0,20}|:(\d{1,3})(?![\d:]))?`;
/** `AM`, `pm`, `a.m.` or `p. m.` */
const MERIDIEM = String.raw`(?:[ \xa0\u202f]?([ap])(?:m|\.[ \xa0\u202f]?m(?:\.|(?!\.)))(?![a-z\d]))?`;
/** What stands between a date and its time of day, in several languages: `4 mars 2026 à 13:05:06`. Kibana has `@`. */
const GAP = String.raw`[ ,:_T\t-] {0,3}(?::|-- |(?:@|at|um|\u00e0|a las?|alle(?: ore)?|\u00e0s|om|kl\.?|klo) )?`;
/** Dots separate a time in Danish and Finnish. With a fourth number it could be an IP address. */
const NOT_AN_ADDRESS = String.raw`(?=\d\d?:|(?<=-)|\d\d?\.\d\d\.\d\d(?!\.?\d))`;

/** An expression for a time of day. Its groups: hour, minute, second, fraction, milliseconds, `a` or `p`. */
const clock = (source: string): RegExp => new RegExp(`${source}${MERIDIEM}`, 'iy');

/** After a full date the seconds may be missing. */
const CLOCK_AFTER_DATE = clock(
  String.raw`${GAP}${NOT_AN_ADDRESS}(\d\d?)[:.](\d\d)(?:(?::|(?<=\.\d\d)\.)(\d\d)${FRACTION}|(?![\d:]))`,
);
/** `10:11:12` or `10:11pm`. */
export const BARE_CLOCK = clock(String.raw`(\d\d?):(\d\d)(?::(\d\d)${FRACTION}|(?=[ap]m))`);
/** `101112`, `9:5:1` or Traffic Server's `10h11m12s`. */
const PACKED_CLOCK = clock(
  String.raw`(\d\d|\d(?=:))[:h]?(\d\d|\d(?=:))[:m]?(\d\d|(?<=:)\d)s?(?!\d)${FRACTION}`,
);

/** A way to write a date, and the time of day that must follow it. */
export interface DateForm {
  /** Has the groups `month`, `day` and perhaps `year`; or none, for three numbers in the order of their file. */
  date: RegExp;
  clock: RegExp;
}

const form = (date: string, clock: RegExp = CLOCK_AFTER_DATE): DateForm => ({
  date: new RegExp(date, 'iy'),
  clock,
});

/** `2024-01-31`, `2024/1/31`, `2024-Jan-31` */
const YEAR_FIRST = form(String.raw`(?<year>\d{4})([-/.])(?<month>\d\d?|${NAME})\.?\2(?<day>\d\d?)`);
/** `31/Jan`, `31. März`, `31 de mar.` */
const DAY_AND_NAME = String.raw`(?<day>\d\d?)(?:\. |[-/. ])(?:de )?(?<month>${NAME})\.?`;
/** `Jan 31`, `Jan  1,`, `Jan-31-`, `January 31st` */
const NAME_AND_DAY = String.raw`(?<month>${NAME})\.?[ /-] ?(?<day>\d\d?)(?:st|nd|rd|th)?(?!\d)[,/-]? {0,6}`;
const NAME_DAY_YEAR = form(String.raw`${NAME_AND_DAY}(?<year>\d{4})`);

/** The dates that start with a digit, in the order in which they are tried. */
export const DIGIT_FORMS: readonly DateForm[] = [
  YEAR_FIRST,
  // glog has month and day behind the letter of its level: `E0131 10:11:12`.
  { date: /(?<=[A-Z])(?<month>\d\d)(?<day>\d\d) /y, clock: BARE_CLOCK },
  // `17/06/09`, `06/17/2024`, `17.06.2024`
  form(String.raw`\d\d?([-/.])\d\d?\1(?:\d{4}|\d\d?)`),
  form(String.raw`${DAY_AND_NAME}[-/. ](?:de )?(?<year>\d{4}|\d\d(?![\d:]))`),
  form(`${DAY_AND_NAME} `, BARE_CLOCK),
  form(String.raw`(?<month>\d\d)[-.](?<day>\d\d?) `, BARE_CLOCK),
  // `20240131T101112`, `20240131101112`, `240131  9:05:01`
  form(String.raw`(?<year>\d{4})(?<month>\d\d)(?<day>\d\d)(?:[-.:T_]| {1,2}|(?=\d{6}))`, PACKED_CLOCK),
  form(String.raw`(?<year>\d\d)(?<month>\d\d)(?<day>\d\d) {1,2}`, PACKED_CLOCK),
];

/** The dates that start with the name of a month. */
export const NAMED_FORMS: readonly DateForm[] = [NAME_DAY_YEAR, form(NAME_AND_DAY, BARE_CLOCK)];

/** The dates that may follow a time of day: `2026-12-31`, `31.12.2026`, `Dec 31 2026`. */
export const TRAILING_FORMS: readonly DateForm[] = [
  YEAR_FIRST,
  form(String.raw`\d\d?([-/.])\d\d?\1\d{4}`),
  NAME_DAY_YEAR,
];
/** What shows that such a date is something else: more of a word, or its own time of day. */
export const NOT_TRAILING = /[.:/-]?\w|[ T]\d\d?:\d/y;

/** A word that may be a weekday, up to the date after it. The second group is set if that date has no month's name. */
export const WEEKDAY = new RegExp(
  String.raw`(${NAME})(?:-feira|\.)?,? {1,9}(?:den )?(?=${NAME}\.?[ /-] ?\d|\d\d?\.? ${NAME}|(\d))`,
  'iy',
);

/** Seconds or a smaller unit since 1970, unless the digits are part of a longer token. */
export const EPOCH = /\d{10,19}(?:\.\d{1,9})?(?![A-Za-z\d./-])/y;

/** UTC offsets in minutes of zone abbreviations. Ambiguous ones (IST, CST, BST) have their most common meaning. */
export const ZONE_ABBREVIATIONS: ReadonlyMap<string, number> = new Map(
  Object.entries({
    '-10': 'HST',
    '-9': 'AKST',
    '-8': 'PST AKDT',
    '-7': 'MST PDT',
    '-6': 'CST MDT',
    '-5': 'EST CDT',
    '-4': 'AST EDT',
    '-3': 'BRT ART',
    '0': 'UTC GMT UCT WET',
    '1': 'WEST BST CET MET MEZ',
    '2': 'MESZ CEST MEST EET SAST',
    '3': 'EEST MSK',
    '4': 'MSD GST',
    '5': 'PKT',
    '5.5': 'IST',
    '7': 'ICT WIB',
    '8': 'HKT SGT AWST',
    '9': 'JST KST',
    '9.5': 'ACST',
    '10': 'AEST',
    '10.5': 'ACDT',
    '11': 'AEDT',
    '12': 'NZST',
    '13': 'NZDT',
  }).flatMap(([hours, names]) => names.split(' ').map((name) => [name, Number(hours) * 60] as const)),
);
const ABBREVIATION = [...ZONE_ABBREVIATIONS.keys()].join('|');
/** After a space, a sign and two digits could be a number of the message, so the minutes are needed. */
const BEFORE_OFFSET = String.raw`(?:(?=[+-]\d\d)| (?=[+-]\d\d:?\d\d)| ?(?:UTC|GMT))`;

/** `Z`, `+02:00`, ` -0500`, ` GMT+1` or ` CET`. Its groups: sign, hours, minutes, abbreviation. */
export const ZONE = new RegExp(
  String.raw` ?Z(?![A-Za-z])|(?:${BEFORE_OFFSET}([+-])(1[0-4]|0?\d)(?::?([0-5]\d))?| ?(${ABBREVIATION}))(?![A-Za-z\d])`,
  'y',
);

/** ` 2024` or ` CET 2024` after a time of day. */
export const TRAILING_YEAR = new RegExp(
  String.raw` (?:(?:${ABBREVIATION}|Z) )?(199\d|20\d\d)(?![A-Za-z\d.])`,
  'y',
);
