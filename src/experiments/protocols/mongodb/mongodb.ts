/**
 * Splits MongoDB's wire protocol into commands and replies, and pairs them by request id. Each becomes a message with
 * a line of text ("words"). The `bson` package reads the documents.
 */

import { meaningOfChore } from '../../events/meaning.ts';
import { MAX_MESSAGE_BYTES, type Message } from '../dissector.ts';
import type { Input, Parser, Protocol } from '../input.ts';
import { joinWords } from '../words.ts';
import { type Command, decoderOf, readCommand } from './commands.ts';
import { type Content, OPCODE, readContent } from './operations.ts';
import { type Reply, readReply } from './replies.ts';

const HEADER_BYTES = 16;
/** The smallest message: a header, flags, and a section with an empty document. */
const MIN_MESSAGE_BYTES = 26;
const MAX_LENGTH = 64 * 1024 * 1024;
/** With more unanswered commands than this, the oldest is forgotten. */
const MAX_UNANSWERED = 64;

interface Frame extends Content {
  readonly id: number;
  readonly responseTo: number;
  readonly isWhole: boolean;
}

interface Asked {
  readonly command: Command;
  readonly message: Message;
  /** Set if its replies are a stream, in which none is the answer that a client waits for. */
  readonly isStream: boolean;
}

/** The unanswered commands, by the id that their next reply will name. */
type Unanswered = Map<number, Asked>;

/** Whether a client's first bytes are the header of a short request, as a driver's handshake is. */
export function isMongodbRequest(bytes: Buffer): boolean | 'undecided' {
  if (bytes.length < 2) return 'undecided';
  if (bytes.readUInt16LE() < MIN_MESSAGE_BYTES || bytes[2] || bytes[3]) return false;
  if (bytes.subarray(8, 12).some((byte) => byte !== 0)) return false;
  if (bytes.length < HEADER_BYTES) return 'undecided';
  const opcode = bytes.readInt32LE(12);
  return opcode === OPCODE.message || opcode === OPCODE.query || opcode === OPCODE.compressed;
}

function* readFrames(input: Input, onFrame: (frame: Frame) => void): Parser {
  for (;;) {
    yield* input.next();
    input.begin(() => undefined);
    const header = yield* input.bytes(HEADER_BYTES);
    const [length = 0, id = 0, responseTo = 0, opcode = 0] = [0, 4, 8, 12].map((at) =>
      header.readInt32LE(at),
    );
    if (length < MIN_MESSAGE_BYTES || length > MAX_LENGTH) throw new Error('Not a length');
    const bytes = yield* input.payload(length - HEADER_BYTES);
    const fullLength = opcode === OPCODE.compressed ? bytes.readInt32LE(4) : 0;
    const isWhole = Math.max(length, fullLength) <= MAX_MESSAGE_BYTES;
    onFrame({ id, responseTo, isWhole, ...readContent(opcode, bytes, length - HEADER_BYTES) });
    input.finish();
  }
}

function remember(unanswered: Unanswered, id: number, asked: Asked): void {
  unanswered.set(id, asked);
  const [oldest = id] = unanswered.keys();
  if (unanswered.size > MAX_UNANSWERED) unanswered.delete(oldest);
}

/** A command that cannot be read may change anything, and may name a secret. */
function unreadable(words: string): Command {
  const [name = ''] = words.split(' ', 1);
  return { name, type: 'other', words, isSecret: true, decode: decoderOf('write', name, []) };
}

function onCommand(input: Input, unanswered: Unanswered, { id, body, hasMoreToCome }: Frame): void {
  const command = typeof body === 'string' ? unreadable(body) : readCommand(body);
  const { name, words, isSecret, isWaiting = false, decode } = command;
  const operation = hasMoreToCome || isWaiting ? undefined : name;
  const message = input.emit(words.slice(0, MAX_MESSAGE_BYTES), { operation, isSecret, decode });
  if (!hasMoreToCome) remember(unanswered, id, { command, message, isStream: isWaiting });
}

function onReply(input: Input, unanswered: Unanswered, frame: Frame): void {
  const { id, responseTo, body, hasMoreToCome, isWhole } = frame;
  const asked = unanswered.get(responseTo);
  unanswered.delete(responseTo);
  // Each further reply of an exhaust stream names the reply before it.
  if (asked && hasMoreToCome) remember(unanswered, id, { ...asked, isStream: true });
  const reply: Reply = typeof body === 'string' ? { words: body } : readReply(body, asked?.command, isWhole);
  const { outcome, hasDocuments } = reply;
  const words = reply.words.slice(0, MAX_MESSAGE_BYTES);
  if (!asked) input.emit(words, { decode: meaningOfChore });
  else if (!asked.isStream || (outcome === 'failed' && asked.command.type !== 'hello'))
    input.emit(words, { request: asked.message, outcome });
  else {
    const { type, name, database, collection } = asked.command;
    const head = type === 'hello' ? name : joinWords(['nextBatch', collection]);
    const decode = decoderOf(
      hasDocuments ? 'read' : 'none',
      head,
      collection ? [{ database, collection }] : [],
    );
    input.emit(`${head} ${words}`, { decode });
  }
}

export function mongodb(): Protocol {
  const unanswered: Unanswered = new Map();
  return {
    client: (input) => readFrames(input, (frame) => onCommand(input, unanswered, frame)),
    server: (input) => readFrames(input, (frame) => onReply(input, unanswered, frame)),
    hidesUnparsed: true,
  };
}
