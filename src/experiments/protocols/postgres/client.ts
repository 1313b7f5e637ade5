/**
 * Parses what a client sends to PostgreSQL. A batch, which is all that the client sends before it waits, becomes one
 * message with a line of text ("words"), in which secrets are masked. A batch is a simple query, or the steps of
 * extended queries (Parse, Bind, Describe, Execute, Close) up to Sync or Flush. A portal is a statement with its
 * parameters bound.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import { meaningOfChore } from '../../events/meaning.ts';
import { runSecrets } from '../../events/run-secrets.ts';
import { sqlDecoder } from '../../events/sql-meaning.ts';
import { MAX_MESSAGE_BYTES } from '../dissector.ts';
import type { Input, Parser } from '../input.ts';
import { concealed, mentionsSecret } from '../secrets.ts';
import { bindValues, type Statement, statementReader } from '../sql.ts';
import { learnCopied } from '../sql-columns.ts';
import { joinWords, wordsOf } from '../words.ts';
import { type Batch, Fields, type Portal, type Prepared, readContent, type Session } from './session.ts';

/** The codes that take the place of the version in a first message. */
const SPECIAL_REQUESTS: Readonly<Record<number, string>> = {
  80877102: 'CancelRequest',
  80877103: 'SSLRequest',
  80877104: 'GSSENCRequest',
};
const NAMES: Readonly<Record<string, string>> = {
  Q: 'Query',
  P: 'Parse',
  B: 'Bind',
  D: 'Describe',
  E: 'Execute',
  C: 'Close',
  S: 'Sync',
  H: 'Flush',
  F: 'FunctionCall',
  X: 'Terminate',
  p: 'PasswordMessage',
  d: 'CopyData',
  c: 'CopyDone',
  f: 'CopyFail',
};
/** The steps of an extended query. */
const STEPS = 'PBDEC';
const ENDS_TRANSACTION = new Set(['COMMIT', 'END']);

/**
 * Whether eight bytes are the length and the code of a client's first message. The server takes at most 10,000 bytes,
 * and the code is the version 3.x or a special request.
 */
export function isStartup(bytes: Buffer): boolean {
  const [length, code] = [bytes.readUInt32BE(), bytes.readUInt32BE(4)];
  return length >= 8 && length <= 10_000 && (code >>> 16 === 3 || code in SPECIAL_REQUESTS);
}

/** Whether bytes begin with a whole message that runs or closes a statement. */
export function isQuery(bytes: Buffer): boolean {
  if (bytes.length < 6 || !'QPBC'.includes(bytes.toString('latin1', 0, 1))) return false;
  const length = bytes.readUInt32BE(1);
  return length > 4 && length < bytes.length;
}

/** The parameters of a StartupMessage are names and values in turn. The database is by default named like the user. */
function noteLogin(parameters: Buffer, session: Session): void {
  const [fields, values] = [new Fields(parameters), new Map<string, string>()];
  while (!fields.isRead) values.set(fields.terminated().toString(), fields.terminated().toString());
  session.database = values.get('database') || values.get('user');
  for (const name of ['user', 'database']) runSecrets().spare(values.get(name) ?? '');
}

function* readStartup(input: Input, session: Session): Parser {
  for (let operation = ''; operation !== 'StartupMessage';) {
    if ((yield* input.next()) !== 0) throw new Error('The connection is encrypted');
    input.begin(() => undefined);
    const header = yield* input.bytes(8);
    if (!isStartup(header)) throw new Error('Not a first message');
    operation = SPECIAL_REQUESTS[header.readUInt32BE(4)] ?? 'StartupMessage';
    const parameters = yield* input.bytes(header.readUInt32BE() - 8);
    const content = wordsOf(parameters);
    if (operation === 'StartupMessage') noteLogin(parameters, session);
    // The server closes the connection of a CancelRequest without a word.
    if (operation === 'CancelRequest') input.emit(`${operation} ${REDACTED}`, { decode: meaningOfChore });
    else {
      const message = input.emit(joinWords([operation, content]), { operation, decode: meaningOfChore });
      session.unanswered.add({ message, described: [], executed: [] });
    }
    input.finish();
  }
}

/** Shows the data of a COPY. A header or a row that names a secret hides all that follows, and the reply. */
function copied(batch: Batch | undefined, bytes: Buffer): string {
  const data = wordsOf(bytes);
  learnCopied(batch?.statement?.columns?.(), bytes);
  if (batch && mentionsSecret(data)) batch.message.isSecret = true;
  return concealed(batch?.message.isSecret ?? true, data);
}

/** Collects the steps of one batch. */
class Request {
  readonly parts: string[] = [];
  readonly described: (Prepared | undefined)[] = [];
  readonly executed: (Portal | undefined)[] = [];
  /** The statements that the batch runs, as opposed to those that it only prepares. */
  readonly statements: Statement[] = [];
  operation: string | undefined;
  isSecret = false;
  readonly #session: Session;
  readonly #read: (bytes: Buffer) => Statement;
  #chars = 0;
  /** The statement whose text is the latest part, and need not be repeated when it is bound. */
  #parsed: Prepared | undefined;

  constructor(session: Session, read: (bytes: Buffer) => Statement) {
    this.#session = session;
    this.#read = read;
  }

  add(type: string, bytes: Buffer): void {
    const { statements, portals, unanswered, isReplicating } = this.#session;
    const fields = new Fields(bytes);
    if (type === 'Q') this.#run(this.#show(this.#read(fields.terminated())));
    else if (type === 'P') {
      const name = fields.name();
      this.#parsed = {
        statement: this.#show(this.#read(fields.terminated())),
        types: fields.list(() => fields.number(4)),
      };
      statements.set(name, this.#parsed);
    } else if (type === 'B') this.#bind(fields);
    else if (type === 'D') {
      const isOfPortal = fields.take(1).toString() === 'P';
      const name = fields.name();
      this.described.push(isOfPortal ? portals.get(name)?.prepared : statements.get(name));
    } else if (type === 'E') {
      const portal = portals.get(fields.name());
      this.executed.push(portal);
      this.isSecret ||= portal?.isSecret ?? true;
    } else if (type === 'p') {
      // Only a password in the clear, or its hash, is one string. The messages of SASL are not.
      if (bytes.indexOf(0) === bytes.length - 1) runSecrets().learn(fields.terminated().toString(), 'named');
      this.parts.push('PasswordMessage', REDACTED);
    } else if (type === 'd' && isReplicating) this.parts.push('StandbyStatus');
    else if (type === 'd' || type === 'f')
      this.parts.push(NAMES[type] ?? '', copied(unanswered.peek(), bytes));
  }

  #bind(fields: Fields): void {
    const [portal, name] = [fields.name(), fields.name()];
    const prepared = this.#session.statements.get(name);
    const statement = prepared?.statement ?? this.#read(Buffer.from(`EXECUTE ${name}`, 'latin1'));
    if (prepared === undefined || prepared !== this.#parsed) this.#show(statement);
    this.#parsed = undefined;
    this.#run(statement);
    const values = fields.values(fields.formats(), (i) => prepared?.types[i]);
    // Nothing is known of a statement that was not seen.
    const isSecret = bindValues(statement, values) || prepared === undefined;
    this.#session.portals.set(portal, { prepared, formats: fields.formats(), isSecret });
    this.isSecret ||= isSecret;
    this.parts.push(concealed(isSecret, joinWords(values)));
  }

  #show(statement: Statement): Statement {
    this.operation ??= statement.operation;
    this.isSecret ||= statement.isSecret;
    // A short Bind can repeat a long statement many times.
    if (this.#chars < MAX_MESSAGE_BYTES) this.parts.push(statement.words);
    this.#chars += statement.words.length;
    return statement;
  }

  #run(statement: Statement): void {
    if (this.#chars < 2 * MAX_MESSAGE_BYTES) this.statements.push(statement);
    this.isSecret ||= this.#session.hasSecretTransaction && ENDS_TRANSACTION.has(statement.operation ?? '');
  }
}

export function* readClient(input: Input, session: Session, isUnderway: boolean): Parser {
  if (!isUnderway) yield* readStartup(input, session);
  const [read, decoderOf] = [statementReader('postgres'), sqlDecoder()];
  let wasExtended = false;
  /** The server ignores the Sync of a batch that starts a COPY, so the one after the data takes its place. */
  let repeatsSync = false;
  for (;;) {
    const first = String.fromCharCode(yield* input.next());
    const name = NAMES[first];
    if (!name) throw new Error('Not a message of a client');
    const request = new Request(session, read);
    const isAnswered: boolean = !'XdcfH'.includes(first) && !(first === 'S' && repeatsSync);
    let batch: Batch | undefined;
    input.begin(() => {
      const { parts, statements, isSecret, described, executed } = request;
      const operation = isAnswered ? (request.operation ?? name) : undefined;
      const code = statements.map((statement) => statement.code).join('; ');
      const other = first === 'd' && !session.isReplicating ? undefined : meaningOfChore;
      const decode =
        code === '' ? other : decoderOf(statements[0]?.operation ?? name, code, () => session.database);
      session.hasSecretTransaction ||= isSecret;
      batch = {
        message: input.emit(joinWords(parts) || name, { operation, isSecret, decode }),
        described,
        executed,
        statement: statements.at(-1),
        bytes: 8 * (described.length + executed.length) + 2 * (statements.at(-1)?.words.length ?? 0),
      };
      if (isAnswered) session.unanswered.add(batch);
    });
    let [type, steps] = [first, 0];
    for (; ; type = String.fromCharCode(yield* input.peek())) {
      const bytes = yield* readContent(input);
      if (input.isInMessage) request.add(type, bytes);
      // The skipped part of a long batch may replace the unnamed statement.
      else if (type === 'P') session.statements.delete('');
      if (!STEPS.includes(type)) break;
      steps++;
    }
    input.finish();
    if (batch && type === 'H') batch.steps = steps;
    repeatsSync = wasExtended && (first === 'c' || first === 'f');
    if (isAnswered) wasExtended = steps > 0;
  }
}
