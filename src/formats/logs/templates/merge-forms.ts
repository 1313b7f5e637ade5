/**
 * The second stage of template mining. A form is a message as a list of tokens, in which obvious variables
 * such as numbers are already the wildcard `<*>`. Forms that differ only in further variable words are merged
 * into one template: `login of ann failed` and many like it become `login of <*> failed`. A row is a form as
 * token IDs, its sum is its hash, and a slot is one position in rows that are otherwise equal.
 */
import { hashText } from '#common/hash';
import { WILDCARD } from './message-form.ts';

/** A position is a variable if otherwise equal forms have at least this many distinct words there. */
const MANY_WORDS = 6;
/** Replaces `MANY_WORDS` for the value of a `key=`, which is more likely to be a variable. */
const MANY_VALUES = 5;
/** Replaces `MANY_WORDS` after a word that introduces a name (`for user root`). */
const MANY_NAMES = 3;
/**
 * Replaces `MANY_WORDS` at the start of a message, or if little else is constant, where a wrong merge loses
 * the meaning.
 */
const MANY_OPENINGS = 20;
/** The words that forms must share to merge at all, to join a form with one wildcard, and to join one with two. */
const COMMON_FOR_MANY = 1;
const COMMON_FOR_ONE = 2;
const COMMON_FOR_TWO = 3;
/** Longer forms are compared at one position only, so that the work stays linear. */
const MAX_WORDS_FOR_TWO = 24;

/** Words that are usually followed by a name and rarely by a verb, unlike `node` in `node joined`. */
const NAME_PREFIXES = new Set(
  'user username hostname database schema topic queue vhost bucket class container pod named called'.split(
    ' ',
  ),
);

/** Punctuation between such a word and the name. */
const OPENING = new Set([':', '"', "'", '[', '<']);

/** Forms that count as one template. */
interface MergedForm {
  /** Has a wildcard wherever the members differ. */
  tokens: readonly string[];
  /** Indices into the forms given, ascending. */
  members: readonly number[];
}

interface FormGroup {
  row: readonly number[];
  sum: number;
  members: number[];
}

/**
 * Merges forms that differ only at a variable position: one with many distinct words, or with a word and a known
 * variable. A few distinct words (`accepted`, `failed`) keep forms apart. The result is independent of input
 * order.
 */
export function mergeForms(forms: readonly (readonly string[])[]): MergedForm[] {
  const table = new FormTable();
  let groups = deduplicate(forms.map((tokens, index) => makeGroup(table, table.encode(tokens), [index])));
  for (;;) {
    const slots = countSlots(table, groups);
    const known = new Set(groups.filter((group) => canAdopt(table, group)).map((group) => group.sum));
    let changed = false;
    const general = groups.map((group) => {
      const masked = maskVariables(table, group, slots) ?? adopt(table, group, known);
      changed ||= masked !== undefined;
      return masked ?? group;
    });
    if (!changed) break;
    groups = deduplicate(general);
  }
  return groups.map(({ row, members }) => ({
    tokens: table.decode(row),
    members: members.sort((a, b) => a - b),
  }));
}

function makeGroup(table: FormTable, row: readonly number[], members: number[]): FormGroup {
  return { row, sum: table.sumOf(row), members };
}

/** Merges groups with equal rows. */
function deduplicate(groups: readonly FormGroup[]): FormGroup[] {
  const bySum = new Map<number, FormGroup>();
  for (const group of groups) {
    const known = bySum.get(group.sum);
    if (known === undefined) bySum.set(group.sum, group);
    else for (const member of group.members) known.members.push(member);
  }
  return [...bySum.values()];
}

/** The groups must be distinct. */
function countSlots(table: FormTable, groups: readonly FormGroup[]): SlotTable {
  const slots = new SlotTable();
  for (const { row, sum } of groups) {
    for (let i = 0; i < row.length; i++) {
      const token = row[i] ?? 0;
      if (table.isWord(token)) slots.addWord(table.slotKey(table.masked(sum, token, i), i));
    }
  }
  for (const { row, sum } of groups) {
    for (let i = 0; i < row.length; i++) {
      if (row[i] === table.wildcard) slots.addWildcard(table.slotKey(sum, i));
    }
  }
  return slots;
}

/** Masks the positions that the slots show to be variables. Undefined if there are none. */
function maskVariables(table: FormTable, group: FormGroup, slots: SlotTable): FormGroup | undefined {
  const { row, sum } = group;
  const words = countWords(table, row);
  if (words <= COMMON_FOR_MANY) return undefined;
  let masked: number[] | undefined;
  for (let i = 0; i < row.length; i++) {
    const token = row[i] ?? 0;
    if (!table.isWord(token)) continue;
    const slot = table.slotKey(table.masked(sum, token, i), i);
    const known = words > COMMON_FOR_ONE && slots.hasWildcard(slot);
    if (!known && slots.words(slot) < variableThreshold(table, row, i, words)) continue;
    masked ??= [...row];
    masked[i] = table.wildcard;
  }
  return masked === undefined ? undefined : makeGroup(table, masked, group.members);
}

function variableThreshold(table: FormTable, row: readonly number[], at: number, words: number): number {
  if (at === 0 || words <= COMMON_FOR_ONE) return MANY_OPENINGS;
  let back = at - 1;
  while (back > 0 && OPENING.has(table.tokenOf(row[back] ?? 0))) back--;
  const before = table.tokenOf(row[back] ?? 0);
  if (NAME_PREFIXES.has(before.toLowerCase())) return MANY_NAMES;
  return before === '=' ? MANY_VALUES : MANY_WORDS;
}

function canAdopt(table: FormTable, { row }: FormGroup): boolean {
  let wildcards = 0;
  for (const token of row) if (token === table.wildcard) wildcards++;
  return wildcards >= 2 && countWords(table, row) >= COMMON_FOR_TWO;
}

/** Masks two words if that makes the group equal to a known one. Undefined otherwise. */
function adopt(table: FormTable, group: FormGroup, known: ReadonlySet<number>): FormGroup | undefined {
  const { row, sum } = group;
  const words = countWords(table, row);
  if (words < COMMON_FOR_TWO + 2 || words > MAX_WORDS_FOR_TWO || known.size === 0) return undefined;
  for (let i = 1; i < row.length; i++) {
    const first = row[i] ?? 0;
    if (!table.isWord(first)) continue;
    const once = table.masked(sum, first, i);
    for (let j = i + 1; j < row.length; j++) {
      const second = row[j] ?? 0;
      if (!table.isWord(second) || !known.has(table.masked(once, second, j))) continue;
      const masked = [...row];
      masked[i] = table.wildcard;
      masked[j] = table.wildcard;
      return makeGroup(table, masked, group.members);
    }
  }
  return undefined;
}

function countWords(table: FormTable, row: readonly number[]): number {
  let words = 0;
  for (const token of row) if (table.isWord(token)) words++;
  return words;
}

/** Sums are below this, so that the sum of two is an exact integer. */
const LIMIT = 2 ** 51;

/** Encodes forms as rows of token IDs. Additive hashes show in one step which rows differ only at given positions. */
class FormTable {
  /** The wildcard's token ID. */
  readonly wildcard = 0;
  readonly #numbers = new Map<string, number>([[WILDCARD, 0]]);
  readonly #tokens: string[] = [WILDCARD];
  readonly #hashes: number[] = [hashText(WILDCARD)];
  readonly #constant: boolean[] = [false];

  encode(tokens: readonly string[]): number[] {
    const row: number[] = [];
    for (const token of tokens) row.push(this.#numberOf(token));
    return row;
  }

  decode(row: readonly number[]): string[] {
    return row.map((token) => this.tokenOf(token));
  }

  tokenOf(token: number): string {
    return this.#tokens[token] ?? WILDCARD;
  }

  /** Whether the token is a word: neither the wildcard nor mere punctuation. */
  isWord(token: number): boolean {
    return this.#constant[token] ?? false;
  }

  /** The row's hash: its length plus the sum of its token hashes. Rows with equal sums count as equal. */
  sumOf(row: readonly number[]): number {
    let sum = row.length * 0x1_0000_0001;
    for (let i = 0; i < row.length; i++) sum = (sum + this.tokenHash(row[i] ?? 0, i)) % LIMIT;
    return sum;
  }

  /** The sum of a row after replacing `token` at position `at` with the wildcard. */
  masked(sum: number, token: number, at: number): number {
    return (sum - this.tokenHash(token, at) + this.tokenHash(0, at) + LIMIT) % LIMIT;
  }

  /** A key for one position in the rows that have this masked sum. */
  slotKey(maskedSum: number, at: number): number {
    return (maskedSum + (at + 1) * 0x2545f4914f6c) % LIMIT;
  }

  /** The contribution of a token at a position to its row's sum. */
  tokenHash(token: number, at: number): number {
    const hash = (this.#hashes[token] ?? 0) ^ Math.imul(at + 1, 0x9e3779b1);
    const low = mix(hash, 0x7feb352d);
    return (mix(hash ^ 0x5bd1e995, 0x846ca68b) >>> 13) * 0x1_0000_0000 + (low >>> 0);
  }

  #numberOf(token: string): number {
    const known = this.#numbers.get(token);
    if (known !== undefined) return known;
    const number = this.#tokens.length;
    this.#numbers.set(token, number);
    this.#tokens.push(token);
    this.#hashes.push(hashText(token));
    this.#constant.push(/\p{L}/u.test(token));
    return number;
  }
}

function mix(hash: number, factor: number): number {
  const once = Math.imul(hash ^ (hash >>> 16), factor);
  const twice = Math.imul(once ^ (once >>> 15), 0x2c1b3c6d);
  return twice ^ (twice >>> 16);
}

const HAS_WILDCARD = 1;
const WORD = 2;

/**
 * Counts the distinct words in each slot (a position in otherwise equal forms), and whether it has a wildcard.
 * Open addressing is several times faster than a `Map` with keys beyond 32 bits.
 */
class SlotTable {
  #keys = new Float64Array(1024);
  /** Twice the number of words, plus one for a wildcard. 0 marks a free entry. */
  #values = new Int32Array(1024);
  #size = 0;

  addWord(key: number): void {
    if (this.#size * 2 >= this.#keys.length) this.#grow();
    const at = this.#find(key);
    if (this.#values[at] === 0) {
      this.#keys[at] = key;
      this.#size++;
    }
    this.#values[at] = (this.#values[at] ?? 0) + WORD;
  }

  /** Marks a slot as having a wildcard. Does nothing if it has no words. */
  addWildcard(key: number): void {
    const at = this.#find(key);
    const value = this.#values[at] ?? 0;
    if (value !== 0) this.#values[at] = value | HAS_WILDCARD;
  }

  words(key: number): number {
    return (this.#values[this.#find(key)] ?? 0) >> 1;
  }

  hasWildcard(key: number): boolean {
    return ((this.#values[this.#find(key)] ?? 0) & HAS_WILDCARD) !== 0;
  }

  /** Where the key is, or would be. */
  #find(key: number): number {
    const mask = this.#keys.length - 1;
    let at = ((key / 0x1_0000_0000) ^ key) & mask;
    while (this.#values[at] !== 0 && this.#keys[at] !== key) at = (at + 1) & mask;
    return at;
  }

  #grow(): void {
    const keys = this.#keys;
    const values = this.#values;
    this.#keys = new Float64Array(keys.length * 2);
    this.#values = new Int32Array(keys.length * 2);
    for (let i = 0; i < keys.length; i++) {
      const value = values[i] ?? 0;
      if (value === 0) continue;
      const key = keys[i] ?? 0;
      const at = this.#find(key);
      this.#keys[at] = key;
      this.#values[at] = value;
    }
  }
}
