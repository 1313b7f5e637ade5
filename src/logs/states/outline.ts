/** A line of indented text, with the lines nested under it. */
export interface Entry {
  /** Empty for a list item and for a line that is not `key: value`. */
  key: string;
  /** Without quotes; the whole text of a line that has no key. */
  value: string;
  line: number;
  raw: string;
  entries: Entry[];
}

const MEMBER = /^"?([A-Za-z][\w .-]{0,80})"?:(?: +|$)/;
const QUOTED = /^(["'])(.*)\1$/;
const ITEM = '- ';

/**
 * Builds a tree from the output of `kubectl describe`, YAML or indented JSON, and keeps each value's line number. It is
 * not a full parser: it relies on one key per line, as `kubectl` and `docker` print them.
 */
export class Outline {
  readonly root: Entry = { key: '', value: '', line: 0, raw: '', entries: [] };
  readonly #open: { indent: number; entry: Entry }[] = [];

  push(raw: string, line: number): void {
    const text = raw.trim();
    if (text === '' || text === '---' || /^[\]}],?$/.test(text)) return;
    const indent = raw.length - raw.trimStart().length;
    if (!text.startsWith(ITEM)) this.#add(indent, text, raw, line);
    else {
      // YAML indents an item no further than the key of its list.
      this.#add(indent + 1, '', raw, line);
      this.#add(indent + ITEM.length, text.slice(ITEM.length), raw, line);
    }
  }

  #add(indent: number, text: string, raw: string, line: number): void {
    const [label = '', key = ''] = MEMBER.exec(text) ?? [];
    const value = text.slice(label.length).replace(/,$/, '').replace(QUOTED, '$2');
    // They also write every absent member.
    if (key !== '' && value === 'null') return;
    const entry = { key: camelCase(key), value, line, raw, entries: [] };
    while ((this.#open.at(-1)?.indent ?? -1) >= indent) this.#open.pop();
    (this.#open.at(-1)?.entry ?? this.root).entries.push(entry);
    this.#open.push({ indent, entry });
  }
}

/** Whether a line can be a part of an outline. */
export function fitsOutline(text: string): boolean {
  return /^(?:\s|$|[[\]{}]$|- |---$)/.test(text) || MEMBER.test(text);
}

/** Client libraries dump the objects of the API in snake case: `involved_object`, `pod_ip`. */
function camelCase(key: string): string {
  return key.includes('_') ? key.replace(/_(ip$|[a-z])/g, (_, start: string) => start.toUpperCase()) : key;
}

/** The entry at the end of a path of keys. */
export function entryAt(from: Entry | undefined, ...keys: string[]): Entry | undefined {
  return keys.reduce((entry, key) => entry?.entries.find((each) => each.key === key), from);
}

/** A value joined with its folded YAML continuation lines. */
export function unfoldValue({ value, entries }: Entry): string {
  return [value, ...entries.map(({ raw }) => raw.trim())].join(' ').replace(/^'|'$/g, '');
}

/** Splits a flat list of entries into objects, each starting at `key`. */
export function splitObjects(key: string, { entries }: Entry): Entry[] {
  const objects: Entry[] = [];
  for (const entry of entries) {
    if (entry.key === key) objects.push({ ...entry, entries: [] });
    objects.at(-1)?.entries.push(entry);
  }
  return objects;
}
