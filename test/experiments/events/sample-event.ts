import { newEvent } from '#experiments/events/event';
import { KINDS } from '#experiments/events/kinds';
import { meaningOfLine } from '#experiments/events/meaning';

/** A message on a connection of its own, unless it names one. Without a receiver it is a line of output. */
export function sampleEvent(
  number,
  { connection = -number, thread = undefined, ...facts },
  timeMs = undefined,
) {
  const usual =
    facts.to === undefined ? { kind: KINDS.line, decode: meaningOfLine } : { kind: KINDS.message };
  const actor = { process: facts.isFromServer ? facts.to : facts.from, number: connection, thread };
  return newEvent(number, { ...usual, actor, ...facts }, timeMs);
}
