/**
 * English plurals for answers and messages. Every count before a noun is formatted here, so that no message reads "1
 * files".
 */

/** The form of a word that agrees with `count`. Give `many` for verbs and irregular nouns: `plural(n, 'is', 'are')`. */
export function plural(count: number, singular: string, many: string = regularPlural(singular)): string {
  return count === 1 ? singular : many;
}

/** A count and its noun: `counted(1, 'file')` is "1 file", `counted(3, 'retry')` is "3 retries". */
export function counted(count: number, singular: string, many?: string): string {
  return `${count} ${plural(count, singular, many)}`;
}

/** A share of a total, whose noun agrees with the total: "1 of 1 file", "1 of 3 files". */
export function countedOf(count: number, total: number, singular: string, many?: string): string {
  return `${count} of ${counted(total, singular, many)}`;
}

function regularPlural(noun: string): string {
  if (/(?:s|x|z|ch|sh)$/.test(noun)) return `${noun}es`;
  if (/[^aeiou]y$/.test(noun)) return `${noun.slice(0, -1)}ies`;
  return `${noun}s`;
}
