/**
 * The state that the two parsers of a MySQL connection share: capabilities, prepared statements and unanswered
 * requests. A reply cannot be parsed without knowing its request.
 */

import { LRUCache } from 'lru-cache';
import type { Message } from '../dissector.ts';
import type { Statement } from '../sql.ts';
import { Unanswered } from '../unanswered.ts';
import type { Column, ValueType } from './values.ts';

export const CAPABILITY = {
  withDatabase: 1 << 3,
  zlib: 1 << 5,
  protocol41: 1 << 9,
  tls: 1 << 11,
  countedPassword: 1 << 15,
  longPassword: 1 << 21,
  deprecateEof: 1 << 24,
  zstd: 1 << 26,
  queryAttributes: 1 << 27,
} as const;

/** About this many bytes of prepared statements are remembered on a connection. */
const MAX_PREPARED_WEIGHT = 8 * 1024 * 1024;
const WEIGHT_OF_ENTRY = 64;

export interface Prepared {
  readonly statement: Statement;
  parameterCount: number;
  /** The types of the parameters. A client sends them only when they change. */
  types: readonly ValueType[];
  /**
   * The columns of the result. MariaDB sends them only when they change, and the rows of a cursor come without them.
   */
  columns: readonly Column[];
  /** The parameters whose values were sent ahead of the next execution. */
  readonly sentAhead: Set<number>;
}

/** The form of a reply. */
export type Answer = 'login' | 'status' | 'text' | 'prepared' | 'results' | 'rows' | 'columns' | 'binlog';

export interface Request {
  readonly message: Message;
  readonly answer: Answer;
  /** Whether its rows are binary, as those of a prepared statement are. */
  readonly isBinary?: boolean | undefined;
  readonly prepared?: Prepared | undefined;
  readonly statement?: Statement | undefined;
}

export class Session {
  readonly unanswered: Unanswered<Request> = new Unanswered();
  readonly prepared: LRUCache<number, Prepared> = new LRUCache({
    maxSize: MAX_PREPARED_WEIGHT,
    sizeCalculation: ({ statement, parameterCount, columns }) =>
      2 * statement.words.length + WEIGHT_OF_ENTRY * (1 + parameterCount + columns.length),
  });
  /** The capability flags of the server, and after the login those that both sides have. */
  capabilities = 0;
  /** The current database, for tables that are named without one. Undefined if it is not known. */
  database: string | undefined;
  /** Set if the login was not seen, so that the capabilities are learned from the packets. */
  isUnderway = false;
  /** Set once the rest is encrypted or compressed. */
  isOpaque = false;
  /** The statement for which the server awaits a file. */
  loading: Request | undefined;

  has(capabilities: number): boolean {
    return (this.capabilities & capabilities) !== 0;
  }
}
