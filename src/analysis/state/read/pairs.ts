/**
 * Parses snapshots of state that are `key=value` text: properties, env and INI files, and the output of
 * commands such as Redis's INFO.
 */
import { isDigit } from '#common/chars';
import { OrderedMembers } from '../members.ts';
import { OWN_VALUE } from '../path.ts';
import { MAX_DEPTH, type Mapping, MappingBuilder, memberOf, namesOf, type Value } from '../value.ts';
import { parseCell, tryJson } from './json.ts';
import { forEachLine, MalformedSnapshot } from './text.ts';

/** A line that holds no data. */
export const COMMENT = /^\s*(?:[#;!]|\/\/|$)/;
/** The heading of an INI section. */
export const SECTION = /^\[([A-Za-z][\w .:/-]*)\]$/;
const PAIR = /([^\s=]+)=("[^"]*"|[^\s"]*)(?:\s+|$)/y;

/**
 * Reads one pair a line, or records of several pairs a line. Dotted keys and sections become nested objects, and the
 * last value of a key counts.
 * @throws MalformedSnapshot
 */
export function parsePairs(text: string): Value {
  const records = parseRecords(text);
  if (records !== undefined) return records.length === 1 ? (records[0] ?? null) : records;
  const usesEquals = text
    .split('\n', 50)
    .every((line) => COMMENT.test(line) || SECTION.test(line.trim()) || line.includes('='));
  const root = new NestedNames();
  let section = '';
  forEachLine(text, (raw, number) => {
    const line = raw.trim();
    if (COMMENT.test(line)) return;
    const heading = SECTION.exec(line)?.[1];
    if (heading !== undefined) {
      section = `${heading}.`;
      return;
    }
    const at = usesEquals ? line.indexOf('=') : line.search(/[=:\t]/);
    if (at <= 0)
      throw new MalformedSnapshot(`invalid key=value text at line ${number}: expected a key, = and a value`);
    const key = line.slice(line.startsWith('export ') ? 7 : 0, at).trim();
    const value = line.slice(at + 1).trim();
    // Blanks after a value without quotes are part of it, in properties and in Docker's env files.
    const blanks = raw === line || /^["']|^$/.test(value) ? '' : raw.slice(raw.trimEnd().length);
    root.add(section + key, parseValue(value + blanks));
  });
  return root.build();
}

/** Lines such as `id=1 owner=a`; undefined unless every line has several pairs and nothing else. */
function parseRecords(text: string): Mapping[] | undefined {
  const records: Mapping[] = [];
  let isValid = true;
  forEachLine(text, (raw) => {
    if (COMMENT.test(raw)) return true;
    const line = raw.trim();
    const record = new NestedNames();
    let pairs = 0;
    for (let at = 0; isValid && at < line.length; pairs++) {
      PAIR.lastIndex = at;
      const [, key, value = ''] = PAIR.exec(line) ?? [];
      at = PAIR.lastIndex;
      if (key === undefined) isValid = false;
      else record.add(key, parseValue(value));
    }
    isValid &&= pairs > 1;
    records.push(record.build());
    return isValid;
  });
  return isValid && records.length > 0 ? records : undefined;
}

function parseValue(text: string): Value {
  const quote = text[0];
  if (text.length < 2 || (quote !== '"' && quote !== "'") || !text.endsWith(quote)) return parseCell(text);
  const unquoted = quote === '"' ? tryJson(text) : undefined;
  return parseCell(typeof unquoted === 'string' ? unquoted : text.slice(1, -1));
}

/** Turns `{"a.b": 1}` into `{"a": {"b": 1}}`, at the top level of a mapping. */
export function nestDottedNames(mapping: Mapping): Mapping {
  const names = [...namesOf(mapping)];
  if (!names.some((name) => lastNameDot(name) > 0)) return mapping;
  const root = new NestedNames();
  for (const name of names) root.add(name, memberOf(mapping, name) ?? null);
  return root.build();
}

/** An object under construction. */
class NestedNames {
  readonly #builder = new MappingBuilder();
  #children: OrderedMembers<NestedNames> | undefined;

  add(key: string, value: Value): void {
    const dot = lastNameDot(key);
    const parent = dot > 0 ? this.#descend(key.slice(0, dot), 0) : this;
    const name = key.slice(dot + 1);
    const child = parent.#children?.get(name);
    if (child === undefined) parent.#builder.set(name, value);
    else child.#builder.set(OWN_VALUE, value);
  }

  #descend(path: string, depth: number): NestedNames {
    const dot = depth < MAX_DEPTH / 2 ? lastNameDot(path) : -1;
    const parent = dot > 0 ? this.#descend(path.slice(0, dot), depth + 1) : this;
    const name = dot > 0 ? path.slice(dot + 1) : path;
    parent.#children ??= new OrderedMembers();
    let child = parent.#children.get(name);
    if (child === undefined) {
      child = new NestedNames();
      parent.#children.set(name, child);
    }
    return child;
  }

  build(): Mapping {
    this.#children?.forEach((child, name) => {
      const existing = this.#builder.get(name);
      if (existing !== undefined && child.#builder.get(OWN_VALUE) === undefined)
        child.#builder.set(OWN_VALUE, existing);
      this.#builder.set(name, child.build());
    });
    return this.#builder.build();
  }
}

/**
 * The last dot (character 46) that separates two names, or -1. A dot between digits is part of an address or
 * a number.
 */
function lastNameDot(key: string): number {
  for (let at = key.length - 2; at > 0; at--)
    if (key.charCodeAt(at) === 46 && !(isDigit(key.charCodeAt(at - 1)) && isDigit(key.charCodeAt(at + 1))))
      return at;
  return -1;
}
