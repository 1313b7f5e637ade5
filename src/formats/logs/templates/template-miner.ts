/**
 * Groups log messages into templates, such as `login of <*> failed`, so that they can be counted and
 * compared. A form is a message with only its obvious variables masked (`message-form.ts`). An entry is the
 * miner's record of one form, and a union is the entries that make up one template.
 */
import { maskSecrets } from '#common/safety/mask-secrets';
import { REDACTED } from '#common/safety/secrets/redaction';
import { mergeForms } from './merge-forms.ts';
import { formOf, type MessageForm, textOf, WILDCARD } from './message-form.ts';

/** A message pattern with its variables masked. */
export interface Template {
  id: number;
  /** Words, punctuation marks and, where it varies, `<*>`. */
  tokens: readonly string[];
  count: number;
  /** The tokens, spaced as in the template's first message. */
  text: string;
}

interface SpacedTemplate extends Template {
  spaced: readonly boolean[];
}

/** Entries that form one template, with its tokens. */
interface Union {
  tokens: readonly string[];
  entries: readonly SpacedTemplate[];
}

const MAX_TEMPLATES = 50_000;
/** How many leading tokens rare templates keep when there are too many: first four, then two, then none. */
const TRUNCATED_LENGTHS = [4, 2, 0];

/**
 * Mines templates online, in two stages. `add` groups messages by their form, in which obvious variables are
 * masked. `templates` then compares all forms and merges those that differ only in further variables. The groups
 * therefore do not depend on the order of messages.
 *
 * Memory is bounded. Past `maxTemplates` forms the second stage is applied permanently, and if too many templates
 * remain, the rarest are truncated to their first words. Only then does order matter.
 */
export class TemplateMiner {
  readonly #maxTemplates: number;
  #byText = new Map<string, SpacedTemplate>();
  /** Has holes for entries that were permanently merged. */
  #byId: (SpacedTemplate | undefined)[] = [];
  /** The ID into which each ID was permanently merged, or the ID itself. */
  readonly #mergedInto: number[] = [];
  /** The cached result of the second stage. Undefined when it is stale. */
  #unions: Union[] | undefined;
  /** The union's ID for each entry ID. Valid while `#unions` is set. */
  readonly #unionOf = new Map<number, number>();

  constructor(maxTemplates = MAX_TEMPLATES) {
    this.#maxTemplates = maxTemplates;
  }

  /** Finds or creates the template of a message (the text without its header) and counts it `n` times. */
  add(message: string, n = 1): Template {
    const form = formOf(message);
    const entry = this.#byText.get(textOf(form.tokens, form.spaced)) ?? this.#find(maskedForm(message, form));
    entry.count += n;
    return entry;
  }

  /** Counts `n` further messages known to belong to a template that `add` gave. */
  count(template: Pick<Template, 'id'>, n = 1): void {
    const entry = this.#byId[this.#currentId(template.id)];
    if (entry !== undefined) entry.count += n;
  }

  /**
   * All templates by ascending ID, after the second stage. It processes all forms, so call it at the end of a run.
   */
  templates(): readonly Template[] {
    return this.#unite().map(({ tokens, entries }) => mergeEntries(tokens, entries));
  }

  /** The id under which `templates` lists what `add` gave as `id`. */
  resolve(id: number): number {
    this.#unite();
    const currentId = this.#currentId(id);
    return this.#unionOf.get(currentId) ?? currentId;
  }

  #find(form: MessageForm): SpacedTemplate {
    const text = textOf(form.tokens, form.spaced);
    const known = this.#byText.get(text);
    if (known !== undefined) return known;
    if (this.#byText.size >= this.#maxTemplates) this.#shrink();
    const entry = {
      id: this.#mergedInto.length,
      tokens: sliceTokens(text, form),
      spaced: form.spaced,
      count: 0,
      text,
    };
    this.#mergedInto.push(entry.id);
    this.#byText.set(text, entry);
    this.#byId[entry.id] = entry;
    this.#unions = undefined;
    return entry;
  }

  #currentId(id: number): number {
    let at = id;
    for (let into = this.#mergedInto[at]; into !== undefined && into !== at; into = this.#mergedInto[at])
      at = into;
    if (id < this.#mergedInto.length) this.#mergedInto[id] = at;
    return at;
  }

  #unite(): Union[] {
    if (this.#unions !== undefined) return this.#unions;
    const entries = [...this.#byText.values()];
    const unions: Union[] = [];
    this.#unionOf.clear();
    for (const { tokens, members } of mergeForms(entries.map((entry) => entry.tokens))) {
      const joining = members.flatMap((member) => entries[member] ?? []);
      const id = minId(joining);
      for (const entry of joining) this.#unionOf.set(entry.id, id);
      unions.push({ tokens, entries: joining });
    }
    this.#unions = unions.sort((a, b) => minId(a.entries) - minId(b.entries));
    return this.#unions;
  }

  #shrink(): void {
    this.#replace(this.#unite());
    for (const length of TRUNCATED_LENGTHS) {
      if (this.#byText.size > this.#maxTemplates / 2) this.#replace(this.#truncateRare(length));
    }
  }

  /** Truncates all but the `maxTemplates / 4` most frequent templates to their first `length` tokens. */
  #truncateRare(length: number): Union[] {
    const entries = [...this.#byText.values()].sort((a, b) => b.count - a.count || a.id - b.id);
    return entries.map((entry, rank) => {
      const keeps = rank < this.#maxTemplates / 4 || entry.tokens.length <= length;
      const tokens = keeps ? entry.tokens : [...entry.tokens.slice(0, length), WILDCARD];
      return { tokens, entries: [entry] };
    });
  }

  /** Merges entries permanently, including those whose resulting text is equal. */
  #replace(unions: readonly Union[]): void {
    const byText = new Map<string, SpacedTemplate>();
    for (const { tokens, entries } of unions) {
      const union = mergeEntries(tokens, entries);
      const known = byText.get(union.text);
      if (known !== undefined) {
        known.count += union.count;
        this.#mergedInto[union.id] = known.id;
      } else byText.set(union.text, union);
      for (const { id } of entries) if (id !== union.id) this.#mergedInto[id] = union.id;
    }
    this.#byText = byText;
    this.#byId = new Array(this.#mergedInto.length);
    for (const entry of byText.values()) this.#byId[entry.id] = entry;
    this.#unions = undefined;
  }
}

/** Masks secrets like numbers. Otherwise a template could keep a secret but lose the key that identifies it. */
function maskedForm(message: string, form: MessageForm): MessageForm {
  const masked = maskSecrets(message);
  return masked === message ? form : formOf(masked.replaceAll(REDACTED, '0'));
}

/** The merged entry has the lowest ID, that entry's spacing, and the sum of the counts. */
function mergeEntries(tokens: readonly string[], entries: readonly SpacedTemplate[]): SpacedTemplate {
  const id = minId(entries);
  let count = 0;
  let spaced: readonly boolean[] = [];
  for (const entry of entries) {
    count += entry.count;
    if (entry.id === id) spaced = entry.spaced;
  }
  return { id, tokens, spaced, count, text: textOf(tokens, spaced) };
}

function minId(entries: readonly SpacedTemplate[]): number {
  let least = Number.MAX_SAFE_INTEGER;
  for (const { id } of entries) if (id < least) least = id;
  return least;
}

/** The tokens as slices of the form's text, so that they do not keep the line and its file chunk in memory. */
function sliceTokens(text: string, { tokens, spaced }: MessageForm): string[] {
  const parts: string[] = [];
  let at = 0;
  for (let i = 0; i < tokens.length; i++) {
    if (i > 0 && spaced[i] === true) at++;
    const end = at + (tokens[i]?.length ?? 0);
    parts.push(text.slice(at, end));
    at = end;
  }
  return parts;
}
