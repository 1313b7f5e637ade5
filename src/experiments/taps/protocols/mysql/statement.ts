import { isUtf8 } from 'node:buffer';
import { readStatement, type Statement } from '../sql.ts';
import type { Packet } from './packets.ts';

/** Reads the rest of a packet as a statement. A driver may put raw bytes into its strings, and it is still text. */
export function takeStatement(packet: Packet): Statement {
  const bytes = packet.take();
  return readStatement(isUtf8(bytes) ? bytes : Buffer.from(bytes.toString()), 'mysql');
}
