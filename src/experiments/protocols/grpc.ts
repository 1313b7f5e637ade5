/**
 * Reads gRPC's messages and statuses within the streams of HTTP/2. Payloads are shown as their printable words, since
 * their schemas are not known.
 */
import { unescape as percentDecode } from 'node:querystring';
import { REDACTED } from '#common/safety/secrets/redaction';
import { bodyWords, endOfSecretKey } from './body.ts';
import type { Message } from './dissector.ts';
import type { RequestFacts } from './http-request.ts';
import { type Input, NO_BYTES, type Parser } from './input.ts';
import { errorWords, namesSecret } from './secrets.ts';
import { joinWords, setOf, sizeWords, wordsOf } from './words.ts';

const STATUSES = [
  'OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND ALREADY_EXISTS PERMISSION_DENIED',
  'RESOURCE_EXHAUSTED FAILED_PRECONDITION ABORTED OUT_OF_RANGE UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS',
  'UNAUTHENTICATED',
].flatMap((names) => names.split(' '));
/** The statuses that OpenTelemetry counts as errors of the server. */
const FAULTS = setOf('UNKNOWN DEADLINE_EXCEEDED UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS');

/**
 * The names of methods that are taken to wait by design. The wire does not say which methods are streams, and a
 * stream may be silent.
 */
const WAITING_METHOD = /^(?:Watch|Subscribe|Listen|Observe|Tail|LongPoll|Stream|Streaming)(?![a-z])|Stream$/;
const LOGIN_METHOD = /^(?:Authenticate|Log[Ii]n|SignIn|UserAdd)$/;
const UNIT_MS: Readonly<Record<string, number>> = {
  H: 3_600_000,
  M: 60_000,
  S: 1_000,
  m: 1,
  u: 1e-3,
  n: 1e-6,
};

/** @param timeout the header `grpc-timeout`, such as `250m` */
export function grpcRequestFacts(path: string, timeout: string = ''): RequestFacts {
  const method = path.slice(path.lastIndexOf('/') + 1);
  const [, count, unit = ''] = /^(\d{1,8})([HMSmun])$/.exec(timeout) ?? [];
  return {
    operation: path,
    wait: WAITING_METHOD.test(method) ? 'blocking' : undefined,
    deadlineMs: count === undefined ? undefined : Number(count) * (UNIT_MS[unit] ?? 1),
    // The method's name is split into words, so that `Secret` is found in `AccessSecretVersion`.
    isSecret: LOGIN_METHOD.test(method) || namesSecret(`${path} ${method.replace(/(?=[A-Z])/g, ' ')}`),
  };
}

/** Reads the length-prefixed messages in the data of one side of a stream. */
export function* readGrpc(
  input: Input,
  encoding: string | undefined,
  emit: (words: string, namesSecret: boolean) => void,
): Parser {
  for (;;) {
    const prefix = yield* input.bytes(5);
    const isCompressed = prefix[0] === 1;
    const length = prefix.readUInt32BE(1);
    let bytes = NO_BYTES;
    input.begin(() => {
      const words = bodyWords(bytes, isCompressed ? encoding : undefined);
      emit(
        words || sizeWords(length),
        words.endsWith(REDACTED) || endOfSecretKey(bytes, words) !== undefined,
      );
    });
    bytes = yield* input.payload(length);
    input.finish();
  }
}

export function grpcStatus(
  code: string,
  message: string | undefined,
  isSecret: boolean,
): Pick<Message, 'words' | 'outcome'> {
  const name = STATUSES[Number(code)] ?? 'UNKNOWN';
  if (name === 'OK') return { words: 'gRPC OK' };
  const words = joinWords([
    'gRPC',
    name,
    errorWords(isSecret, wordsOf(Buffer.from(percentDecode(message ?? '')))),
  ]);
  return { words, outcome: FAULTS.has(name) ? 'failed' : 'rejected' };
}
