/** gRPC's messages and statuses, within the streams of HTTP/2. */
import { unescape as percentDecode } from 'node:querystring';
import { bodyWords } from './body.ts';
import type { Message } from './dissector.ts';
import { type Input, NO_BYTES, type Parser } from './input.ts';
import { joinWords, sizeWords, wordsOf } from './words.ts';

const STATUSES = [
  'OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND ALREADY_EXISTS PERMISSION_DENIED',
  'RESOURCE_EXHAUSTED FAILED_PRECONDITION ABORTED OUT_OF_RANGE UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS',
  'UNAUTHENTICATED',
].flatMap((names) => names.split(' '));
/** The statuses that OpenTelemetry counts as errors of the server. */
const FAULTS = new Set([
  'UNKNOWN',
  'DEADLINE_EXCEEDED',
  'UNIMPLEMENTED',
  'INTERNAL',
  'UNAVAILABLE',
  'DATA_LOSS',
]);

/** Reads the length-prefixed messages in the data of one side of a stream. */
export function* readGrpc(input: Input, encoding: string | undefined, emit: (words: string) => void): Parser {
  for (;;) {
    const prefix = yield* input.bytes(5);
    const isCompressed = prefix[0] === 1;
    const length = prefix.readUInt32BE(1);
    let bytes = NO_BYTES;
    input.begin(() => emit(bodyWords(bytes, isCompressed ? encoding : undefined) || sizeWords(length)));
    bytes = yield* input.payload(length);
    input.finish();
  }
}

export function grpcStatus(code: string, message = ''): Pick<Message, 'words' | 'outcome'> {
  const name = STATUSES[Number(code)] ?? 'UNKNOWN';
  if (name === 'OK') return { words: 'gRPC OK' };
  const words = joinWords(['gRPC', name, wordsOf(Buffer.from(percentDecode(message)))]);
  return { words, outcome: FAULTS.has(name) ? 'failed' : 'rejected' };
}
