/**
 * Parses what PostgreSQL sends to a client. All that answers one batch, which is what the client sent before it
 * waited, becomes one message with a line of text ("words"), in which secrets are masked. The protocol's messages are
 * known by their first letter, such as `D` for a row, `E` for an error and `Z` for ReadyForQuery.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import { meaningOfChore } from '../../events/meaning.ts';
import type { Message } from '../dissector.ts';
import type { Input, Parser } from '../input.ts';
import { concealed, errorWords, mentionsSecret, namesSecret, veiled, veiledByName } from '../secrets.ts';
import { noteResult, usesSecretTable } from '../sql.ts';
import { learnCopied } from '../sql-columns.ts';
import { joinWords, wordsOf } from '../words.ts';
import { type Batch, type Column, Fields, readContent, type Session } from './session.ts';

const AUTHENTICATIONS: Readonly<Record<number, string>> = {
  0: 'Ok',
  3: 'CleartextPassword',
  5: 'MD5Password',
  10: 'SASL',
  11: `SASLContinue ${REDACTED}`,
  12: `SASLFinal ${REDACTED}`,
};
const NAMES: Readonly<Record<string, string>> = {
  G: 'CopyInResponse',
  W: 'CopyBothResponse',
  s: 'PortalSuspended',
};
/** The messages of which exactly one ends each step of an extended query, and those among them that end an Execute. */
const STEP_ENDS = '123TnCIs';
const EXECUTE_ENDS = 'CIs';
/** The error that a client's CancelRequest causes. A timeout has the same code but other words. */
const CANCELED = 'ERROR 57014 canceling statement due to user request';
/** The header of a piece of the write-ahead log: its type, two positions and a time. */
const WAL_HEADER_BYTES = 25;
const IDLE = 'I'.charCodeAt(0);

/** Words the messages that answer one batch, or that the server sends by itself. */
class Reply {
  readonly parts: string[] = [];
  readonly #batch: Batch | undefined;
  readonly #session: Session;
  /** The columns of the latest description, for rows without a prepared statement, as in a simple query. */
  #columns: readonly Column[] = [];
  #copiesSecret = false;

  constructor(batch: Batch | undefined, session: Session) {
    this.#batch = batch;
    this.#session = session;
  }

  /** The data of a request that is not remembered may be anything. */
  get #isSecret(): boolean {
    return this.#batch === undefined || this.#batch.message.isSecret === true;
  }

  /** Adds one message of the server. @returns the words of that message */
  add(type: string, bytes: Buffer): string {
    const words = this.#read(type, new Fields(bytes), bytes);
    if (EXECUTE_ENDS.includes(type)) this.#batch?.executed.shift();
    if (words !== '' && (words !== REDACTED || this.parts.at(-1) !== words)) this.parts.push(words);
    return words;
  }

  #read(type: string, fields: Fields, bytes: Buffer): string {
    if (type === 'D') return this.#row(fields);
    if (type === 'C') return wordsOf(bytes);
    if (type === 'T' || type === 't' || type === 'n') this.#describe(type, fields);
    if (type === 'Z' && bytes[0] === IDLE) this.#session.hasSecretTransaction = false;
    if (type === 'E' || type === 'N') return noticeWords(bytes, this.#batch?.message.isSecret);
    if (type === 'R') return `Authentication${AUTHENTICATIONS[fields.number(4)] ?? 'Request'}`;
    if (type === 'd' && !this.#session.isReplicating) return this.#copied(bytes);
    if (type === 'd') return bytes.toString('latin1', 0, 1) === 'w' ? walWords(bytes) : 'Keepalive';
    if (type !== 'A') return NAMES[type] ?? '';
    fields.number(4);
    const [channel, payload] = [wordsOf(fields.terminated()), wordsOf(fields.terminated())];
    return joinWords(['NotificationResponse', channel, veiled(namesSecret(channel), payload)]);
  }

  /** Shows the data of a COPY. A header or a row that names a secret hides all that follows. */
  #copied(bytes: Buffer): string {
    const row = wordsOf(bytes);
    learnCopied(this.#batch?.statement?.columns?.(), bytes);
    this.#copiesSecret ||= this.#isSecret || mentionsSecret(row);
    return concealed(this.#copiesSecret, row);
  }

  #describe(type: string, fields: Fields): void {
    const prepared = type === 't' ? this.#batch?.described[0] : this.#batch?.described.shift();
    if (type === 't') {
      if (prepared) prepared.types = fields.list(() => fields.number(4));
      return;
    }
    this.#columns = fields.list(() => {
      const name = fields.terminated().toString();
      fields.take(6);
      const column = { name, type: fields.number(4) };
      fields.take(6);
      return { ...column, isBinary: fields.number(2) === 1 };
    });
    if (prepared) prepared.columns = this.#columns;
    const statement = prepared?.statement ?? this.#batch?.statement;
    if (statement) noteResult(statement, namesOf(this.#columns));
  }

  #row(fields: Fields): string {
    const portal = this.#batch?.executed[0];
    const columns = portal?.prepared?.columns ?? this.#columns;
    const values = fields.values(
      portal?.formats ?? ((i) => columns[i]?.isBinary === true),
      (i) => columns[i]?.type,
    );
    const shown = veiledByName(namesOf(columns), values);
    // A client that knows the columns does not ask for their names.
    const isUnnamed = columns.length === 0 && portal?.prepared && usesSecretTable(portal.prepared.statement);
    return this.#isSecret || isUnnamed ? REDACTED : joinWords(shown);
  }
}

function namesOf(columns: readonly Column[]): string[] {
  return columns.map(({ name }) => name);
}

/** The severity, code, message and detail of an error or a notice. */
function noticeWords(bytes: Buffer, isSecret: boolean | undefined): string {
  const fields = new Map(
    bytes
      .toString()
      .split('\0')
      .map((field) => [field[0], wordsOf(Buffer.from(field.slice(1)))]),
  );
  const detail = fields.get('D') ?? '';
  // The text of RAISE is the program's own, and may have a value anywhere.
  const isRaised = fields.get('R') === 'exec_stmt_raise';
  // A violated constraint shows the whole row, also the columns that the statement has not named.
  const shown = detail.startsWith('Failing row contains')
    ? `Failing row contains ${REDACTED}`
    : errorWords(isSecret, detail);
  return joinWords([
    fields.get('V') ?? fields.get('S'),
    fields.get('C'),
    ...(isSecret && isRaised ? [REDACTED] : [errorWords(isSecret, fields.get('M') ?? ''), shown]),
  ]);
}

/** The write-ahead log is always masked, since it has the rows of every table without the names of their columns. */
function walWords(bytes: Buffer): string {
  return joinWords(['XLogData', concealed(true, wordsOf(bytes.subarray(WAL_HEADER_BYTES)))]);
}

export function* readServer(input: Input, session: Session): Parser {
  const { unanswered } = session;
  /** After an error in an extended query, the server discards messages up to Sync. */
  let isDiscarding = false;
  for (;;) {
    let type = String.fromCharCode(yield* input.next());
    while (isDiscarding && unanswered.peek()?.steps !== undefined) unanswered.take();
    const batch = unanswered.peek();
    if (type !== 'E' && /^(?:SSL|GSSENC)Request$/.test(batch?.message.operation ?? '')) {
      yield* input.bytes(1);
      input.emit(type, { request: unanswered.take()?.message });
      continue;
    }
    const reply = new Reply(batch, session);
    let isReply =
      type !== 'A' && !(session.isReplicating && type === 'd') && (!unanswered.isEmpty || type === 'E');
    let outcome: Message['outcome'];
    input.begin(() => {
      const words = joinWords(reply.parts) || (type === 'Z' ? 'ReadyForQuery' : isReply && 'OK');
      const decode = type === 'A' ? undefined : meaningOfChore;
      if (words)
        input.emit(words, { request: isReply ? unanswered.take()?.message : undefined, outcome, decode });
    });
    for (let steps = 0; ; type = String.fromCharCode(yield* input.peek())) {
      if (!/[A-Za-z123]/.test(type)) throw new Error('Not a message of a server');
      const bytes = yield* readContent(input);
      const words = input.isInMessage ? reply.add(type, bytes) : '';
      if (type === 'E' && words !== CANCELED) outcome = 'failed';
      if (STEP_ENDS.includes(type)) steps++;
      // The reply to a COPY follows its data, but replication goes on for as long as the connection.
      if (type === 'G') isReply = false;
      if (type === 'W' || type === 'c') session.isReplicating = type === 'W';
      isDiscarding = type === 'E' && batch?.steps !== undefined;
      const awaitsClient = type === 'W' || (type === 'R' && !/^Authentication(?:Ok|SASLFinal)/.test(words));
      const isFatal = type === 'E' && /^(?:FATAL|PANIC)/.test(words);
      if (type === 'Z' || !isReply || awaitsClient || isFatal || isDiscarding || steps === batch?.steps)
        break;
    }
    input.finish();
  }
}
