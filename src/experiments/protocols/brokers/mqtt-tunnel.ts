/** MQTT inside WebSocket, where a packet may span several messages and a message may hold several packets. */

import type { Message, Side } from '../dissector.ts';
import { Input, NO_BYTES } from '../input.ts';
import { sizeWords } from '../words.ts';
import { isMqttConnect, mayBeMqttConnect, mqtt } from './mqtt.ts';

const FILLER = Buffer.alloc(16 * 1024);

export class MqttTunnel {
  readonly #missing = { client: 0, server: 0 };
  readonly #emitted = new WeakMap<Message, Message>();
  #inputs: Record<Side, Input> | undefined;
  /** What the client has sent of a CONNECT, as far as one can tell. */
  #early = NO_BYTES;
  #hasFailed = false;

  /** Emits the packets that a message completes. @returns false if it is not known to be MQTT */
  read(outer: Input, side: Side, bytes: Buffer): boolean {
    if (this.#inputs) {
      this.#forward(outer, side, this.#inputs[side], bytes);
      return true;
    }
    if (side === 'server') return false;
    const early = this.#early.length > 0 ? Buffer.concat([this.#early, bytes]) : bytes;
    this.#early = mayBeMqttConnect(early) ? Buffer.from(early) : NO_BYTES;
    // MQTT.js sends each field by itself, from the first byte on. Two such bytes are also a message of Protobuf.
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
