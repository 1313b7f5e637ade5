/**
 * Splits an HTTP body that comes in chunks or frames, without a stated length, into messages. Each event of a stream
 * should be its own message, which a fault can delay, while a document that was only written in pieces should stay
 * whole.
 */

import { isStreamType } from './body.ts';
import { LINE_FEED } from './input.ts';
import { mentionsSecret } from './secrets.ts';

/** A form is masked by its fields, so it must stay whole. */
const FORM = /form-data|form-urlencoded/;
/** Types whose chunks are only the pieces in which one document was written. */
const DOCUMENT = /json|html|xml|css|javascript|pdf|zip|^(?:image|font)\//;
/** How many of the last bytes are searched for the name of a secret, whose value may follow in the next chunk. */
const TAIL_BYTES = 120;
const [QUOTE, BACKSLASH, SPACE] = [0x22, 0x5c, 0x20];

/** A chunk ends a message, unless it ends inside a document, a JSON value, a character or perhaps a secret. */
export class StreamedBody {
  /** Whether the media type is that of a stream, whose head should not wait for the body. */
  readonly isStream: boolean;
  /** Whether its head alone may be the start of a stream. */
  readonly mayBeStream: boolean;
  private readonly isWhole: boolean;
  /** Whether the current message is JSON. Unset until its first byte that is no space. */
  private isJson: boolean | undefined;
  private depth = 0;
  private isInString = false;
  private isEscaped = false;
  private tail = '';

  constructor(type: string = '', encoding: string = 'identity') {
    this.isStream = isStreamType(type);
    this.isWhole = encoding !== 'identity' || FORM.test(type);
    this.mayBeStream = this.isStream || !(this.isWhole || DOCUMENT.test(type));
  }

  /** Takes the next bytes of a chunk. */
  add(bytes: Buffer): void {
    if (this.isWhole || this.isStream) return;
    this.tail = (this.tail + bytes.toString('latin1', Math.max(0, bytes.length - TAIL_BYTES))).slice(
      -TAIL_BYTES,
    );
    if (this.isJson !== false) this.scan(bytes);
  }

  /** Notes that some bytes were not seen, so that the end of a JSON value is unknown. */
  skip(): void {
    this.depth = Infinity;
  }

  /** Called at the end of each chunk. @returns whether the message ends there */
  endChunk(): boolean {
    if (this.isWhole || !(this.isStream || this.isAtEnd())) return false;
    [this.isJson, this.depth, this.isInString, this.isEscaped, this.tail] = [undefined, 0, false, false, ''];
    return true;
  }

  private isAtEnd(): boolean {
    const { tail } = this;
    if (tail.charCodeAt(tail.length - 1) === LINE_FEED) return true;
    if (this.isJson) return this.depth <= 0;
    if (!this.mayBeStream || tail === '') return false;
    const isText = !/[^\t\n\r -~\x80-\xff]/.test(tail);
    return (
      !isText ||
      !(/[\xc2-\xf4]$|[\xe0-\xf4][\x80-\xbf]$|[\xf0-\xf4][\x80-\xbf]{2}$/.test(tail) || mentionsSecret(tail))
    );
  }

  private scan(bytes: Buffer): void {
    let { isJson, depth, isInString } = this;
    let index = Number(this.isEscaped);
    for (; index < bytes.length && isJson !== false; index++) {
      const byte = bytes[index] ?? 0;
      if (byte <= SPACE) {
        if (byte !== SPACE && byte !== 0x09 && byte !== LINE_FEED && byte !== 0x0d) isJson = false;
      } else if (isInString) {
        if (byte === BACKSLASH) index++;
        else isInString = byte !== QUOTE;
      } else {
        // Brackets and braces differ in one bit.
        const brace = byte | 0x20;
        isJson ??= brace === 0x7b;
        if (brace === 0x7b) depth++;
        else if (brace === 0x7d) depth--;
        else isInString = byte === QUOTE;
      }
    }
    this.isJson = isJson;
    this.depth = depth;
    this.isInString = isInString;
    this.isEscaped = index > bytes.length;
  }
}
