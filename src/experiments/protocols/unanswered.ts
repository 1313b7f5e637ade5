/**
 * The queue with which a parser pairs replies with requests, in protocols that answer in order. Its memory is
 * bounded: the weight of an entry is an estimate of its bytes.
 */

import type { Message } from './dissector.ts';

/** About this many bytes of requests are remembered on a connection. */
const MAX_WEIGHT = 2 * 1024 * 1024;
const WEIGHT_OF_ENTRY = 128;

/** The requests that await replies, in their order. If there are too many, the oldest are only counted. */
export class Unanswered<Entry extends { readonly message: Message; readonly bytes?: number }> {
  /** A queue of two stacks, since `shift` is slow on a long array. */
  private newer: Entry[] = [];
  private older: Entry[] = [];
  private weight = 0;
  private forgotten = 0;

  get isEmpty(): boolean {
    return this.forgotten === 0 && this.weight === 0;
  }

  add(entry: Entry): void {
    this.newer.push(entry);
    this.weight += weightOf(entry);
    for (; this.weight > MAX_WEIGHT; this.forgotten++) this.remove();
  }

  /** The request that the next reply answers, if it is remembered. */
  peek(): Entry | undefined {
    return this.forgotten > 0 ? undefined : (this.older.at(-1) ?? this.newer[0]);
  }

  take(): Entry | undefined {
    if (this.forgotten === 0) return this.remove();
    this.forgotten--;
    return undefined;
  }

  private remove(): Entry | undefined {
    if (this.older.length === 0) [this.older, this.newer] = [this.newer.reverse(), this.older];
    const entry = this.older.pop();
    if (entry) this.weight -= weightOf(entry);
    return entry;
  }
}

/** `bytes` is what an entry holds beside its words. */
function weightOf({ message, bytes = 0 }: { readonly message: Message; readonly bytes?: number }): number {
  return WEIGHT_OF_ENTRY + message.words.length + bytes;
}
