// Builds packets of MySQL's protocol, as strings of Latin-1.

export function littleEndian(value: number, size: number): string {
  const bytes = Buffer.alloc(size);
  bytes.writeUIntLE(value, 0, size);
  return bytes.toString('latin1');
}

export function packet(sequence: number, content: string): string {
  return littleEndian(content.length, 3) + littleEndian(sequence, 1) + content;
}

/** Protocol 4.1, with a password of a stated length and the name of a plugin. */
const USUAL_CAPABILITIES = 1 | (1 << 9) | (1 << 15) | (1 << 19);

export function login(capabilities: number, credentials: string): string {
  const flags = littleEndian(USUAL_CAPABILITIES | capabilities, 4);
  return packet(1, `${flags}\0\0\0\x01\x2d${'\0'.repeat(23)}${credentials}`);
}
