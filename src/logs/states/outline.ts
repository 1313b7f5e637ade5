/** A line of a text whose indentation tells what belongs to what, with the lines under it. */
export interface Entry {
  /** Empty for an item of a list, and for a line that is no `key: value`. */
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
 * Reads what `kubectl` prints of objects, be it by `describe`, as YAML or as indented JSON (as `docker` does), and keeps the line of each value.
 * It is no parser of either language: it relies on one member a line, as these programs write them.
 */
export class Outline {
  readonly root: Entry = { key: '', value: '', line: 0, raw: '', entries: [] };
  readonly #open: { indent: number; entry: Entry }[] = [];

  /** Takes the next line. */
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
    const entry = { key, value, line, raw, entries: [] };
    while ((this.#open.at(-1)?.indent ?? -1) >= indent) this.#open.pop();
    (this.#open.at(-1)?.entry ?? this.root).entries.push(entry);
    this.#open.push({ indent, entry });
  }
}

/** Whether a line can be a part of an outline. */
export function fitsOutline(text: string): boolean {
  return /^(?:\s|$|[[\]{}]$|- |---$)/.test(text) || MEMBER.test(text);
}

/** The entry at the end of a path of keys. */
export function entryAt(from: Entry | undefined, ...keys: string[]): Entry | undefined {
  return keys.reduce((entry, key) => entry?.entries.find((each) => each.key === key), from);
}

/** A value with the further lines into which YAML has folded it. */
export function textOf({ value, entries }: Entry): string {
  return [value, ...entries.map(({ raw }) => raw.trim())].join(' ').replace(/^'|'$/g, '');
}

/** Objects whose members stand side by side without brackets, each beginning with a key. */
export function objectsFrom(key: string, { entries }: Entry): Entry[] {
  const objects: Entry[] = [];
  for (const entry of entries) {
    if (entry.key === key) objects.push({ ...entry, entries: [] });
    objects.at(-1)?.entries.push(entry);
  }
  return objects;
}
