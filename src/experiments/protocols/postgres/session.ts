/**
 * The state that the two parsers of a PostgreSQL connection share, such as prepared statements and unanswered
 * requests, and readers for the fields that the messages of both sides have.
 */

import { LRUCache } from 'lru-cache';
import type { Message } from '../dissector.ts';
import type { Input, Parser } from '../input.ts';
import { LenientCursor } from '../lenient-cursor.ts';
import type { Statement } from '../sql.ts';
import { Unanswered } from '../unanswered.ts';
import { wordsOf } from '../words.ts';
import { binaryValue } from './values.ts';

const MAX_STATEMENT_CHARS = 4 * 1024 * 1024;
const ENTRY_CHARS = 256;
const MAX_PORTALS = 100;

export interface Column {
  readonly name: string;
  readonly type: number;
  /** Only the description of a portal or a simple query tells this. */
  readonly isBinary: boolean;
}

/**
 * A prepared statement. The types of its parameters come from the client's Parse, or from the server's descriptions.
 */
export interface Prepared {
  readonly statement: Statement;
  types: readonly number[];
  columns?: readonly Column[];
}

/** A statement with its parameters. */
export interface Portal {
  /** Undefined if it is forgotten, or was prepared in SQL. */
  readonly prepared: Prepared | undefined;
  /** The formats of the result's columns. */
  readonly formats: Formats;
  readonly isSecret: boolean;
}

/** Whether the value at a place is in binary. */
export type Formats = (index: number) => boolean;

/** What a client sends before it waits: one message, or the steps of extended queries up to Sync or Flush. */
export interface Batch {
  readonly message: Message;
  /**
   * The targets of the batch's Describe and Execute steps, in order. The server's parser removes each when it is
   * answered.
   */
  readonly described: (Prepared | undefined)[];
  readonly executed: (Portal | undefined)[];
  /** The last of the statements that the batch runs. */
  readonly statement?: Statement | undefined;
  /** About how much memory the fields above take. */
  readonly bytes?: number;
  /**
   * Set if the batch ends with Flush, so that no ReadyForQuery follows: the number of steps that the reply must
   * answer.
   */
  steps?: number | undefined;
}

export class Session {
  readonly unanswered = new Unanswered<Batch>();
  readonly statements = new LRUCache<string, Prepared>({
    maxSize: MAX_STATEMENT_CHARS,
    sizeCalculation: ({ statement }, name) => ENTRY_CHARS + name.length + 2 * statement.words.length,
  });
  readonly portals = new LRUCache<string, Portal>({ max: MAX_PORTALS });
  /** The database that the client's first message names. */
  database: string | undefined;
  /** Whether the open transaction has named a secret. An error at its commit may quote that. */
  hasSecretTransaction = false;
  /** Whether the connection carries the write-ahead log. */
  isReplicating = false;
}

/** Reads the type and the length of a message, and as much of its content as there is room for. */
export function* readContent(input: Input): Parser<Buffer> {
  const length = (yield* input.bytes(5)).readInt32BE(1);
  if (length < 4) throw new Error('Not a length');
  return yield* input.payload(length - 4);
}

/** The fields of a message. */
export class Fields extends LenientCursor {
  /** The name of a statement or a portal. */
  name(): string {
    return this.terminated().toString('latin1');
  }

  number(size: 2 | 4): number {
    this.at += size;
    return this.at > this.bytes.length ? 0 : this.bytes.readUIntBE(this.at - size, size);
  }

  /** A count, and that many items. */
  list<Item>(read: (index: number) => Item): Item[] {
    const items: Item[] = [];
    for (let count = this.number(2); items.length < count && !this.isRead;) items.push(read(items.length));
    return items;
  }

  /** Reads a list of format codes. An empty list means text for all values, and a single code holds for all. */
  formats(): Formats {
    const codes = this.list(() => this.number(2));
    return (index) => codes[codes.length === 1 ? 0 : index] === 1;
  }

  /** The words of the parameters or of a row. */
  values(isBinary: Formats, typeOf: (index: number) => number | undefined): string[] {
    return this.list((i) => {
      const length = this.number(4) | 0;
      if (length < 0) return 'NULL';
      return isBinary(i) ? binaryValue(typeOf(i) ?? 0, this.take(length)) : wordsOf(this.take(length));
    });
  }
}
