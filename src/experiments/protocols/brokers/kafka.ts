/**
 * Parses Kafka's requests and responses, and pairs them by correlation id. For an API without a layout in
 * `kafka-layouts.ts`, only the name is shown. An error in a response is `rejected` if clients handle it routinely,
 * and otherwise `failed`.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import { meaningOfChore } from '../../events/meaning.ts';
import type { Message } from '../dissector.ts';
import type { Input, Parser, Protocol } from '../input.ts';
import { joinWords, sizeWords } from '../words.ts';
import { brokerDecoder } from './broker-words.ts';
import { Cursor, readAsFarAsKept } from './cursor.ts';
import { Fields, rowWords } from './kafka-fields.ts';
import { APIS, type Api } from './kafka-layouts.ts';
import { API_NAMES } from './kafka-names.ts';
import { Allowance, Ledger } from './ledger.ts';

/** The size of a request's fixed header: API key, version, correlation id, and the length of the client's id. */
const HEADER_BYTES = 10;
const MAX_API_KEY = 127;
const MAX_VERSION = 31;
const MAX_SESSION_KEYS = 100;
/** Errors that are normal steps of joining a group or agreeing on versions. */
const STEP =
  /^(?:JoinGroup MEMBER_ID_REQUIRED|ApiVersions UNSUPPORTED_VERSION|(?:Heartbeat|SyncGroup) REBALANCE_IN_PROGRESS)$/;
/**
 * Errors that count as rejections: a client looks for a topic that is yet to be made, or leaves a group that has
 * dropped it.
 */
const ABSENCE = /^(?:Metadata UNKNOWN_TOPIC|LeaveGroup UNKNOWN_MEMBER_ID)/;
/** Errors that count as rejections, because a client then waits, asks another broker, or uses what exists. */
const RETRIES = new Set(
  `COORDINATOR_LOAD_IN_PROGRESS COORDINATOR_NOT_AVAILABLE NOT_COORDINATOR NOT_CONTROLLER NOT_LEADER_OR_FOLLOWER
  LEADER_NOT_AVAILABLE REPLICA_NOT_AVAILABLE FENCED_LEADER_EPOCH UNKNOWN_LEADER_EPOCH REBALANCE_IN_PROGRESS
  CONCURRENT_TRANSACTIONS UNSTABLE_OFFSET_COMMIT OFFSET_OUT_OF_RANGE FETCH_SESSION_ID_NOT_FOUND
  INVALID_FETCH_SESSION_EPOCH TOPIC_ALREADY_EXISTS STALE_MEMBER_EPOCH REBOOTSTRAP_REQUIRED`.split(/\s+/),
);
/** The APIs without a layout that only read. */
const READING = /^(?:Describe|List|OffsetForLeaderEpoch|ShareFetch)|Describe$/;
/** The APIs that block by design, until records come or the other members of a group do. */
const WAITING = new Set(['Fetch', 'ShareFetch', 'JoinGroup', 'SyncGroup']);
const CHORE = /Telemetry|Heartbeat$/;

interface Call {
  readonly message: Message;
  readonly name: string;
  readonly version: number;
  readonly api: Api | undefined;
}

function isHeader(bytes: Buffer): boolean {
  return bytes.readUInt16BE(0) <= MAX_API_KEY && bytes.readUInt16BE(2) <= MAX_VERSION;
}

/** Whether a client's first bytes, at least eight, are a request. */
export function isKafkaRequest(bytes: Buffer): boolean | 'undecided' {
  const length = bytes.readUInt32BE();
  // ZooKeeper begins with four zeros here.
  if (length < HEADER_BYTES || !isHeader(bytes.subarray(4)) || bytes.readUInt32BE(4) === 0) return false;
  const name = API_NAMES[bytes.readUInt16BE(4)];
  // The version of PostgreSQL's protocol looks like Metadata, but a letter follows it.
  if (name === 'Metadata' && (bytes[8] ?? 0) > 0) return false;
  if (bytes.length < 4 + HEADER_BYTES) return 'undecided';
  const idLength = bytes.readInt16BE(12);
  if (idLength < -1 || idLength > length - HEADER_BYTES) return false;
  if (idLength <= 0) return name === 'ApiVersions' || name === 'SaslHandshake' || name === 'Metadata';
  if (bytes.length === 4 + HEADER_BYTES) return 'undecided';
  return name !== undefined && /[!-~]/.test(bytes.toString('latin1', 14, 15));
}

function outcomeOf(name: string, errors: readonly string[]): Message['outcome'] {
  const left = errors.filter((error) => !STEP.test(`${name} ${error}`));
  if (left.length === 0) return undefined;
  return left.every((error) => RETRIES.has(error) || ABSENCE.test(`${name} ${error}`))
    ? 'rejected'
    : 'failed';
}

function* readFrames(input: Input, onFrame: (bytes: Buffer, size: number) => void): Parser {
  for (;;) {
    yield* input.next();
    input.begin(() => undefined);
    const size = (yield* input.bytes(4)).readInt32BE();
    if (size < 0) throw new Error('Not a length');
    const bytes = yield* input.payload(size);
    input.finish();
    onFrame(bytes, size);
  }
}

export function kafka(): Protocol {
  const calls = new Ledger<number, Call>(new Allowance());
  /** The topics fetched so far, since a Fetch within a session names only the topics that have changed. */
  const fetched = new Set<string>();
  /** After version 0 of SaslHandshake, the tokens of the login have no header. */
  let hasBareTokens = false;

  function onRequest(input: Input, bytes: Buffer): void {
    if (bytes.length < HEADER_BYTES || !isHeader(bytes)) {
      if (!hasBareTokens) throw new Error('Not a request');
      input.emit(`SASL ${REDACTED}`, { decode: meaningOfChore });
      return;
    }
    const cursor = new Cursor(bytes);
    const [key, version, id] = [cursor.unsigned(2), cursor.unsigned(2), cursor.signed(4)];
    cursor.take(Math.max(0, cursor.signed(2)));
    const name = API_NAMES[key] ?? `Api${key}`;
    const known = APIS[name];
    const api = known && version <= known.latest ? known : undefined;
    const fields = new Fields(cursor, version, version >= (api?.flexible ?? Infinity));
    readAsFarAsKept(() => {
      fields.skipTags();
      fields.read(api?.request ?? []);
    });
    hasBareTokens = name === 'SaslHandshake' && version === 0;
    const { acks, isSecret } = fields;
    const names = [...fields.keys];
    if (name === 'Fetch') for (const topic of names) if (fetched.size < MAX_SESSION_KEYS) fetched.add(topic);
    const keys = name === 'Fetch' && names.length === 0 ? [...fetched] : names;
    const access = known?.access ?? (CHORE.test(name) ? 'none' : READING.test(name) ? 'read' : 'write');
    const words = joinWords([name, rowWords(fields.rows), acks === 0 ? 'acks=0' : '']);
    const isAwaited = acks !== 0 && calls.hasRoom;
    const decode = brokerDecoder(access, name, names.slice(0, 1), keys);
    const wait = WAITING.has(name) ? 'blocking' : undefined;
    const message = input.emit(words, { operation: isAwaited ? name : undefined, wait, isSecret, decode });
    if (isAwaited) calls.set(id, { message, name, version, api }, words);
  }

  function onResponse(input: Input, bytes: Buffer, size: number): void {
    const call = bytes.length < 4 ? undefined : calls.take(bytes.readInt32BE());
    if (!call?.api) {
      input.emit(sizeWords(size), { request: call?.message, decode: meaningOfChore });
      return;
    }
    const { message: request, name, version, api } = call;
    const fields = new Fields(
      new Cursor(bytes.subarray(4)),
      version,
      version >= api.flexible,
      request.isSecret,
    );
    const isWhole = readAsFarAsKept(() => {
      // A client must be able to read this response before it knows the broker's versions.
      if (name !== 'ApiVersions') fields.skipTags();
      fields.read(api.response);
    });
    const rows = fields.rows.filter(({ words }) => words.length > 0);
    const errors = [...fields.errors].flat();
    if (errors.at(-1) === rows[0]?.topic) errors.pop();
    const nothing = name === 'Fetch' || name === 'OffsetFetch' ? '(empty)' : 'OK';
    const words = joinWords([...errors, rowWords(rows)]) || (isWhole ? nothing : sizeWords(size));
    input.emit(words, {
      request,
      outcome: outcomeOf(name, [...fields.errors.keys()]),
      decode: meaningOfChore,
    });
  }

  return {
    hidesUnparsed: true,
    client: (input) => readFrames(input, (bytes) => onRequest(input, bytes)),
    server: (input) => readFrames(input, (bytes, size) => onResponse(input, bytes, size)),
  };
}
