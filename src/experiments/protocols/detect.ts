/**
 * Recognizes the protocol of a connection from its first bytes, and creates that protocol's parsers. RESP is the
 * protocol of Redis, which also takes plain lines, called inline commands.
 */

import { AMQP_HEADER_BYTES, amqp, isAmqpHeader } from './brokers/amqp.ts';
import { isKafkaRequest, kafka } from './brokers/kafka.ts';
import { isMqttConnect, mqtt } from './brokers/mqtt.ts';
import { MAX_MESSAGE_BYTES, type Side } from './dissector.ts';
import { http1, REQUEST_LINE } from './http1.ts';
import { http2, PREFACE } from './http2.ts';
import { LINE_FEED, type Protocol } from './input.ts';
import { lines } from './lines.ts';
import { isMongodbRequest, mongodb } from './mongodb/mongodb.ts';
import { isMysqlCommand, isMysqlGreeting, mysql } from './mysql/mysql.ts';
import { isQuery, isStartup } from './postgres/client.ts';
import { postgres } from './postgres/postgres.ts';
import { resp } from './resp.ts';

/** Commands that begin an inline session of RESP. In lowercase, `get` and `set` are memcached's. */
const INLINE_COMMAND =
  /^(?:ping|auth|hello|info|monitor|select|multi|p?subscribe|config|client|acl|echo|keys|del|h[gs]et|[lr]push)(?: |$)/i;
const SHARED_COMMAND = /^(?:GET|SET|INCR|DECR) /;
/** How many bytes are needed to recognize the CONNECT of MQTT. */
const SIGNATURE_BYTES = 13;

/**
 * For a connection whose start was not seen: recognizes MySQL and PostgreSQL, whose later requests look unlike their
 * first.
 * @param bytes one write of a client
 */
export function detectUnderway(bytes: Buffer): Protocol | undefined {
  if (isMongodbRequest(bytes) === true) return undefined;
  if (isMysqlCommand(bytes)) return mysql(true);
  return isQuery(bytes) ? postgres(true) : undefined;
}

/** The protocol that the first bytes of a connection belong to, or `undecided` if that takes more of them. */
export function detect(side: Side, bytes: Buffer): Protocol | 'unknown' | 'undecided' {
  const isStore = side === 'client' ? isMongodbRequest(bytes) : isMysqlGreeting(bytes);
  if (isStore === 'undecided') return isStore;
  if (isStore) return side === 'client' ? mongodb() : mysql();
  // Kafka and PostgreSQL both begin with a small length of four bytes. The next four bytes tell them apart.
  if (side === 'client' && bytes[0] === 0 && !bytes[1]) {
    if (bytes.length < 8) return 'undecided';
    const isKafka = isKafkaRequest(bytes);
    if (isKafka) return isKafka === 'undecided' ? isKafka : kafka();
    return isStartup(bytes) ? postgres() : 'unknown';
  }
  if (side === 'client' && bytes[0] === 0x10 && bytes.length < SIGNATURE_BYTES) return 'undecided';
  if (side === 'client' && isMqttConnect(bytes)) return mqtt();
  if (side === 'client' && isAmqpHeader(bytes))
    return bytes.length < AMQP_HEADER_BYTES ? 'undecided' : amqp();
  // A server of HTTP/2 may send its SETTINGS frame before the client's preface has arrived. The frame's header has 9
  // bytes: a length, the type 4, no flags, and the stream 0.
  if (side === 'server' && bytes.subarray(0, 2).every((byte) => byte === 0)) {
    if (bytes.length < 9) return 'undecided';
    return bytes.readUInt16BE(3) === 0x0400 && bytes.readUInt32BE(5) === 0 ? http2() : 'unknown';
  }
  const end = bytes.subarray(0, MAX_MESSAGE_BYTES).indexOf(LINE_FEED);
  const line = bytes.toString('latin1', 0, end < 0 ? MAX_MESSAGE_BYTES : end).trimEnd();
  if (end === 0 || /^[^ -~]|[^\t -~\x80-\xff]|^SSH-/.test(line)) return 'unknown';
  if (end < 0) return bytes.length < MAX_MESSAGE_BYTES ? 'undecided' : 'unknown';
  // The length at the start of a binary packet may look like a very short line.
  if (end === 1) return 'unknown';
  if (side === 'server') return lines(line);
  if (PREFACE.startsWith(`${line}\r`)) return http2();
  if (REQUEST_LINE.test(line)) return http1();
  return /^\*\d+$/.test(line) || INLINE_COMMAND.test(line) || SHARED_COMMAND.test(line)
    ? resp()
    : lines(line);
}
