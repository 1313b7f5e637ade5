/** Finds the objects that programs print on several lines among their other output. */

import { parseJson } from '#common/json';
import { quoteLongIds } from '#formats/json/text';
import { stripEscapes } from '#formats/logs/parsers/text/escapes';

const MAX_BLOCK_LINES = 20_000;

/** The container that Compose or kubectl names, and the timestamp of a container runtime. */
const PREFIX =
  /^([\w.-]{1,128} {1,64}\| |\[pod\/\S{1,400}\] )?(?:\d{4}-[\d:.T+-]{14,30}Z? (?:std(?:out|err) [FP] )?)?/;

/** Divides a line into the name of its container, if it has one, and what the program printed. */
export function splitPrefix(written: string): { container: string; text: string } {
  const plain = stripEscapes(written);
  const [prefix = '', container = ''] = PREFIX.exec(plain) ?? [];
  return { container, text: plain.slice(prefix.length).trimEnd() };
}

/** Collects each container's lines from `{` to `}`. */
export class PrintedObjects {
  /** Whether some line was outside any object. */
  hasOtherLines = false;
  readonly #open = new Map<string, string[]>();
  readonly #onObject: (text: string) => void;

  /** @param onObject also gets the objects that were cut off */
  constructor(onObject: (text: string) => void) {
    this.#onObject = onObject;
  }

  push(written: string): void {
    const { container, text } = splitPrefix(written);
    const lines = this.#open.get(container);
    if (text === '{') {
      this.#close(container);
      this.#open.set(container, [text]);
    } else if (lines === undefined || !/^[\s}]/.test(text)) this.hasOtherLines ||= text !== '';
    else if (lines.push(text) >= MAX_BLOCK_LINES || text === '}') this.#close(container);
  }

  end(): void {
    for (const container of this.#open.keys()) this.#close(container);
  }

  #close(container: string): void {
    const lines = this.#open.get(container);
    this.#open.delete(container);
    if (lines !== undefined) this.#onObject(lines.join('\n'));
  }
}

/** Parses JSON or the output of Node's `util.inspect`. Undefined if it is neither. */
export function parsePrinted(text: string): unknown {
  return parseJson(quoteLongIds(text)) ?? parseJson(quoteLongIds(inspectedToJson(text)));
}

/** A quote or punctuation; a note such as `[Object]` or `... 20 more items`; a word or a number. */
const TOKEN = /\[[A-Z][^\]\n]{0,80}\]|\.\.\. \d{1,12} more \w{1,12}|=>|[\w$.-][\w$.()+-]{0,200}|\S/g;

function inspectedToJson(text: string): string {
  const parts: string[] = [];
  TOKEN.lastIndex = 0;
  for (let match = TOKEN.exec(text); match !== null; match = TOKEN.exec(text)) {
    const [token] = match;
    const next = text.slice(TOKEN.lastIndex, TOKEN.lastIndex + 2);
    if (`'"\``.includes(token)) {
      let end = TOKEN.lastIndex;
      while (end < text.length && text[end] !== token) end += text[end] === '\\' ? 2 : 1;
      const string = JSON.stringify(text.slice(TOKEN.lastIndex, end).replace(/\\./g, unescapeCharacter));
      TOKEN.lastIndex = end + 1;
      // `util.inspect` prints a string of several lines as pieces joined by `+`.
      parts.push(parts.at(-1) === '+' ? parts.splice(-2)[0]?.slice(0, -1) + string.slice(1) : string);
    } else if (token === '=>') parts.push(':');
    else if (/^[{}[\]:,+]$/.test(token)) parts.push(token);
    // The name of a class, and the note after a shortened string.
    else if (next === ' {' || next === ' [' || (/characters?$/.test(token) && token.startsWith('...')))
      continue;
    else if (next.startsWith(':')) parts.push(JSON.stringify(token));
    else parts.push(parseJson(token) === undefined ? 'null' : token);
  }
  return parts.join('');
}

function unescapeCharacter(sequence: string): string {
  return sequence === "\\'" ? "'" : String(parseJson(`"${sequence}"`) ?? sequence);
}
