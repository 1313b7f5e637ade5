/** A message on its way through a tap. */

import { maskSecrets } from '#common/safety/mask-secrets';
import { nowMs } from '../clock.ts';
import type { Message, Side } from './protocols/dissector.ts';

/** One direction of a tapped connection. */
export interface Direction {
  /** The number of the connection, from 1. */
  readonly connection: number;
  /** The end that sends. */
  readonly side: Side;
  readonly from: string;
  readonly to: string;
  /** Delays the next message and all that follows it. @returns a function that lets them go on */
  hold(): () => void;
  /** Closes both ends of the connection. */
  cut(): void;
}

export class Passage {
  readonly direction: Direction;
  readonly message: Message;
  /** The passage of the message that this one answers. */
  readonly request: Passage | undefined;
  readonly arrivedMs: number = nowMs();
  /** When it was delivered or dropped. */
  leftMs: number | undefined;
  /** Set if a fault delayed or dropped it. */
  fate: 'held' | 'cut' | undefined;
  #text: string | undefined;

  constructor(direction: Direction, message: Message, request: Passage | undefined) {
    this.direction = direction;
    this.message = message;
    this.request = request;
  }

  /** All its words, masked. */
  get text(): string {
    this.#text ??= maskSecrets(this.message.words);
    return this.#text;
  }

  /** `worker -> db #3` */
  get route(): string {
    const { from, to, connection } = this.direction;
    return `${from} -> ${to} #${connection}`;
  }
}
