/**
 * Shows the events of MySQL's binary log, as a replica gets them, as text. Rows are not shown: they come without the
 * names of their columns, so secrets could not be masked.
 */

import { crc32 } from 'node:zlib';
import { type Decode, meaningOfChore } from '../../events/meaning.ts';
import { sqlDecoder } from '../../events/sql-meaning.ts';
import type { Message } from '../dissector.ts';
import { statementReader } from '../sql.ts';
import { wordsOf } from '../words.ts';
import { Packet } from './packets.ts';

/** The names of the event types, as SHOW BINLOG EVENTS gives them but without their versions. */
const EVENTS: Readonly<Record<number, string>> = {
  2: 'Query',
  3: 'Stop',
  4: 'Rotate',
  5: 'Intvar',
  15: 'Format_desc',
  16: 'Xid',
  19: 'Table_map',
  23: 'Write_rows',
  24: 'Update_rows',
  25: 'Delete_rows',
  27: 'Heartbeat',
  29: 'Rows_query',
  30: 'Write_rows',
  31: 'Update_rows',
  32: 'Delete_rows',
  33: 'Gtid',
  34: 'Anonymous_Gtid',
  35: 'Previous_gtids',
  39: 'Update_rows',
  40: 'Transaction_payload',
  41: 'Heartbeat',
  160: 'Annotate_rows',
  161: 'Binlog_checkpoint',
  162: 'Gtid',
  163: 'Gtid_list',
  166: 'Write_rows',
  167: 'Update_rows',
  168: 'Delete_rows',
};
const HEADER_BYTES = 19;
const TYPE_OFFSET = 4;
const SIZE_OFFSET = 9;
const CHECKSUM_BYTES = 4;
const TABLE_ID_BYTES = 6;
const MAX_TABLES = 1_000;

export class Binlog {
  private readonly tables = new Map<number, string>();
  private readonly decoderOf = sqlDecoder();
  private readonly statementOf = statementReader('mysql');

  read({ bytes, length }: Packet): Pick<Message, 'words' | 'decode'> {
    // Semisynchronous replication puts two more bytes before each event.
    const isPlain = new Packet(bytes.subarray(1 + SIZE_OFFSET)).integer(4) === length - 1;
    const event = bytes.subarray(isPlain || bytes[1] !== 0xef ? 1 : 3);
    const type = event[TYPE_OFFSET] ?? 0;
    const name = EVENTS[type] ?? `event ${type}`;
    if (name === 'Query') return this.query(new Packet(withoutChecksum(event).subarray(HEADER_BYTES)));
    const body = new Packet(event.subarray(HEADER_BYTES));
    if (name === 'Table_map') this.mapTable(body);
    const table =
      /^(?:Write|Update|Delete)_rows$/.test(name) && this.tables.get(body.integer(TABLE_ID_BYTES));
    if (!table) return { words: `Binlog ${name}`, decode: meaningOfChore };
    const words = `Binlog ${name} ${table}`;
    const decode: Decode = (text) => ({
      access: 'write',
      keys: [table.toLowerCase()],
      head: text,
      form: text,
    });
    return { words, decode };
  }

  private query(body: Packet): Pick<Message, 'words' | 'decode'> {
    // Skips the thread id and the duration.
    body.take(8);
    const schemaBytes = body.integer(1);
    body.take(2);
    body.take(body.integer(2) + schemaBytes + 1);
    const { words, operation, code } = this.statementOf(body.take());
    return {
      words: `Binlog Query ${words}`,
      decode: operation ? this.decoderOf(operation, code, () => undefined) : meaningOfChore,
    };
  }

  private mapTable(body: Packet): void {
    const id = body.integer(TABLE_ID_BYTES);
    body.take(2);
    body.take(body.integer(1) + 1);
    if (this.tables.size >= MAX_TABLES) this.tables.clear();
    this.tables.set(id, wordsOf(body.take(body.integer(1))));
  }
}

function withoutChecksum(event: Buffer): Buffer {
  const content = event.subarray(0, -CHECKSUM_BYTES);
  return content.length > 0 && crc32(content) === event.readUInt32LE(content.length) ? content : event;
}
