/**
 * Derives from a regular expression the literal text that every match must contain, so that a search can skip
 * most lines without running the expression.
 */

/** An escape, a character class, the start of a group, a repetition or any other character, in RE2 syntax. */
const TOKEN =
  /\\[pPx]\{[^}]*\}|\\[pP].|\\x..|\\\d{1,3}|\\.|\[\^?\]?(?:\[:\^?[a-z]+:\]|\\.|[^\]\\])*\]|\((?:\?P?<\w+>|\?[a-zA-Z-]*[:)])?|(?:[*+?]|\{\d+(?:,\d*)?\})\??|./gsu;
const REPETITION = /^(?:[*+?]|\{\d)/;
const LITERAL = /^(?:[^\\.^$]|\\[^\da-zA-Z])$/u;
/** Separates the parts of a text that need not be adjacent. */
const GAP = ' ';
/**
 * Alternatives multiply: `(a|b)(c|d)` gives four texts. A part that would exceed this number requires
 * nothing.
 */
const MAX_ALTERNATIVES = 8;

/**
 * What a valid regular expression requires: every match contains all the space-separated parts of one of the returned
 * texts, ignoring case. A blank text requires nothing.
 */
export function requiredTexts(source: string): string[] {
  // Quoting changes the meaning of every token.
  if (source.includes('\\Q')) return [GAP];
  // A change of flags, such as `(?i)`, is not an operand.
  const tokens = (source.match(TOKEN) ?? []).filter((token) => !/^\(.*\)$/.test(token));
  return readAlternatives(tokens.reverse());
}

/** Takes tokens from the end of the list, up to the end of the current group. */
function readAlternatives(tokens: string[]): string[] {
  const finished: string[] = [];
  let texts = [''];
  for (let token = tokens.pop(); token !== undefined && token !== ')'; token = tokens.pop()) {
    if (token === '|') {
      finished.push(...texts);
      texts = [''];
      continue;
    }
    const parts = readOperand(token, tokens);
    const fits = texts.length * parts.length <= MAX_ALTERNATIVES;
    texts = texts.flatMap((text) => (fits ? parts : [GAP]).map((part) => text + part));
  }
  return finished.length + texts.length > MAX_ALTERNATIVES ? [GAP] : [...finished, ...texts];
}

/** A group or a single character, with its repetitions. */
function readOperand(token: string, tokens: string[]): string[] {
  let parts = token.startsWith('(')
    ? readAlternatives(tokens)
    : [LITERAL.test(token) ? token.replace(/^\\/, '') : GAP];
  while (REPETITION.test(tokens.at(-1) ?? ''))
    parts = tokens.pop()?.startsWith('+') ? parts.map((part) => part + GAP) : [GAP];
  return parts;
}
