/**
 * Parses what a MySQL server sends: its greeting, its replies and the binary log. All packets of one reply become one
 * message with a line of text ("words"), in which secrets are masked.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import { meaningOfChore } from '../../events/meaning.ts';
import { MAX_MESSAGE_BYTES, type Message } from '../dissector.ts';
import type { Input, Parser } from '../input.ts';
import { concealed, errorWords, veiledByName } from '../secrets.ts';
import { noteResult } from '../sql.ts';
import { joinWords, wordsOf } from '../words.ts';
import { Binlog } from './binlog.ts';
import { MARK, type Packet, Packets } from './packets.ts';
import { CAPABILITY, type Request, type Session } from './session.ts';
import { binaryRow, type Column, readColumn, textRow } from './values.ts';

const STATUS = { moreResults: 0x08, cursorExists: 0x40 } as const;
/** MariaDB reports the progress of a statement as an error with this code. */
const PROGRESS = 0xff_ff;
/** The error of a statement that KILL QUERY has canceled. */
const INTERRUPTED = 1317;
/** MySQL's shell learns from the error of this statement how strings may be quoted. */
const PROBE = 'select $$';
/** With this byte, caching_sha2_password says that the login needs no further step. */
const FAST_LOGIN = 3;
/** The size of an EOF packet. The OK packet that replaces it with `deprecateEof` is longer. */
const EOF_BYTES = 5;
const MAX_COLUMNS = 0xff_ff;
const SQL_STATE_MARK = 0x23;

function rowCount(count: number | bigint): string {
  return `${count} ${Number(count) === 1 ? 'row' : 'rows'}`;
}

function errorOf(packet: Packet, isSecret: boolean | undefined): { code: number; words: string } {
  packet.take(1);
  const code = packet.integer(2);
  const state = packet.mark === SQL_STATE_MARK ? wordsOf(packet.take(6).subarray(1)) : '';
  return { code, words: joinWords([`ERROR ${code}`, state, errorWords(isSecret, wordsOf(packet.take()))]) };
}

/** All that the server sends for one request. It is followed to its end, also when it is too long to be worded. */
class Reply {
  private readonly packets: Packets;
  private readonly session: Session;
  private readonly request: Request;
  private parts: string[] = [];
  private outcome: Message['outcome'];
  private isEmitted = false;

  constructor(packets: Packets, session: Session, request: Request) {
    this.packets = packets;
    this.session = session;
    this.request = request;
  }

  *read(): Parser {
    const { answer, prepared } = this.request;
    this.begin();
    if (answer === 'results') yield* this.results();
    else if (answer === 'rows') yield* this.rows(prepared?.columns ?? []);
    else if (answer === 'login') yield* this.login();
    else if (answer === 'prepared') yield* this.prepared();
    else if (answer === 'columns') yield* this.fieldList();
    else {
      const packet = yield* this.packet();
      if (packet) this.add(answer === 'text' ? wordsOf(packet.bytes) : 'OK');
    }
    this.packets.input.finish();
  }

  private begin(): void {
    const { input } = this.packets;
    input.begin(() => {
      if (this.parts.length === 0 && this.session.loading) return;
      const words = joinWords(this.parts).slice(0, MAX_MESSAGE_BYTES) || 'OK';
      input.emit(words, { request: this.request.message, outcome: this.outcome });
      this.isEmitted = true;
    });
  }

  private add(words: string): void {
    if (!this.isEmitted) this.parts.push(words);
  }

  /** The next packet. Undefined for an error, which ends the reply. */
  private *packet(): Parser<Packet | undefined> {
    for (;;) {
      const packet = yield* this.packets.read();
      if (packet.mark !== MARK.error) return packet;
      const { answer, message, prepared } = this.request;
      const { code, words } = errorOf(packet, message.isSecret);
      if (code === PROGRESS) continue;
      if (message.words !== PROBE) this.outcome = code === INTERRUPTED ? 'rejected' : 'failed';
      if (this.isEmitted) this.packets.input.emit(words, { decode: meaningOfChore });
      this.add(answer === 'prepared' ? `${words} (preparing ${prepared?.statement.words})` : words);
      return undefined;
    }
  }

  private *login(): Parser {
    let packet = yield* this.packet();
    if (packet?.length === 2 && packet.mark === MARK.moreData && packet.bytes[1] === FAST_LOGIN)
      packet = yield* this.packet();
    if (!packet) return;
    if (packet.mark === MARK.ok) this.session.isOpaque = this.session.has(CAPABILITY.zlib | CAPABILITY.zstd);
    else this.add(`${packet.mark === MARK.end ? 'AuthSwitch' : 'AuthMoreData'} ${REDACTED}`);
  }

  private *prepared(): Parser {
    const { prepared } = this.request;
    const packet = yield* this.packet();
    if (!packet || !prepared) return;
    packet.take(1);
    const [id, columnCount, parameterCount] = [packet.integer(4), packet.integer(2), packet.integer(2)];
    packet.take(3);
    prepared.parameterCount = parameterCount;
    // A client may have asked for no definitions.
    if (packet.mark !== 0)
      for (const count of [parameterCount, columnCount]) {
        prepared.columns = yield* this.columns(count);
        if (count > 0 && !this.session.has(CAPABILITY.deprecateEof)) yield* this.packets.read();
      }
    this.session.prepared.set(id, prepared);
  }

  private *fieldList(): Parser {
    for (let packet = yield* this.packet(); packet && !packet.isEnd; packet = yield* this.packet())
      this.add(wordsOf(Buffer.from(readColumn(packet).names.split(' ', 1).join())));
  }

  private *columns(count: number): Parser<Column[]> {
    if (count > MAX_COLUMNS) throw new Error('Not a number of columns');
    const columns: Column[] = [];
    while (columns.length < count) columns.push(readColumn(yield* this.packets.read()));
    return columns;
  }

  private *results(): Parser {
    for (let status: number = STATUS.moreResults; status & STATUS.moreResults;) {
      const packet = yield* this.packet();
      if (!packet) return;
      if (packet.mark === MARK.localFile) yield* this.askForFile(packet);
      else if (packet.mark === MARK.ok) status = this.done(packet);
      else status = yield* this.resultSet(packet);
    }
  }

  /** The reply to LOAD DATA LOCAL follows the file. */
  private *askForFile(packet: Packet): Parser {
    const { input } = this.packets;
    const earlier = this.parts;
    this.parts = [];
    this.session.loading = this.request;
    input.finish();
    const name = concealed(this.request.message.isSecret, wordsOf(packet.bytes.subarray(1)));
    input.emit(joinWords(['LocalInfile', name]), { decode: meaningOfChore });
    this.parts = earlier;
    yield* this.packets.next();
    this.session.loading = undefined;
    if (!this.isEmitted) this.begin();
  }

  /** Words an OK packet. @returns its status */
  private done(packet: Packet): number {
    packet.take(1);
    const [affected, id] = [packet.bigCount(), packet.bigCount()];
    this.add(`OK ${rowCount(affected)} affected${id ? `, insert id ${id}` : ''}`);
    return packet.integer(2);
  }

  private statusOfEnd(packet: Packet): number {
    packet.take(1);
    if (this.session.has(CAPABILITY.deprecateEof)) {
      packet.count();
      packet.count();
    } else packet.take(2);
    return packet.integer(2);
  }

  private *resultSet(first: Packet): Parser<number> {
    const { prepared } = this.request;
    const count = first.count();
    // Where definitions are optional, one more byte says whether they follow.
    const columns = first.mark === 0 ? (prepared?.columns ?? []) : yield* this.columns(count);
    if (prepared) prepared.columns = columns;
    if (this.session.has(CAPABILITY.deprecateEof)) return yield* this.rows(columns);
    const end = yield* this.packet();
    if (!end) return 0;
    if (this.session.isUnderway && !(end.isEnd && end.length === EOF_BYTES)) {
      this.session.capabilities |= CAPABILITY.deprecateEof;
      return yield* this.rows(columns, end);
    }
    const status = this.statusOfEnd(end);
    if (!(status & STATUS.cursorExists)) return yield* this.rows(columns);
    this.add('OK cursor opened');
    return status;
  }

  /** Reads the rows of a result. @returns the status flags of the packet that ends them */
  private *rows(columns: readonly Column[], first?: Packet): Parser<number> {
    const { message, isBinary, answer, statement } = this.request;
    const names = columns.map((column) => column.names);
    if (statement) noteResult(statement, names);
    // Without their names, any of the columns may be a secret.
    const isSecret = message.isSecret || columns.length === 0;
    for (let count = 0; ; count++) {
      const packet = (count === 0 && first) || (yield* this.packet());
      if (!packet) return 0;
      if (packet.isEnd) {
        const status = this.statusOfEnd(packet);
        const opensCursor = count === 0 && answer === 'results' && status & STATUS.cursorExists;
        this.add(opensCursor ? 'OK cursor opened' : `(${rowCount(count)})`);
        return status;
      }
      if (this.isEmitted) continue;
      const shown = veiledByName(names, isBinary ? binaryRow(packet, columns) : textRow(packet));
      if (isSecret && count > 0) continue;
      if (count > 0) this.parts.push(`${this.parts.pop()},`);
      this.add(isSecret ? REDACTED : joinWords(shown));
    }
  }
}

/** The version is shown, and the challenge for the password is not. */
function greetingWords(packet: Packet, session: Session): string {
  packet.take(1);
  const version = wordsOf(packet.terminated());
  packet.take(13);
  const lower = packet.integer(2);
  packet.take(3);
  session.capabilities = lower | (packet.integer(2) << 16);
  return `Handshake ${version}`;
}

export function* readServer(input: Input, session: Session): Parser {
  const packets = new Packets(input);
  const { unanswered } = session;
  let binlog: Binlog | undefined;
  for (let isFirst = !session.isUnderway; ; isFirst = false) {
    yield* packets.next();
    if (session.isOpaque) throw new Error('The connection is encrypted or compressed');
    if (!binlog && !unanswered.isEmpty) {
      const request = unanswered.take();
      if (!request) throw new Error('The form of a reply depends on its request, which is forgotten');
      if (request.answer !== 'binlog') {
        yield* new Reply(packets, session, request).read();
        continue;
      }
      binlog = new Binlog();
    }
    input.begin(() => undefined);
    const packet = yield* packets.read();
    if (binlog && packet.mark === MARK.ok) {
      const { words, decode } = binlog.read(packet);
      input.emit(words, { decode });
    } else {
      let words = 'Binlog end';
      if (packet.mark === MARK.error) words = errorOf(packet, false).words;
      else if (isFirst) words = greetingWords(packet, session);
      else if (!binlog || !packet.isEnd) throw new Error('Not a message of a server');
      binlog = undefined;
      input.emit(words, { decode: meaningOfChore });
    }
    input.finish();
  }
}
