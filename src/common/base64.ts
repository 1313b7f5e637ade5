/** Recognizes and decodes base64. `Buffer.from` accepts any text, so the input is checked first. */

import { isUtf8 } from 'node:buffer';

/** Whether a text is standard, padded base64. */
export function isBase64(text: string): boolean {
  return text.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(text);
}

/** A trace or span id in hexadecimal, if it is in base64. Protobuf's JSON writes 8 bytes as 12 characters, and 16 as 24. */
export function decodeBase64Id(id: string): string {
  const isEncoded = (id.length === 12 && id.endsWith('=')) || (id.length === 24 && id.endsWith('=='));
  return isEncoded && isBase64(id) ? Buffer.from(id, 'base64').toString('hex') : id;
}

/** The text that base64 encodes; undefined if it is not base64, or encodes binary data. */
export function decodeBase64Text(encoded: string): string | undefined {
  if (!isBase64(encoded)) return undefined;
  const bytes = Buffer.from(encoded, 'base64');
  const isText =
    isUtf8(bytes) && bytes.every((byte) => byte >= 32 || byte === 9 || byte === 10 || byte === 13);
  return isText ? bytes.toString() : undefined;
}
