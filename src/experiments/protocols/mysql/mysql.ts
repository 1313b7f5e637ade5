/**
 * Recognizes the protocol of MySQL and MariaDB, and creates its two parsers. Their drivers are not used: each reads
 * only the server's side, on its own socket.
 */

import type { Protocol } from '../input.ts';
import { readClient } from './client.ts';
import { MARK } from './packets.ts';
import { readServer } from './server.ts';
import { Session } from './session.ts';

const PROTOCOL_VERSION = 10;
const SIGNATURE_BYTES = 7;
const MIN_GREETING_BYTES = 16;
const MAX_GREETING_BYTES = 767;

/** Whether a server's first bytes are a greeting, or the error with which it turns a client away. */
export function isMysqlGreeting(bytes: Buffer): boolean | 'undecided' {
  if (bytes.length < 2) return 'undecided';
  const length = bytes.readUInt16LE();
  if (length < MIN_GREETING_BYTES || length > MAX_GREETING_BYTES || bytes[2] || bytes[3]) return false;
  if (bytes.length < SIGNATURE_BYTES) return 'undecided';
  // After the 4 bytes of the header, a greeting has the server's version, such as `8.4`. An error has a code, from
  // 1000 to 4999.
  if (bytes[4] === PROTOCOL_VERSION) return /^\d[\d.]$/.test(bytes.toString('latin1', 5, 7));
  return bytes[4] === MARK.error && bytes.readUInt16LE(5) >= 1_000 && bytes.readUInt16LE(5) < 5_000;
}

/** Whether bytes begin with a whole Query, Ping, Prepare or Execute. */
export function isMysqlCommand(bytes: Buffer): boolean {
  const isCommand = bytes[3] === 0 && [3, 14, 22, 23].includes(bytes[4] ?? 0);
  return isCommand && bytes.readUIntLE(0, 3) + 4 <= bytes.length;
}

export function mysql(isUnderway = false): Protocol {
  const session = new Session();
  session.isUnderway = isUnderway;
  return {
    client: (input) => readClient(input, session),
    server: (input) => readServer(input, session),
    hidesUnparsed: true,
  };
}
