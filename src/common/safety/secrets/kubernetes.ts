/**
 * Finds the values of Kubernetes Secrets, all of which are masked, whatever their names. kubectl prints `data`
 * before `kind`, so in a stream of lines or a truncated text the kind may be unknown. Values in base64 are then
 * masked.
 */

import { decodeBase64Text, isBase64 } from '../../base64.ts';
import type { TextRange } from '../../text-range.ts';
import { findInLines, textAt } from './redaction.ts';
import { isPlaceholder, readValue } from './values.ts';

/** Whether a member of an object of this `kind` holds the values of a Secret. The items of a list have no kind. */
export function holdsSecretData(kind: unknown, member: string): boolean {
  return (kind === 'Secret' || kind === 'SecretList') && (member === 'data' || member === 'stringData');
}

/** A shorter word may be valid base64 by chance. */
const MIN_BINARY_CHARS = 20;

function isSecretData(kind: string | undefined, member: string, value: string): boolean {
  if (isPlaceholder(value)) return false;
  if (kind !== undefined) return holdsSecretData(kind, member);
  if (member === 'stringData' || decodeBase64Text(value) !== undefined) return true;
  if (value.length < MIN_BINARY_CHARS) return value.endsWith('=') && isBase64(value);
  return /^[A-Za-z\d+/]+={0,2}$/.test(value) && /[G-Z]/.test(value);
}

const MANIFEST_START = /^[ -]{0,40}"?(?:apiVersion|kind)"?: /;
const FIRST_LINE = 'apiVersion: v1';
const ENTRY = /^([ -]{0,80})(?:["']?([\w.][\w./-]{0,252})["']?:(?: {1,40}|$))?/;

/** Follows manifests in YAML or indented JSON, line by line. */
export class ManifestLines {
  /** The column of the manifest's own members; -1 outside a manifest. */
  #column = -1;
  #kind: string | undefined;
  #member = '';
  /** The column of the names under that member. Deeper lines continue a value. */
  #inner: number | undefined;

  get isOpen(): boolean {
    return this.#column >= 0;
  }

  /** Takes each line in order, and returns the part that is a value of a Secret. */
  find(line: string): TextRange | undefined {
    // A manifest may begin at the end of a message.
    if (line.endsWith(FIRST_LINE) && !MANIFEST_START.test(line)) return this.find(FIRST_LINE);
    if (this.#column < 0 && !MANIFEST_START.test(line)) return undefined;
    if (line.trim() === '') return undefined;
    const [head = '', indent = '', name] = ENTRY.exec(line) ?? [];
    const isOwn = indent.length <= this.#column;
    if (!isOwn && (this.#member === 'data' || this.#member === 'stringData') && line[0] === ' ') {
      this.#inner ??= indent.length;
      const value = restOf(line, indent.length > this.#inner ? line.search(/\S/) : head.length);
      return isSecretData(this.#kind, this.#member, value.text) ? value : undefined;
    }
    const isNextItem = indent.includes('-');
    const isOtherText = name === undefined && !/^ *(?:[}\]],|#)/.test(line);
    if (indent.length < this.#column || line.startsWith('---') || (isOwn && (isNextItem || isOtherText))) {
      this.#column = -1;
      this.#member = '';
    }
    if ((this.#column < 0 || this.#member === 'items') && MANIFEST_START.test(line)) {
      this.#column = indent.length;
      this.#kind = undefined;
    }
    if (indent.length !== this.#column) return undefined;
    if (name === 'kind') this.#kind = restOf(line, head.length).text;
    else if (name === 'apiVersion' && this.#member !== 'kind') this.#kind = undefined;
    this.#member = name ?? '';
    this.#inner = undefined;
    return undefined;
  }
}

function restOf(line: string, start: number): TextRange & { text: string } {
  const rest = line.slice(start).trimEnd();
  const quoted = /^["']([^"']*)["'],?$/.exec(rest)?.[1];
  const from = quoted === undefined ? start : start + 1;
  const text = quoted ?? rest;
  return { start: from, end: from + text.length, text };
}

/** A kind or the start of data: in JSON, Python, YAML's flow style, or as Go prints maps and structs. */
const KIND_OR_DATA =
  /\bkind\\{0,7}["']?: ?\\{0,7}["']?(\w{1,60})|[&.](Secret|ConfigMap)\{|\b([dD]ata|[sS]tringData)\\{0,7}["']?: ?(?:\{|map\[(?:string\](?:\[\]byte|\[\]uint8|string)\{)?)/g;
const MEMBER_NAME = /(?:\\{0,7}["'])?(?:[\s,]|\\n){0,80}(?:\\{0,7}["'])?[\w.-]{1,253}(?:\\{0,7}["'])?: ?/y;
const BYTES = /\[REDACTED\]|\[[\d ]+\]?|\[\](?:byte|uint8)\{[\da-fx, ]*\}?/y;
const KIND_AFTER = /[\\"'\s]{0,80}[}\]][\\"',\s]{1,80}kind\\{0,7}["']?: ?\\{0,7}["']?(\w{1,60})/y;

/** Finds the values of the Secrets in a text. */
export function findSecretData(text: string): TextRange[] {
  if (!/[dD]ata\\{0,7}["']?:/.test(text) || !/apiVersion|[sS]ecret|Opaque/.test(text)) return [];
  const manifest = new ManifestLines();
  return [...findInlineData(text), ...findInLines(text, (line) => manifest.find(line))];
}

function findInlineData(text: string): TextRange[] {
  const ranges: TextRange[] = [];
  let kind: string | undefined;
  KIND_OR_DATA.lastIndex = 0;
  for (let match = KIND_OR_DATA.exec(text); match !== null; match = KIND_OR_DATA.exec(text)) {
    if (match[3] === undefined) {
      // Other kinds have no data: they are those of an owner or of an envelope.
      const named = match[1] ?? match[2] ?? '';
      if (/^(?:Secret|ConfigMap)(?:List)?$/.test(named)) kind = named;
      continue;
    }
    const values: TextRange[] = [];
    let at = KIND_OR_DATA.lastIndex;
    for (let name = textAt(MEMBER_NAME, text, at); name !== ''; name = textAt(MEMBER_NAME, text, at)) {
      const start = at + name.length;
      const bytes = textAt(BYTES, text, start);
      const value = bytes === '' ? readValue(text, start) : { start, end: start + bytes.length };
      // An envelope's `data` may hold the manifest itself.
      if (/\b(?:apiVersion|kind)\b/.test(name) && values.length === 0) break;
      values.push(value);
      at = value.end;
    }
    KIND_AFTER.lastIndex = at;
    const declaredKind = KIND_AFTER.exec(text)?.[1];
    const member = /^d/i.test(match[3]) ? 'data' : 'stringData';
    for (const value of values)
      if (isSecretData(declaredKind ?? kind, member, text.slice(value.start, value.end))) ranges.push(value);
    KIND_OR_DATA.lastIndex = declaredKind === undefined ? at : KIND_AFTER.lastIndex;
  }
  return ranges;
}
