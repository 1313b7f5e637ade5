/**
 * Parses what a MySQL client sends: its login and its commands. Each becomes a message with a line of text ("words"),
 * in which secrets are masked. A chore is a command that touches no data, such as Ping.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import { meaningOfChore } from '../../events/meaning.ts';
import { runSecrets } from '../../events/run-secrets.ts';
import { sqlDecoder } from '../../events/sql-meaning.ts';
import { MAX_MESSAGE_BYTES } from '../dissector.ts';
import type { Input, Parser } from '../input.ts';
import { concealed } from '../secrets.ts';
import { bindValues, type Statement, statementReader } from '../sql.ts';
import { learnCopied } from '../sql-columns.ts';
import { joinWords, wordsOf } from '../words.ts';
import { type Packet, Packets } from './packets.ts';
import { readBulk, readParameters, skipAttributes } from './parameters.ts';
import { type Answer, CAPABILITY, type Prepared, type Request, type Session } from './session.ts';

/** Each command's name and the form of its reply, if it has one. */
const COMMANDS: Readonly<Record<number, readonly [name: string, answer?: Answer]>> = {
  1: ['Quit'],
  2: ['InitDB', 'status'],
  3: ['Query', 'results'],
  4: ['FieldList', 'columns'],
  7: ['Refresh', 'status'],
  8: ['Shutdown', 'status'],
  9: ['Statistics', 'text'],
  10: ['ProcessInfo', 'results'],
  12: ['Kill', 'status'],
  13: ['Debug', 'status'],
  14: ['Ping', 'status'],
  17: ['ChangeUser', 'login'],
  18: ['BinlogDump', 'binlog'],
  21: ['RegisterReplica', 'status'],
  22: ['Prepare', 'prepared'],
  23: ['Execute', 'results'],
  24: ['SendLongData'],
  25: ['CloseStatement'],
  26: ['ResetStatement', 'status'],
  27: ['SetOption', 'status'],
  28: ['Fetch', 'rows'],
  30: ['BinlogDump', 'binlog'],
  31: ['ResetConnection', 'status'],
  239: ['BinlogAck'],
  250: ['BulkExecute', 'results'],
};
/** The id with which MariaDB's clients execute a statement before its preparation is answered. */
const LATEST_STATEMENT = 0xff_ff_ff_ff;
/** The bytes to skip in a login: the maximum size of a packet, the character set and a filler. */
const LOGIN_FILLER_BYTES = 28;
const USE = /(?:^|; ?)USE `?([\w$-]{1,64})/gi;

/** Words the commands of one connection. */
class Commands {
  private readonly input: Input;
  private readonly session: Session;
  private readonly decoderOf = sqlDecoder();
  private latest: Prepared | undefined;
  private readonly statementOf = statementReader('mysql');

  constructor(input: Input, session: Session) {
    this.input = input;
    this.session = session;
  }

  /** Emits what touches no data. */
  chore(name: string, answer?: Answer, detail?: string, prepared?: Prepared): void {
    // The binary log is a stream without an end, so its request awaits no reply.
    const operation = answer && answer !== 'binlog' ? name : undefined;
    const facts = { operation, isSecret: prepared?.statement.isSecret, decode: meaningOfChore };
    const message = this.input.emit(joinWords([name, detail]), facts);
    if (answer) this.session.unanswered.add({ message, answer, prepared, isBinary: answer === 'rows' });
  }

  read(packet: Packet): void {
    const [name, answer] = COMMANDS[packet.integer(1)] ?? [];
    if (!name) throw new Error('Not a command');
    if (name === 'Query') this.query(packet);
    else if (name === 'Prepare') this.prepare(packet);
    else if (name === 'Execute' || name === 'BulkExecute') this.execute(name, packet);
    else if (name === 'SendLongData') this.sendAhead(packet);
    else if (name === 'Fetch') this.chore(name, answer, '', this.preparedOf(packet.integer(4)));
    else this.chore(name, answer, this.follow(name, packet));
  }

  /** Notes what a chore does to the prepared statements. @returns its words after its name */
  private follow(name: string, packet: Packet): string {
    if (name === 'FieldList') return wordsOf(packet.terminated());
    if (name === 'InitDB') {
      this.session.database = wordsOf(packet.terminated());
      return this.session.database;
    }
    if (name === 'ChangeUser') this.session.database = undefined;
    if (name === 'Kill') return String(packet.integer(4));
    if (name === 'CloseStatement') this.session.prepared.delete(packet.integer(4));
    if (name === 'ResetStatement') this.preparedOf(packet.integer(4))?.sentAhead.clear();
    return name === 'ChangeUser' || name === 'RegisterReplica' ? REDACTED : '';
  }

  private preparedOf(id: number): Prepared | undefined {
    return id === LATEST_STATEMENT ? this.latest : this.session.prepared.get(id);
  }

  private query(packet: Packet): void {
    // No statement begins with a zero byte, so such a byte is a count of attributes, and shows that the client sends
    // them.
    if (this.session.isUnderway && packet.mark === 0) this.session.capabilities |= CAPABILITY.queryAttributes;
    if (this.session.has(CAPABILITY.queryAttributes)) skipAttributes(packet);
    this.run(this.statementOf(packet.take()), '', {});
  }

  /**
   * The words of a Prepare omit the statement, so that a fault which selects by text hits the execution, with or
   * without a preparation.
   */
  private prepare(packet: Packet): void {
    const statement = this.statementOf(packet.take());
    // The server's own count replaces this one, but an execution may be sent before it has come.
    const parameterCount = statement.code.split('?').length - 1;
    this.latest = { statement, parameterCount, types: [], columns: [], sentAhead: new Set() };
    this.chore('Prepare', 'prepared', '', this.latest);
  }

  private execute(name: string, packet: Packet): void {
    const prepared = this.preparedOf(packet.integer(4));
    if (!prepared) {
      // A statement that is forgotten may have named a secret.
      this.run({ words: name, code: name, operation: name, isSecret: true }, '', { isBinary: true });
      return;
    }
    const hasAttributes = this.session.has(CAPABILITY.queryAttributes);
    const rows =
      name === 'Execute' ? [readParameters(packet, prepared, hasAttributes)] : readBulk(packet, prepared);
    const isSecret = [[], ...rows].map((row) => bindValues(prepared.statement, row)).includes(true);
    this.run({ ...prepared.statement, isSecret }, rows.map((row) => row.join(' ')).join(', '), {
      isBinary: true,
      prepared,
    });
  }

  private sendAhead(packet: Packet): void {
    const prepared = this.preparedOf(packet.integer(4));
    const index = packet.integer(2);
    if (prepared && index < prepared.parameterCount) prepared.sentAhead.add(index);
    this.chore(
      'SendLongData',
      undefined,
      concealed(prepared === undefined || bindValues(prepared.statement, []), wordsOf(packet.take())),
    );
  }

  private run(statement: Statement, values: string, rows: Pick<Request, 'isBinary' | 'prepared'>): void {
    const { code, operation, isSecret } = statement;
    const words = joinWords([statement.words, concealed(isSecret, values)]).slice(0, MAX_MESSAGE_BYTES);
    for (const [, used] of code.matchAll(USE)) this.session.database = used;
    const { database } = this.session;
    const decode = operation ? this.decoderOf(operation, code, (named) => named ?? database) : meaningOfChore;
    const message = this.input.emit(words || 'Query', { operation: operation ?? 'Query', isSecret, decode });
    this.session.unanswered.add({ message, answer: 'results', statement, ...rows });
  }
}

/** The file of LOAD DATA LOCAL ends with an empty packet. */
function* readFile(packets: Packets, { message, statement }: Request): Parser {
  const { input } = packets;
  const parts: Buffer[] = [];
  input.begin(() => {
    const data = Buffer.concat(parts);
    learnCopied(statement?.columns?.(), data);
    input.emit(joinWords(['LocalInfileData', concealed(message.isSecret, wordsOf(data))]));
  });
  for (let packet = yield* packets.read(); packet.length > 0; packet = yield* packets.read())
    if (input.isInMessage) parts.push(Buffer.from(packet.bytes));
  input.finish();
}

function logIn(packet: Packet, commands: Commands, session: Session): void {
  session.capabilities &= packet.integer(4);
  if (!session.has(CAPABILITY.protocol41)) throw new Error('The protocol is older than MySQL 4.1');
  session.isOpaque = session.has(CAPABILITY.tls);
  if (session.isOpaque) {
    commands.chore('SSLRequest');
    return;
  }
  commands.chore('Login', 'login', REDACTED);
  packet.take(LOGIN_FILLER_BYTES);
  runSecrets().spare(packet.terminated().toString());
  if (session.has(CAPABILITY.longPassword | CAPABILITY.countedPassword)) packet.string();
  else packet.terminated();
  if (session.has(CAPABILITY.withDatabase)) session.database = wordsOf(packet.terminated()) || undefined;
  runSecrets().spare(session.database ?? '');
}

export function* readClient(input: Input, session: Session): Parser {
  const packets = new Packets(input);
  const commands = new Commands(input, session);
  for (let isFirst = !session.isUnderway; ; isFirst = false) {
    yield* packets.next();
    if (session.isOpaque) throw new Error('The connection is encrypted or compressed');
    const { loading } = session;
    session.loading = undefined;
    if (loading) {
      yield* readFile(packets, loading);
      continue;
    }
    input.begin(() => undefined);
    const packet = yield* packets.read();
    if (isFirst) logIn(packet, commands, session);
    // A command starts a new sequence, and a step of a login continues one.
    else if (packet.sequence > 0) commands.chore('AuthResponse', 'login', REDACTED);
    else commands.read(packet);
    input.finish();
  }
}
