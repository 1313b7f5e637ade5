/**
 * Writes `wire.log`, which has a masked line for each message or operation that an experiment observed. A message's
 * fate says whether an injected fault held it or cut its connection.
 */

import { quoteLine } from '#common/safety/quote-line';
import { nowMs, stamp } from '../clock.ts';
import { type Event, routeOf } from '../events/event.ts';
import type { Fate } from '../events/journal.ts';
import { runSecrets } from '../events/run-secrets.ts';

export const WIRE_LOG = 'wire';
const MAX_WORDS_CHARS = 1_000;
/**
 * How much of a text is searched for secrets. The context that reveals a secret is close to it, so text far beyond
 * the shown part can be skipped.
 */
const MASKED_CHARS = 4 * MAX_WORDS_CHARS;
const MAX_OPERATION_CHARS = 200;
/**
 * Lines are written after their messages have been delivered: `ms` later, or once that many `messages` are waiting.
 */
const BATCH = { ms: 10, messages: 256 };

type Departure = readonly [event: Event, leftMs: number, fate: Fate | undefined];

export class WireLog {
  messages = 0;
  readonly #append: (lines: string) => void;
  readonly #counter: WireLog;
  #batch: Departure[] = [];
  #timer: NodeJS.Timeout | undefined;

  /** @param trunk for one of several parallel runs, the experiment's log, which counts the messages of all */
  constructor(append: (lines: string) => void, trunk?: WireLog) {
    this.#counter = trunk ?? this;
    this.#append = append;
  }

  add(event: Event, fate?: Fate, leftMs: number = nowMs()): void {
    this.#counter.messages++;
    if (this.#batch.push([event, leftMs, fate]) >= BATCH.messages) this.flush();
    else this.#timer ??= setTimeout(() => this.flush(), BATCH.ms);
  }

  flush(): void {
    const lines = this.#batch.map(lineOf).join('');
    clearTimeout(this.#timer);
    [this.#batch, this.#timer] = [[], undefined];
    if (lines !== '') this.#append(lines);
  }
}

function quote(text: string, maxChars: number): string {
  return quoteLine(runSecrets().mask(text.slice(0, MASKED_CHARS)), maxChars);
}

/**
 * Formats a line such as `TIME db -> worker #3: OK (answered in 0.41 ms: SET) (held 250 ms)`. The duration is what
 * the client saw. It follows `after` instead of `in` if the request blocks by design.
 */
function lineOf([event, leftMs, fate]: Departure): string {
  const { words, outcome, request, timeMs, site } = event;
  let line = `${stamp(leftMs, 6)} ${routeOf(event)}: ${quote(words, MAX_WORDS_CHARS)}`;
  if (site !== undefined) line += ` (at ${quoteLine(site, MAX_OPERATION_CHARS)})`;
  if (request !== undefined) {
    const operation = quote(request.operation ?? 'request', MAX_OPERATION_CHARS).replace(/[()]/g, '');
    const preposition = (event.wait ?? request.wait) === 'blocking' ? 'after' : 'in';
    line += ` (${outcome ?? 'answered'} ${preposition} ${Number((leftMs - request.timeMs).toFixed(2))} ms: ${operation})`;
  } else if (outcome !== undefined) line += ` (${outcome}, unpaired)`;
  if (fate === 'held') line += ` (held ${Math.round(leftMs - timeMs)} ms)`;
  else if (fate !== undefined) line += fate === 'cut' ? ' (cut)' : ' (then cut)';
  return `${line}\n`;
}
