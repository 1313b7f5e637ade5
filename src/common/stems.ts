/** Reduces words to rough *stems*, so that `connected` and `connection` compare as equal. */

const STEM_CHARS = 7;

/** The stems of the words without digits. `camelCase` counts as two words. */
export function stemsIn(text: string): Set<string> {
  const words = text
    .split(/\W+/)
    .flatMap((word) => (/\d/.test(word) ? [] : (word.match(/[A-Z]?[a-z]{3,}|[A-Z]{3,}(?![a-z])/g) ?? [])));
  return new Set(
    words.map((word) =>
      word
        .toLowerCase()
        .replace(/(?:ing|ed|es|s|e)$/, '')
        .slice(0, STEM_CHARS),
    ),
  );
}
