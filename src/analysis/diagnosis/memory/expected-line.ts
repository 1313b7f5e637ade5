/**
 * Decides whether a log record matches an entry of a memory's `expected`, the list of lines known to be
 * harmless. The words must match, and so must any codes and peers that the entry names: an expected 404 does
 * not excuse a 500.
 */

import { constantWords } from '#formats/logs/templates/fingerprint';
import { WILDCARD } from '#formats/logs/templates/message-form';
import { eventsOfText } from '#formats/logs/text-events';
import type { Kind } from '#telemetry/table/kinds';
import { errorOf } from './templates.ts';

/** A message as all its constant words, and as the runs of them between wildcards. Each has a space at both ends. */
export interface Wording {
  readonly words: string;
  readonly parts: readonly string[];
}

export interface ExpectedLine extends Wording {
  readonly codes: readonly string[];
  readonly peers: readonly string[];
}

/** A code after its name: `status=404`, `"statusCode":503`, `errno 28`, `HTTP 502`. */
const CODE =
  /(?:code|status|errno|sql_?state|\brc|\bhttp)[\\"' :=([]{1,6}(-?[a-z\d]{0,7}\d)(?![\w%]|[.:/-]\d)/gi;
const ADDRESS = /(?<![\w.-])(\d{1,3}(?:\.\d{1,3}){3}|[a-z][\w.-]{0,100}(?=:\d{2,5}\b))(?::(\d{2,5}))?/gi;
/** A numbered name after a word that introduces a peer. */
const NAMED_PEER =
  /\b(?:to|from|reach|peer|host|node|server|broker|replica|upstream)[ =:"']{1,4}([a-z][a-z_.-]{0,60}\d{1,3})(?!\w|:\d)/gi;
const URL_HOST = /:\/\/([a-z][\w.-]{0,100})(?![\w.:-])/gi;
const SOURCE_FILE = /\.(?:go|java|py|js|ts|rs|rb|cc?|cpp|kt|scala|cs|erl|ex)$/;
/** From this number on, a port is chosen anew for each connection. */
const FIRST_CLIENT_PORT = 32_768;

/** @param text a message, a part of one, a template or a whole line */
export function readExpected(text: string): ExpectedLine {
  const [event] = eventsOfText(text).events;
  const message = event?.timeMs !== undefined || event?.level !== undefined ? event.message : text;
  return { ...wordingOf(message, message), codes: codesIn(text), peers: peersIn(message) };
}

export function wordingOf(text: string, template: string): Wording {
  const parts = template.split(WILDCARD).map(phrase);
  return { words: phrase(text), parts: parts.filter((part) => part.trim() !== '') };
}

function phrase(text: string): string {
  return ` ${constantWords(text).join(' ')} `;
}

function codesIn(text: string): string[] {
  return Array.from(text.matchAll(CODE), ([, code = '']) => code);
}

function peersIn(message: string): string[] {
  const addresses = [...message.matchAll(ADDRESS)].flatMap(([whole, host = '', port]) =>
    SOURCE_FILE.test(host) ? [] : Number(port) >= FIRST_CLIENT_PORT ? host : whole,
  );
  const names = [...message.matchAll(NAMED_PEER), ...message.matchAll(URL_HOST)];
  return [...addresses, ...names.map(([, name = '']) => name)];
}

/** Whether a line has the entry's words, or the entry is mostly its template. */
export function hasWording(entry: Wording, line: Wording, kind: Kind): boolean {
  if (hasInOrder(line.words, entry.parts)) return true;
  // The template leaves out the error, so it would stand for any.
  if (errorOf(kind) !== undefined) return false;
  return hasInOrder(entry.words, line.parts) && 2 * line.parts.join('').length >= entry.words.length;
}

function hasInOrder(words: string, parts: readonly string[]): boolean {
  let at = 0;
  for (const part of parts) {
    at = words.indexOf(part, at);
    if (at < 0) return false;
    at += part.length - 1;
  }
  return parts.length > 0;
}

/** Whether a record's text names the entry's peers, and its codes if it has any. */
export function hasValues({ codes, peers }: ExpectedLine, text: string): boolean {
  const textCodes = codes.length > 0 ? codesIn(text) : [];
  const hasCodes = textCodes.length === 0 || codes.every((code) => textCodes.includes(code));
  return hasCodes && peers.every((peer) => names(text, peer));
}

/** `db1` is not in `db10`. */
function names(text: string, peer: string): boolean {
  for (let at = text.indexOf(peer); at >= 0; at = text.indexOf(peer, at + 1))
    if (!/[\w-]/.test(text.charAt(at - 1) + text.charAt(at + peer.length))) return true;
  return false;
}
