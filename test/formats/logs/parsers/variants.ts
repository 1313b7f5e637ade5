import { eventsOfText } from '#formats/logs/text-events';

/** Verbatim repeats come first, so that the first pass trusts what it has learned when the numbers start to vary. */
const VERBATIM = 5;
const DATE_OR_TIME = /(?:\d{4}[-/.]\d\d[-/.]\d\d|\d\d[:.]\d\d[:.]\d\d(?:[.,]\d+)?)(?:[-+]\d\d:?\d\d)?/;
const NUMBER = new RegExp(`${DATE_OR_TIME.source}|(\\d+)`, 'g');

function otherNumbers(digits: string): string[] {
  if (digits.length === 1) return [...'023467', '12'];
  const next = (digit = ''): number => (Number(digit) + 2) % 10;
  return [digits.slice(0, -1) + next(digits.at(-1)), next(digits[0]) + digits.slice(1), `${digits}7`];
}

function structureOf(text: string): string {
  const { events } = eventsOfText(text, { nowMs: Date.UTC(2026, 5, 1) });
  return events.map(({ format, timeMs, rest }) => [format, timeMs === undefined, rest?.length]).join();
}

/**
 * A log of a sample and its variants. Each has another time, or another number in a name, a process id, a level or the
 * message. Those that are no longer well-formed, such as one from 35 January, are left out.
 */
export function withVariants(text: string): string {
  const variants = [...text.matchAll(NUMBER)].flatMap(({ 1: digits = '', index }) =>
    digits === ''
      ? []
      : otherNumbers(digits).map((other) => text.slice(0, index) + other + text.slice(index + digits.length)),
  );
  for (const clock of ['10:30:59', '10:59:00', '11:00:01', '23:09:10'])
    variants.push(text.replaceAll('10:30:45', clock));
  const structure = structureOf(text);
  const wellFormed = variants.filter((variant) => structureOf(variant) === structure);
  return `${[...Array(VERBATIM).fill(text), ...wellFormed].join('\n')}\n`;
}
