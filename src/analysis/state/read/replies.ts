/**
 * Parses snapshots of state that were saved from the output of redis-cli or etcdctl: numbered items, one line
 * of quoted items, or one item a line.
 */

import { isUtf8 } from 'node:buffer';
import { textAt } from '#common/safety/secrets/redaction';
import { typedScalar } from '../scalars.ts';
import { type Fields, MAX_DEPTH, setField, type Value } from '../value.ts';
import { forEachLine, MalformedSnapshot } from './text.ts';

/** The start of a reply as redis-cli prints it on a terminal. */
export const NUMBERED_REPLY =
  /^(?: {0,9}1[)#~] +(?:["(]|1[)#~] )|\((?:empty [a-z ]{1,20}|nil|integer|double)\))/;
/** The start of `etcdctl -w fields`. */
export const ETCD_FIELDS = /^"ClusterID" : /;
/** `)` numbers the items of a list, `~` those of a set and `#` those of a map. */
const ITEM_NUMBER = / {0,2000}(\d{1,10})([)#~]) /y;
const QUOTED = /"(?:[^"\\]|\\.)*"/y;
const UNQUOTED = /NULL|-?[\d.]{1,40}/y;
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  a: '\x07',
  b: '\b',
  '"': '"',
  '\\': '\\',
};

/** @throws MalformedSnapshot */
export function parseReply(text: string): Value {
  if (text.trim() === '') return [];
  const lines: string[] = [];
  forEachLine(text, (line) => lines.push(line));
  if (NUMBERED_REPLY.test(text)) return parseNumbered(lines);
  if (ETCD_FIELDS.test(text)) return parseFields(lines);
  return parseQuotedItems(text.trim()) ?? joinValues(lines) ?? splitNames(lines) ?? lines;
}

/** The items of `redis-cli --csv`, which escapes with backslashes; undefined for any other text. */
export function parseQuotedItems(line: string): Value[] | undefined {
  if (!line.includes('"') || line.includes('\n')) return undefined;
  const items: Value[] = [];
  for (let at = 0; at <= line.length; at++) {
    const item = textAt(QUOTED, line, at) || textAt(UNQUOTED, line, at);
    at += item.length;
    if (item === '' || (at < line.length && line[at] !== ',')) return undefined;
    items.push(readItem(item));
  }
  return items;
}

function readItem(text: string): Value {
  if (text === '(nil)' || text === 'NULL') return null;
  if (/^\(empty [a-z ]{1,20}\)$/.test(text)) return text === '(empty hash)' ? {} : [];
  if (!text.startsWith('"') || !text.endsWith('"'))
    return typedScalar(text.replace(/^\((?:integer|double)\) /, ''));
  return text
    .slice(1, -1)
    .replace(/(?:\\x[\da-f]{2})+|\\(.)/g, (escaped, char?: string) =>
      char === undefined ? decodeEscapes(escaped) : (ESCAPES[char] ?? escaped),
    );
}

/** The text that `\xc3\xa9` stands for. Bytes that are not UTF-8 stay escaped, so that different ones stay different. */
function decodeEscapes(escaped: string): string {
  const bytes = Buffer.from(escaped.replaceAll('\\x', ''), 'hex');
  return isUtf8(bytes) ? bytes.toString() : escaped;
}

/** The numbers of one list end in one column, and a nested list starts on the line of its parent's number. */
function parseNumbered(lines: readonly string[]): Value {
  const replies: Value[] = [];
  const sets: Value[][] = [];
  const open: { column: number; items: Value[] | Fields }[] = [];
  const addReply = (value: Value): unknown => replies.push(value);
  let add = addReply;
  for (const [i, line] of lines.entries()) {
    if (line === '') continue;
    let at = 0;
    for (;;) {
      ITEM_NUMBER.lastIndex = at;
      const [, number, mark] = ITEM_NUMBER.exec(line) ?? [];
      if (number === undefined) break;
      const column = ITEM_NUMBER.lastIndex;
      if (number === '1') {
        const items: Value[] | Fields = mark === '#' ? {} : [];
        if (add === addReply) open.length = 0;
        add(items);
        open.push({ column, items });
        if (mark === '~' && Array.isArray(items)) sets.push(items);
      } else while ((open.at(-1)?.column ?? 0) > column) open.pop();
      const items = open.at(-1)?.items;
      const name = mark === '#' ? textAt(QUOTED, line, column) : '';
      if (items === undefined || open.length > MAX_DEPTH || Array.isArray(items) !== (name === ''))
        throw new MalformedSnapshot(
          `invalid redis-cli output at line ${i + 1}: the item belongs to no list; save the reply with --json`,
        );
      at = name === '' ? column : column + name.length + ' => '.length;
      add = (value) =>
        Array.isArray(items) ? items.push(value) : setField(items, String(readItem(name)), value);
    }
    // The value in a map may start on the next line.
    if (at >= line.length) continue;
    add(readItem(line.slice(at)));
    add = addReply;
  }
  for (const set of sets) set.sort();
  const [only] = replies;
  return replies.length === 1 && typeof only === 'object' && only !== null ? only : replies;
}

/** Each `Key`, and each further response, starts a row. */
function parseFields(lines: readonly string[]): Value {
  const responses: Fields[] = [];
  let response: Fields = {};
  let rows: Fields[] = [];
  for (const [i, line] of lines.entries()) {
    if (line === '') continue;
    const [head, name] = /^"(\w{1,40})" ?: /.exec(line) ?? [];
    if (head === undefined || name === undefined)
      throw new MalformedSnapshot(`invalid etcdctl output at line ${i + 1}: expected "Name" : value`);
    if (name === 'ClusterID') {
      response = {};
      rows = [];
      responses.push(response);
    } else if (name === 'Key' || name === 'ID') {
      rows.push({});
      response[name === 'Key' ? 'kvs' : 'members'] = rows;
    }
    setField(
      name === 'More' || name === 'Count' ? response : (rows.at(-1) ?? response),
      name,
      readItem(line.slice(head.length)),
    );
  }
  return responses.length === 1 ? response : responses;
}

/** Keys that are paths, each above a value of one or more lines, as `etcdctl get` prints them. */
function joinValues(lines: readonly string[]): string[] | undefined {
  const isKey = (line = ''): boolean => /^\/[^\s/*]\S*$/.test(line);
  if (!isKey(lines[0])) return undefined;
  const items: string[] = [];
  for (const line of lines) {
    if (items.length % 2 === 1 || isKey(line)) items.push(line);
    else items[items.length - 1] += `\n${line}`;
  }
  return items;
}

/** A name, a space and a value on each line, as `redis-cli -3` prints a map. */
function splitNames(lines: readonly string[]): string[] | undefined {
  if (!lines.every((line) => /^[\w.:-]{1,200} /.test(line))) return undefined;
  return lines.flatMap((line) => [line.slice(0, line.indexOf(' ')), line.slice(line.indexOf(' ') + 1)]);
}
