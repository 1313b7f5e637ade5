import { isUtf8 } from 'node:buffer';

/** Whether a text is standard, padded base64. */
export function isBase64(text: string): boolean {
  return text.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(text);
}

/** The text that base64 encodes; undefined if it is not base64, or encodes binary data. */
export function decodeBase64Text(encoded: string): string | undefined {
  if (!isBase64(encoded)) return undefined;
  const bytes = Buffer.from(encoded, 'base64');
  const isText =
    isUtf8(bytes) && bytes.every((byte) => byte >= 32 || byte === 9 || byte === 10 || byte === 13);
  return isText ? bytes.toString() : undefined;
}
