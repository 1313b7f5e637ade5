/**
 * Recognizes and parses MQTT inside WebSocket, where an MQTT packet may span several WebSocket messages and a message
 * may hold several packets.
 */

import type { Message, Side } from '../dissector.ts';
import { Input, NO_BYTES } from '../input.ts';
import { sizeWords } from '../words.ts';
import { isMqttConnect, mayBeMqttConnect, mqtt } from './mqtt.ts';

const FILLER = Buffer.alloc(16 * 1024);

export class MqttTunnel {
  readonly #missing = { client: 0, server: 0 };
  readonly #emitted = new WeakMap<Message, Message>();
  #inputs: Record<Side, Input> | undefined;
  /** The client's bytes so far, while they may still be the start of a CONNECT. */
  #early = NO_BYTES;
  #hasFailed = false;

  /**
   * Emits the packets that a WebSocket message completes.
   * @returns false if the connection is not known to be MQTT
   */
  read(outer: Input, side: Side, bytes: Buffer): boolean {
    if (this.#inputs) {
      this.#forward(outer, side, this.#inputs[side], bytes);
      return true;
    }
    if (side === 'server') return false;
    const early = this.#early.length > 0 ? Buffer.concat([this.#early, bytes]) : bytes;
    this.#early = mayBeMqttConnect(early) ? Buffer.from(early) : NO_BYTES;
    // MQTT.js sends each field as its own message, starting with a single byte. A first message of two such bytes may
    // be Protobuf, and is not claimed.
    if (!isMqttConnect(early)) return this.#early.length > 0 && (early !== bytes || bytes.length === 1);
    const { client, server } = mqtt();
    this.#inputs = { client: new Input(client), server: new Input(server) };
    this.#forward(outer, side, this.#inputs.client, early);
    return true;
  }

  /** Notes that the end of a long message was not kept. @param count undefined if its size is not known */
  skip(side: Side, count: number | undefined): void {
    if (!this.#inputs) return;
    this.#missing[side] = count ?? 0;
    this.#hasFailed ||= count === undefined;
  }

  #forward(outer: Input, side: Side, inner: Input, bytes: Buffer): void {
    const messages: Message[] = [];
    try {
      // Zeros stand in for the rest of a long packet. Where another packet began, they fail the parser.
      for (let left = this.#missing[side]; left > 0 && !this.#hasFailed; left -= FILLER.length)
        inner.feed(FILLER.subarray(0, left), messages);
      if (!this.#hasFailed) inner.feed(bytes, messages);
    } catch {
      this.#hasFailed = true;
    }
    this.#missing[side] = 0;
    for (const message of messages) {
      const { words, start: _, request, ...facts } = message;
      this.#emitted.set(
        message,
        outer.emit(words, { ...facts, request: request && this.#emitted.get(request) }),
      );
    }
    if (this.#hasFailed) outer.emit(sizeWords(bytes.length));
  }
}
