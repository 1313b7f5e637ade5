/**
 * PostgreSQL's protocol 3. pg-protocol is not used: it reads only the server's side, keeps whole messages and gives no
 * offsets.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import { isSecretName } from '#common/safety/secrets/secret-names';
import { meaningOfChore } from '../../events/meaning.ts';
import { sqlDecoder } from '../../events/sql-meaning.ts';
import { MAX_MESSAGE_BYTES, type Message } from './dissector.ts';
import type { Input, Parser, Protocol } from './input.ts';
import { Unanswered } from './unanswered.ts';
import { joinWords, wordsOf } from './words.ts';

/** The codes that take the place of the version in a first message. */
const SPECIAL_REQUESTS: Readonly<Record<number, string>> = {
  80877102: 'CancelRequest',
  80877103: 'SSLRequest',
  80877104: 'GSSENCRequest',
};
const NAMES: Readonly<Record<string, string>> = {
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
const AUTHENTICATIONS: Readonly<Record<number, string>> = {
  0: 'Ok',
  3: 'CleartextPassword',
  5: 'MD5Password',
  10: 'SASL',
  11: `SASLContinue ${REDACTED}`,
  12: `SASLFinal ${REDACTED}`,
};
/** The steps of an extended query, and the server's messages of which exactly one ends each step. */
const STEPS = 'PBDEC';
const STEP_ENDS = '123TnCIs';
const MAX_STATEMENT_CHARACTERS = 4 * 1024 * 1024;

interface Batch {
  readonly message: Message;
  /** Set if it ends with Flush, so that no ReadyForQuery follows: how many steps are still unanswered. */
  steps?: number | undefined;
}

interface Session {
  readonly unanswered: Unanswered<Batch>;
  /** The text of each prepared statement. */
  readonly statements: Map<string, string>;
  statementCharacters: number;
}

/** Whether eight bytes are the length and the code of a client's first message. */
export function isStartup(bytes: Buffer): boolean {
  const [length, code] = [bytes.readUInt32BE(), bytes.readUInt32BE(4)];
  return length >= 8 && length <= 10_000 && (code >>> 16 === 3 || code in SPECIAL_REQUESTS);
}

/** Reads the type and the length of a message, and as much of its content as there is room for. */
function* readContent(input: Input): Parser<Buffer> {
  const length = (yield* input.bytes(5)).readInt32BE(1);
  if (length < 4) throw new Error('Not a length');
  return yield* input.payload(length - 4);
}

/** Where the string at an offset ends, after its zero. */
function afterString(bytes: Buffer, from: number): number {
  return bytes.indexOf(0, from) + 1 || bytes.length;
}

/** The words of a count and that many values, as in a row or a list of parameters. They may be cut short. */
function valueWords(bytes: Buffer, from: number, secrets: readonly boolean[] = []): string {
  const values: string[] = [];
  let missing = from + 2 <= bytes.length ? bytes.readUInt16BE(from) : 0;
  for (let at = from + 2; missing > 0 && at + 4 <= bytes.length; missing--) {
    const length = bytes.readInt32BE(at);
    const end = at + 4 + Math.max(0, length);
    const value = secrets[values.length] ? REDACTED : oneValue(bytes.subarray(at + 4, end));
    values.push(length < 0 ? 'NULL' : value);
    at = end;
  }
  return joinWords(values);
}

/** Text has no zero byte, so a value of an integer's size that begins with one is taken for a binary integer. */
function oneValue(bytes: Buffer): string {
  if (bytes[0] === 0 && bytes.length === 8) return String(bytes.readBigInt64BE());
  if (bytes[0] === 0 && (bytes.length === 2 || bytes.length === 4))
    return String(bytes.readIntBE(0, bytes.length));
  return wordsOf(bytes);
}

/** The severity, code, message and detail of an error or a notice. */
function noticeWords(bytes: Buffer): string {
  const fields = new Map(
    bytes
      .toString()
      .split('\0')
      .map((field) => [field[0], field.slice(1)]),
  );
  const parts = [fields.get('V') ?? fields.get('S'), fields.get('C'), fields.get('M'), fields.get('D')];
  return wordsOf(Buffer.from(joinWords(parts)));
}

function remember(session: Session, name: string, text: string): void {
  if (name) session.statementCharacters += 64 + name.length + text.length;
  if (session.statementCharacters > MAX_STATEMENT_CHARACTERS) {
    session.statements.clear();
    session.statementCharacters = 0;
  }
  session.statements.set(name, text);
}

function* readStartup(input: Input, { unanswered }: Session): Parser {
  for (let operation = ''; operation !== 'StartupMessage';) {
    if ((yield* input.next()) !== 0) throw new Error('The connection is encrypted');
    input.begin(() => undefined);
    const header = yield* input.bytes(8);
    if (!isStartup(header)) throw new Error('Not a first message');
    operation = SPECIAL_REQUESTS[header.readUInt32BE(4)] ?? 'StartupMessage';
    const content = wordsOf(yield* input.bytes(header.readUInt32BE() - 8));
    const words = joinWords([operation, operation === 'CancelRequest' ? REDACTED : content]);
    unanswered.add({ message: input.emit(words, { operation, decode: meaningOfChore }) });
    input.finish();
  }
}

/** What a client sends before it waits: one message, or the steps of extended queries up to Sync or Flush. */
class Request {
  readonly parts: string[] = [];
  operation: string | undefined;
  steps = 0;
  private characters = 0;
  /** The statement whose text is the latest part, and need not be repeated when it is bound. */
  private parsed: string | undefined;

  add(type: string, bytes: Buffer, session: Session): void {
    const second = afterString(bytes, 0);
    const third = afterString(bytes, second);
    if (type === 'Q') this.addStatement(wordsOf(bytes));
    else if (type === 'P') {
      this.parsed = bytes.toString('latin1', 0, second - 1);
      const text = wordsOf(bytes.subarray(second, third));
      remember(session, this.parsed, text);
      this.addStatement(text);
    } else if (type === 'B') {
      const name = bytes.toString('latin1', second, third - 1);
      if (name !== this.parsed) this.addStatement(session.statements.get(name) ?? `EXECUTE ${name}`);
      this.parsed = undefined;
      // Which parameter goes into which column would take a parser of SQL.
      if (session.statements.get(name)?.split(/\W/).some(isSecretName)) this.parts.push(REDACTED);
      else if (third + 2 <= bytes.length)
        this.parts.push(valueWords(bytes, third + 2 + 2 * bytes.readUInt16BE(third)));
    } else if (type === 'p') this.parts.push('PasswordMessage', REDACTED);
    else if (type === 'd' || type === 'f') this.parts.push(NAMES[type] ?? '', wordsOf(bytes));
  }

  private addStatement(text: string): void {
    this.operation ??= firstKeyword(text);
    // A short Bind can repeat a long statement many times.
    if (this.characters < MAX_MESSAGE_BYTES) this.parts.push(text);
    this.characters += text.length;
  }
}

function firstKeyword(text: string): string | undefined {
  const from = text.startsWith('/*') ? text.indexOf('*/') + 2 : 0;
  return /[a-z]+/i.exec(text.slice(from, from + 64))?.[0].toUpperCase();
}

function* readClient(input: Input, session: Session): Parser {
  yield* readStartup(input, session);
  const decoderOf = sqlDecoder();
  let wasExtended = false;
  /** The server ignores the Sync of a batch that starts a COPY, so the one after the data takes its place. */
  let repeatsSync = false;
  for (;;) {
    const first = String.fromCharCode(yield* input.next());
    const name = first === 'Q' ? 'Query' : NAMES[first];
    if (!name) throw new Error('Not a message of a client');
    const request = new Request();
    const isAnswered: boolean = !'XdcfH'.includes(first) && !(first === 'S' && repeatsSync);
    let batch: Batch | undefined;
    input.begin(() => {
      const operation = isAnswered ? (request.operation ?? name) : undefined;
      const words = joinWords(request.parts) || name;
      const other = first === 'd' ? undefined : meaningOfChore;
      const decode = request.operation ? decoderOf(request.operation, words) : other;
      batch = { message: input.emit(words, { operation, decode }) };
      if (isAnswered) session.unanswered.add(batch);
    });
    let type = first;
    for (; ; type = String.fromCharCode(yield* input.peek())) {
      const bytes = yield* readContent(input);
      if (input.isInMessage) request.add(type, bytes, session);
      // The skipped part of a long batch may replace the unnamed statement.
      else if (type === 'P') session.statements.delete('');
      if (!STEPS.includes(type)) break;
      request.steps++;
    }
    input.finish();
    if (batch && type === 'H') batch.steps = request.steps;
    repeatsSync = wasExtended && (first === 'c' || first === 'f');
    if (isAnswered) wasExtended = request.steps > 0;
  }
}

/** For each column of a RowDescription, whether it is named like a secret. Each name is followed by 18 bytes. */
function secretColumns(bytes: Buffer): boolean[] {
  const secrets: boolean[] = [];
  for (let at = 2; at < bytes.length; at = afterString(bytes, at) + 18)
    secrets.push(isSecretName(bytes.toString('utf8', at, afterString(bytes, at) - 1)));
  return secrets;
}

function serverWords(type: string, bytes: Buffer, secrets: readonly boolean[]): string {
  if (type === 'D') return valueWords(bytes, 0, secrets);
  if (type === 'C' || type === 'd') return wordsOf(bytes);
  if (type === 'E' || type === 'N') return noticeWords(bytes);
  if (type === 'A') return joinWords(['NotificationResponse', wordsOf(bytes.subarray(4))]);
  if (type === 'R' && bytes.length >= 4)
    return `Authentication${AUTHENTICATIONS[bytes.readUInt32BE()] ?? 'Request'}`;
  if (type === 'G' || type === 'W') return type === 'G' ? 'CopyInResponse' : 'CopyBothResponse';
  return type === 's' ? 'PortalSuspended' : '';
}

function* readServer(input: Input, { unanswered }: Session): Parser {
  let isReplicating = false;
  let secrets: boolean[] = [];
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
    const isAlone = type === 'A' || (isReplicating && type === 'd') || (unanswered.isEmpty && type !== 'E');
    const parts: string[] = [];
    let isReply = !isAlone;
    let outcome: Message['outcome'];
    input.begin(() => {
      const words = joinWords(parts) || (type === 'Z' ? 'ReadyForQuery' : isReply && 'OK');
      if (words) input.emit(words, { request: isReply ? unanswered.take()?.message : undefined, outcome });
    });
    for (let steps = 0; ; type = String.fromCharCode(yield* input.peek())) {
      if (!/[A-Za-z123]/.test(type)) throw new Error('Not a message of a server');
      const bytes = yield* readContent(input);
      if (type === 'T') secrets = secretColumns(bytes);
      const words = input.isInMessage ? serverWords(type, bytes, secrets) : '';
      if (words) parts.push(words);
      if (type === 'E') outcome = 'failed';
      if (STEP_ENDS.includes(type)) steps++;
      // The reply to a COPY follows its data.
      if (type === 'G' || type === 'W') isReply = false;
      isReplicating ||= type === 'W';
      isDiscarding = type === 'E' && batch?.steps !== undefined;
      const awaitsClient = type === 'R' && !/^Authentication(?:Ok|SASLFinal)/.test(words);
      const isFatal = type === 'E' && /^(?:FATAL|PANIC)/.test(words);
      if (type === 'Z' || !isReply || awaitsClient || isFatal || isDiscarding || steps === batch?.steps)
        break;
    }
    input.finish();
  }
}

export function postgres(): Protocol {
  const session: Session = { unanswered: new Unanswered(), statements: new Map(), statementCharacters: 0 };
  return { client: (input) => readClient(input, session), server: (input) => readServer(input, session) };
}
