/** `key=value` text: properties, env and INI files, and the output of commands such as Redis's INFO. */
import { OWN_VALUE } from '../path.ts';
import { MAX_DEPTH, type Mapping, MappingBuilder, memberOf, namesOf, type Value } from '../value.ts';
import { parseCell, tryJson } from './json.ts';
import { forEachLine, MalformedSnapshot } from './malformed.ts';

/** A line that holds no data. */
export const COMMENT = /^\s*(?:[#;!]|\/\/|$)/;
/** The heading of an INI section. */
export const SECTION = /^\[([A-Za-z][\w .:/-]*)\]$/;
/** A dot that separates names. One between digits is part of an address or a number. */
const NAME_DOT = /(?<!\d)\.|\.(?!\d)/;
const PAIR = /([^\s=]+)=("[^"]*"|[^\s"]*)(?:\s+|$)/y;

/**
 * Reads one pair a line, or records of several pairs a line. Dotted keys and sections become nested objects, and the
 * last value of a key counts.
 * @throws MalformedSnapshot
 */
export function parsePairs(text: string): Value {
  const records = parseRecords(text);
  if (records !== undefined) return records.length === 1 ? (records[0] ?? null) : records;
  const separator = text
    .split('\n', 50)
    .every((line) => COMMENT.test(line) || SECTION.test(line.trim()) || line.includes('='))
    ? /=/
    : /[=:\t]/;
  const root = new Branch();
  let section = '';
  forEachLine(text, (raw, number) => {
    if (COMMENT.test(raw)) return;
    const line = raw.trim();
    const heading = SECTION.exec(line)?.[1];
    if (heading !== undefined) {
      section = `${heading}.`;
      return;
    }
    const at = line.search(separator);
    if (at <= 0)
      throw new MalformedSnapshot(`invalid key=value text at line ${number}: expected a key, = and a value`);
    const key = line.slice(line.startsWith('export ') ? 7 : 0, at).trim();
    root.add(section + key, parseValue(line.slice(at + 1).trim()));
  });
  return root.build();
}

/** Lines such as `id=1 owner=a`; undefined unless every line has several pairs and nothing else. */
function parseRecords(text: string): Mapping[] | undefined {
  const records: Mapping[] = [];
  let isValid = true;
  forEachLine(text, (raw) => {
    if (!isValid || COMMENT.test(raw)) return;
    const line = raw.trim();
    const record = new Branch();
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
  if (!names.some((name) => name.includes('.') && NAME_DOT.test(name))) return mapping;
  const root = new Branch();
  for (const name of names) root.add(name, memberOf(mapping, name) ?? null);
  return root.build();
}

/** An object under construction. */
class Branch {
  readonly #members = new Map<string, Value | Branch>();

  add(key: string, value: Value): void {
    const parts = key.includes('.') ? key.split(NAME_DOT) : [key];
    const names = parts.length > MAX_DEPTH / 2 || parts.includes('') ? [key] : parts;
    const last = names.pop() ?? key;
    let members = this.#members;
    for (const name of names) {
      const known = members.get(name);
      const branch = known instanceof Branch ? known : new Branch();
      if (branch !== known) members.set(name, branch);
      if (branch !== known && known !== undefined) branch.#members.set(OWN_VALUE, known);
      members = branch.#members;
    }
    const known = members.get(last);
    if (known instanceof Branch) known.#members.set(OWN_VALUE, value);
    else members.set(last, value);
  }

  build(): Mapping {
    const builder = new MappingBuilder();
    for (const [name, member] of this.#members)
      builder.set(name, member instanceof Branch ? member.build() : member);
    return builder.build();
  }
}
