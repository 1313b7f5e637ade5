/** Tells what happened while a fault lasted: the delayed message, and those that overtook it. */

import { firstOfEach, tally } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { quoteLine } from '../../common/safety/quote-line.ts';
import type { FaultRecord } from '../../input/files/recording-manifest.ts';
import type { Passage } from '../taps/passage.ts';
import { isRequest, isWrite, keysOf } from './keys.ts';
import type { Trial } from './lab.ts';

const MAX_OVERTAKERS = 6;
const TEXT_CHARS = { request: 100, reply: 60 };
/** The times of a fault are in whole milliseconds. */
const ROUNDING_MS = 1;

export interface Explanation {
  /** Whether a message on another connection passed a delayed one. */
  readonly overtaken: boolean;
  readonly sequence: readonly string[];
}

interface Step {
  readonly timeMs: number;
  readonly text: string;
}

export function explain({ fired, passages }: Trial): Explanation {
  const replies = new Map(passages.map((passage) => [passage.request, passage]));
  const describe = (passage: Passage): string => {
    const reply = replies.get(passage);
    const answer = reply ? ` = ${brief(reply, TEXT_CHARS.reply)}` : '';
    return `${passage.route}: ${brief(passage, TEXT_CHARS.request)}${answer}`;
  };
  const parts = [...fired.values()].map((record) => stepsOf(record, passages, describe));
  const steps = parts.flatMap((part) => part.steps).sort((a, b) => a.timeMs - b.timeMs);
  const startMs = steps[0]?.timeMs ?? 0;
  const overtaken = parts.some((part) => part.overtaken);
  const sequence = steps.map(
    ({ timeMs, text }) => `${`+${Math.round(timeMs - startMs)} ms`.padEnd(9)} ${text}`,
  );
  if (!overtaken && [...fired.keys()].every(({ ms }) => ms !== undefined))
    sequence.push('No message overtook it, so the failure is one of time, not of order.');
  return { overtaken, sequence };
}

function stepsOf(
  record: FaultRecord,
  passages: readonly Passage[],
  describe: (passage: Passage) => string,
): { steps: Step[]; overtaken: boolean } {
  const { action, hit = [], at = '' } = record;
  const [startMs = 0, endMs = 0] = [record.fired_at, record.ended_at].map((time) => Date.parse(time ?? ''));
  const own = passages.find(
    ({ route, leftMs = 0, fate }) =>
      at.startsWith(`${route}: `) &&
      leftMs >= startMs - ROUNDING_MS &&
      (action === 'hold' || action === 'cut' ? fate : true),
  );
  const subject = own?.request ?? own;
  const isDelayed = ({ direction: { connection, from, to } }: Passage): boolean =>
    action === 'hold' ? connection === own?.direction.connection : hit.includes(from) || hit.includes(to);
  const requests = passages.filter(isRequest);
  const during = requests.filter(
    (passage) =>
      passage !== subject &&
      passage.arrivedMs >= startMs &&
      (passage.leftMs ?? 0) <= endMs &&
      !isDelayed(passage),
  );
  const closeness = closenessTo(subject, requests);
  const earlier = requests.findLast(
    (passage) =>
      passage !== subject &&
      passage.arrivedMs < startMs &&
      passage.direction.from === subject?.direction.from &&
      closeness(passage) > 0,
  );
  const shown = firstOfEach(during, describe)
    .sort((a, b) => closeness(b) - closeness(a) || Number(isWrite(b)) - Number(isWrite(a)))
    .slice(0, MAX_OVERTAKERS);
  const what = own?.request
    ? `the reply to ${describe(own.request)}`
    : own
      ? `${own.route}: ${brief(own, TEXT_CHARS.request)}`
      : at;
  const [begun, over] = {
    hold: [`held: ${what}`, 'the held message arrives'],
    cut: [`cut: ${what}`],
    pause: [`paused ${hit} at ${what}`, `${hit} goes on`],
    isolate: [`isolated ${hit} at ${what}`, `${hit} is connected again`],
    kill: [`killed ${hit} at ${what}`, `${hit} is ready again`],
  }[action];
  const steps = [
    ...[earlier ?? [], shown]
      .flat()
      .map((passage) => ({ timeMs: passage.arrivedMs, text: describe(passage) })),
    { timeMs: Math.max(startMs, own?.arrivedMs ?? 0), text: begun ?? '' },
    ...(over ? [{ timeMs: endMs + ROUNDING_MS, text: over }] : []),
  ];
  return { steps, overtaken: record.ms !== undefined && during.length > 0 };
}

/** Returns how much a message has in common with another. A key counts less the more messages have it. */
function closenessTo(subject: Passage | undefined, all: readonly Passage[]): (passage: Passage) => number {
  const wanted = subject ? [...keysOf(subject)] : [];
  const uses = tally(all.flatMap((passage) => [...keysOf(passage)]));
  return (passage) => {
    const keys = keysOf(passage);
    return sumBy(wanted, (key) => (keys.has(key) ? 1 / (uses.get(key) ?? 1) : 0));
  };
}

/** Without HTTP's version and the name of its status. */
function brief({ text }: Passage, maxChars: number): string {
  return quoteLine(text.replace(/^HTTP\/[\d.]{1,3} (\d{3})(?: OK\b)?| HTTP\/[\d.]{1,3}/, '$1'), maxChars);
}
