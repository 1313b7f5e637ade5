/** Suffixes of the second, third and fourth step, longest first where one ends in another. */
const STEP_2: readonly (readonly [string, string])[] = [
  ['ational', 'ate'],
  ['tional', 'tion'],
  ['enci', 'ence'],
  ['anci', 'ance'],
  ['izer', 'ize'],
  ['logi', 'log'],
  ['bli', 'ble'],
  ['alli', 'al'],
  ['entli', 'ent'],
  ['eli', 'e'],
  ['ousli', 'ous'],
  ['ization', 'ize'],
  ['ation', 'ate'],
  ['ator', 'ate'],
  ['alism', 'al'],
  ['iveness', 'ive'],
  ['fulness', 'ful'],
  ['ousness', 'ous'],
  ['aliti', 'al'],
  ['iviti', 'ive'],
  ['biliti', 'ble'],
];
const STEP_3: readonly (readonly [string, string])[] = [
  ['icate', 'ic'],
  ['ative', ''],
  ['alize', 'al'],
  ['iciti', 'ic'],
  ['ical', 'ic'],
  ['ful', ''],
  ['ness', ''],
];
const STEP_4 = 'ement ance ence able ible ment ant ent ism ate iti ous ive ize al er ic ou'.split(' ');
/** SQLite does not stem words outside this range of lengths, measured in bytes. */
const MIN_CHARS = 3;
const MAX_BYTES = 64;

const cache = new Map<string, string>();
const MAX_CACHED = 50_000;

/**
 * Stems a folded word exactly as the `porter` tokenizer of SQLite's FTS5 does, so that stems match the index. See
 * Porter, "An algorithm for suffix stripping" (1980).
 */
export function stem(word: string): string {
  let found = cache.get(word);
  if (found === undefined) {
    found = porterStem(word);
    if (cache.size >= MAX_CACHED) cache.clear();
    cache.set(word, found);
  }
  return found;
}

function porterStem(word: string): string {
  const bytes = Buffer.byteLength(word);
  if (bytes < MIN_CHARS || bytes > MAX_BYTES) return word;
  let out = word;
  if (out.endsWith('s')) {
    if (out.endsWith('sses') || (out.endsWith('ies') && out.length > 3)) out = out.slice(0, -2);
    else if (!out.endsWith('ss')) out = out.slice(0, -1);
  }
  out = stripVerbEnding(out);
  if (out.endsWith('y') && hasVowel(out.slice(0, -1))) out = `${out.slice(0, -1)}i`;
  out = replaceSuffix(out, STEP_2);
  out = replaceSuffix(out, STEP_3);
  out = stripSuffix(out);
  if (out.endsWith('e')) {
    const rest = out.slice(0, -1);
    const size = measure(rest);
    if (size > 1 || (size === 1 && !endsShort(rest))) out = rest;
  }
  return out.endsWith('ll') && measure(out.slice(0, -1)) > 1 ? out.slice(0, -1) : out;
}

/** `-eed`, `-ed` and `-ing`. */
function stripVerbEnding(word: string): string {
  if (word.endsWith('eed')) return measure(word.slice(0, -3)) > 0 ? word.slice(0, -1) : word;
  const suffixLength = word.endsWith('ed') ? 2 : word.endsWith('ing') ? 3 : 0;
  const rest = word.slice(0, word.length - suffixLength);
  if (suffixLength === 0 || !hasVowel(rest)) return word;
  if (/(?:at|bl|iz)$/.test(rest)) return `${rest}e`;
  const last = rest.at(-1) ?? '';
  if (last === rest.at(-2) && !isVowel(rest, rest.length - 1) && !'lsz'.includes(last))
    return rest.slice(0, -1);
  return measure(rest) === 1 && endsShort(rest) ? `${rest}e` : rest;
}

function replaceSuffix(word: string, table: readonly (readonly [string, string])[]): string {
  for (const [suffix, by] of table) {
    if (!word.endsWith(suffix)) continue;
    const rest = word.slice(0, -suffix.length);
    return measure(rest) > 0 ? rest + by : word;
  }
  return word;
}

function stripSuffix(word: string): string {
  for (const suffix of STEP_4) {
    if (!word.endsWith(suffix)) continue;
    const rest = word.slice(0, -suffix.length);
    return measure(rest) > 1 ? rest : word;
  }
  if (!word.endsWith('ion')) return word;
  const rest = word.slice(0, -3);
  return /[st]$/.test(rest) && measure(rest) > 1 ? rest : word;
}

/** `y` is a vowel after a consonant. */
function isVowel(word: string, at: number): boolean {
  const char = word.charAt(at);
  return 'aeiou'.includes(char) || (char === 'y' && at > 0 && !isVowel(word, at - 1));
}

function hasVowel(word: string): boolean {
  for (let i = 0; i < word.length; i += 1) if (isVowel(word, i)) return true;
  return false;
}

/** How often a consonant follows a vowel. */
function measure(word: string): number {
  let count = 0;
  let wasVowel = false;
  for (let i = 0; i < word.length; i += 1) {
    const vowel = isVowel(word, i);
    if (wasVowel && !vowel) count += 1;
    wasVowel = vowel;
  }
  return count;
}

/** Consonant, vowel, consonant other than w, x or y. */
function endsShort(word: string): boolean {
  const end = word.length - 1;
  return (
    end >= 2 &&
    !isVowel(word, end) &&
    isVowel(word, end - 1) &&
    !isVowel(word, end - 2) &&
    !'wxy'.includes(word.charAt(end))
  );
}
