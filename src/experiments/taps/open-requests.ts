/** The requests of a connection that have no answer yet, and how those end that never get one. */

import { nowMs } from '../clock.ts';
import type { Event, EventFacts } from '../events/event.ts';
import type { Message, Progress, Side } from './protocols/dissector.ts';

const MAX_REQUESTS = 512;
/** A client that hangs up sooner did not wait for an answer. */
const MIN_WAIT_MS = 100;
/** A client that states no deadline, and cancels after this long without any answer, is taken to have given up. */
const PATIENCE_MS = 1_000;
/** A client's clock starts before the tap sees its request, so this part of a deadline counts as all of it. */
const DEADLINE_SHARE = 0.8;

interface Open {
  readonly request: Event;
  readonly deadlineMs: number | undefined;
  readonly isBlocking: boolean;
  readonly progress: Progress;
}

export class OpenRequests {
  readonly #open = new Map<Message, Open>();
  readonly #isAnswering: () => boolean;

  /** @param isAnswering whether the server has ever answered, on any connection */
  constructor(isAnswering: () => boolean) {
    this.#isAnswering = isAnswering;
  }

  /** Takes each message as it leaves the tap. @returns the end of the request that it cancels, if it does */
  note(event: Event, message: Message): EventFacts | undefined {
    const { request, cancels, continues, deadlineMs, wait, progress = { isSending: false } } = message;
    if (event.fate === 'cut' && !request) return undefined;
    const subject = request ?? cancels ?? continues;
    const open = subject && this.#open.get(subject);
    if (!open) {
      if (event.awaitsReply && this.#open.size < MAX_REQUESTS)
        this.#open.set(message, { request: event, deadlineMs, isBlocking: wait === 'blocking', progress });
      return undefined;
    }
    // The time of an exchange is no latency if its answer has several parts, or either side's parts are far apart.
    const { begunMs } = open.progress;
    const sinceMs = event.isFromServer ? begunMs : continues && open.request.timeMs;
    const isFurtherPart = continues !== undefined && event.isFromServer && begunMs !== undefined;
    if (isFurtherPart || event.timeMs - (sinceMs ?? Infinity) >= MIN_WAIT_MS) open.request.wait = 'blocking';
    if (subject === continues) {
      if (event.isFromServer) open.progress.begunMs ??= event.timeMs;
      return undefined;
    }
    this.#open.delete(subject);
    if (request) return undefined;
    const patienceMs = open.deadlineMs === undefined ? PATIENCE_MS : Infinity;
    const hasGivenUp = isGivenUp(open, event.timeMs, open.request.fate === 'held' ? MIN_WAIT_MS : patienceMs);
    return endOf(open, hasGivenUp, `${event.from} canceled the request`);
  }

  /** The ends of the requests that were open when the connection closed. */
  close(closer: Side | 'partition'): EventFacts[] {
    return [...this.#open.values()].flatMap((open) => {
      const { request } = open;
      if (request.wait === 'presumed' && !this.#isAnswering()) return [];
      if (closer === 'partition') return endOf(open, true, 'an injected partition reset the connection');
      // A broker also asks its clients, for acknowledgments.
      const isByAsked = (closer === 'server') !== request.isFromServer;
      const hasFailed = isByAsked || isGivenUp(open, nowMs(), MIN_WAIT_MS);
      if (!hasFailed && !isStream(open)) return [];
      return endOf(open, hasFailed, `${isByAsked ? request.to : request.from} closed the connection`);
    });
  }
}

/** Whether its client may leave at any time. */
function isStream({ isBlocking, progress }: Open): boolean {
  return isBlocking || progress.isSending || progress.begunMs !== undefined;
}

/** Whether a client that leaves at some time has waited in vain. */
function isGivenUp(open: Open, timeMs: number, patienceMs: number): boolean {
  const waitedMs = timeMs - open.request.timeMs;
  const isLate = waitedMs >= (open.deadlineMs ?? Infinity) * DEADLINE_SHARE;
  return isLate || (!isStream(open) && waitedMs >= patienceMs);
}

/** The tap's note in place of a reply, in the name of the end that was asked. */
function endOf(open: Open, hasFailed: boolean, cause: string): EventFacts {
  const { request } = open;
  if (isStream(open)) request.wait = 'blocking';
  return {
    from: request.to ?? '',
    to: request.from,
    connection: request.connection,
    isFromServer: !request.isFromServer,
    words: `${hasFailed ? 'no answer' : 'no longer awaited'}: ${cause}`,
    request,
    outcome: hasFailed ? 'failed' : 'canceled',
  };
}
