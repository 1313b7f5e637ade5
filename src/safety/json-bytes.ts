/** Size of a value as JSON in UTF-8: what the limits of answers count. */
export function jsonBytes(value: unknown): number {
  return Buffer.byteLength(JSON.stringify(value) ?? '');
}
