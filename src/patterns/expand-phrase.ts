/** Alternatives: `{a|b c|d}`. */
const CHOICE = /\{([^{}|]+(?:\|[^{}|]+)+)\}/;
/** A larger expansion is almost certainly a mistake. */
export const MAX_EXPANSION = 400;

/**
 * Expands the alternatives in a phrase: `{no|lost} {leader|primary}` gives four phrases. Braces without a bar are
 * literal. Expansion stops past `MAX_EXPANSION`.
 */
export function expandPhrase(source: string): string[] {
  let phrases = [source];
  for (;;) {
    const choice = CHOICE.exec(phrases[0] ?? '');
    if (choice === null || phrases.length > MAX_EXPANSION) return phrases;
    const texts = (choice[1] ?? '').split('|');
    // All phrases have the same remaining choices, but at different positions.
    phrases = phrases.flatMap((phrase) => texts.map((text) => phrase.replace(choice[0], () => text)));
  }
}
