/**
 * Parses WebSocket (RFC 6455) with permessage-deflate (RFC 7692) into messages with a line of text ("words") each.
 * The receiver of `ws` is not used: it unmasks in place, keeps whole messages, inflates asynchronously and gives no
 * offsets.
 */
import { inflateRawSync } from 'node:zlib';
import { REDACTED } from '#common/safety/secrets/redaction';
import { meaningOfChore } from '../events/meaning.ts';
import { Body, decompressStart } from './body.ts';
import type { MqttTunnel } from './brokers/mqtt-tunnel.ts';
import type { Side } from './dissector.ts';
import { partMeaning } from './http-meaning.ts';
import { type Input, NO_BYTES, type Parser } from './input.ts';
import { learnPayload, veiled } from './secrets.ts';
import { joinWords, sizeWords, wordsOf } from './words.ts';

const CONTROL_FRAMES: Readonly<Record<number, string>> = { 8: 'Close', 9: 'Ping', 10: 'Pong' };
const CONTINUATION = 0;
const BINARY = 2;
const WINDOW_BYTES = 32 * 1024;
/** The sender removes this from the end of each compressed message. */
const FLUSH_MARKER = Buffer.of(0, 0, 0xff, 0xff);

/** @param isSecret whether the path of the connection names a secret */
export function* readWebSocket(input: Input, side: Side, tunnel: MqttTunnel, isSecret: boolean): Parser {
  const body = new Body();
  let isFragmented = false;
  let isCompressed = false;
  let size = 0;
  /** How many bytes of the current message were read. */
  let kept = 0;
  /** The latest output, to which a compressed message may refer. */
  let window = NO_BYTES;

  function inflate(bytes: Buffer): Buffer {
    const isCut = bytes.length < size || isFragmented;
    const result = decompressStart(isCut ? bytes : Buffer.concat([bytes, FLUSH_MARKER]), (part, options) =>
      inflateRawSync(part, window.length > 0 ? { ...options, dictionary: window } : options),
    );
    // After bytes were skipped the window is empty, so a message that refers to them fails to inflate and is shown by
    // its size.
    window =
      result?.isWhole && !isCut ? Buffer.concat([window, result.plain]).subarray(-WINDOW_BYTES) : NO_BYTES;
    return result?.plain ?? NO_BYTES;
  }

  function complete(): void {
    const bytes = isCompressed ? inflate(body.take()) : body.take();
    if (tunnel.read(input, side, bytes)) return;
    const words = wordsOf(bytes);
    // NATS and STOMP also log in over WebSocket.
    const isLogin = /^(?:CONNECT|STOMP) (?:\{|[a-z-]+:)/.test(words);
    if (isLogin) learnPayload(words, 'near');
    input.emit(isLogin ? `CONNECT ${REDACTED}` : veiled(isSecret, words) || sizeWords(size), {
      decode: partMeaning,
    });
  }

  for (;;) {
    const first = yield* input.next();
    const opcode = first & 0x0f;
    const control = CONTROL_FRAMES[opcode];
    if (!control && (opcode > BINARY || isFragmented !== (opcode === CONTINUATION)))
      throw new Error('Unexpected opcode');
    if (!control && !isFragmented) {
      isCompressed = (first & 0x40) !== 0;
      size = kept = 0;
      input.begin(complete);
    } else if (!control) input.resume();
    const second = (yield* input.bytes(2)).readUInt8(1);
    let length = second & 0x7f;
    // Lengths up to 125 are given directly. 126 and 127 mean that the length follows in 2 or 8 bytes.
    if (control && length > 125) throw new Error('A control frame is too long');
    if (length === 126) length = (yield* input.bytes(2)).readUInt16BE();
    else if (length === 127) length = Number((yield* input.bytes(8)).readBigUInt64BE());
    const key = second & 0x80 ? Buffer.from(yield* input.bytes(4)) : undefined;
    const bytes = unmask(yield* control ? input.bytes(length) : input.payload(length), key);
    if (control) {
      const code = control === 'Close' && length >= 2 ? String(bytes.readUInt16BE()) : '';
      input.emit(joinWords([control, code, wordsOf(bytes.subarray(code ? 2 : 0))]), {
        decode: meaningOfChore,
      });
      continue;
    }
    if (input.isInMessage) kept += bytes.length;
    if (input.isInMessage) body.add(bytes);
    else window = NO_BYTES;
    size += length;
    isFragmented = (first & 0x80) === 0;
    if (isFragmented) continue;
    input.finish();
    if (kept < size) tunnel.skip(side, isCompressed ? undefined : size - kept);
  }
}

function unmask(bytes: Buffer, key: Buffer | undefined): Buffer {
  if (!key) return bytes;
  const plain = Buffer.allocUnsafe(bytes.length);
  for (let index = 0; index < bytes.length; index++)
    plain[index] = (bytes[index] ?? 0) ^ (key[index & 3] ?? 0);
  return plain;
}
