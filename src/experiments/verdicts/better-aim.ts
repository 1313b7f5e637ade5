/** Suggests a fault that repeats an earlier fault, for later runs in which the earlier fault misses its message. */

import { distinct, soleItem } from '#common/collections';
import { type MessageRecord, settingsOf } from '#formats/files/recording-manifest';
import type { Fault } from '../faults/actions.ts';
import { isAt, matcherOf } from '../faults/matcher.ts';
import { sharedStart } from './heads.ts';
import { changeOf, type EarlierFault, hasSameEnds, nameOf } from './same-fault.ts';
import type { FaultedRun } from './trial.ts';

/**
 * Narrows the earlier fault to the sender and receiver that it hit. Returns undefined if `nth` is above 1, because
 * narrowing would change which match is the nth.
 */
export function narrowed({ fault }: EarlierFault, message: MessageRecord): Fault | undefined {
  if ((fault.nth ?? 1) > 1) return undefined;
  const ends = Object.entries({ from: message.from, to: message.to });
  // An end that is known only by its address is left out, since its port differs in each run.
  const named = ends.filter(([, end]) => end !== undefined && nameOf(end) === end);
  return { ...settingsOf(fault), ...Object.fromEntries(named) };
}

/**
 * Returns the earlier fault with an `on` for the message that a fix has put in place of the old message. Each candidate
 * is checked against the messages of every later run. Returns undefined if no candidate fits them all.
 */
export async function redirected(old: EarlierFault, runs: readonly FaultedRun[]): Promise<Fault | undefined> {
  const hit = old.firings.flatMap(({ message }) => message ?? []);
  const pairs = hit.filter((message, i) => hit.findIndex((other) => hasSameEnds(message, other)) === i);
  const later = runs.map((run) => {
    const changes = pairs.map((ends) => changeOf(old, ends, run));
    const isSuccessor = (message: MessageRecord): boolean =>
      changes.some((change) => typeof change !== 'string' && change(message));
    return { listed: run.messages?.listed ?? [], isSuccessor };
  });
  const successors = later.flatMap(({ listed, isSuccessor }) => listed.find(isSuccessor) ?? []);
  if (successors.length === 0 || successors.length < runs.length) return undefined;
  const aims = [settingsOf(old.fault), ...pairs.flatMap((ends) => narrowed(old, ends) ?? [])];
  const starts = (['head', 'text'] as const).map((key) =>
    sharedStart(successors.map((message) => message[key])),
  );
  const at = old.fault.line && soleItem(distinct(successors.map(({ site }) => site)));
  for (const on of distinct(starts).filter(Boolean))
    for (const aim of aims) {
      const fault = { ...aim, on, at };
      const { from, to, nth = 1 } = fault;
      const matches = await matcherOf(on).catch(() => () => false);
      const isRight = later.every(({ listed, isSuccessor }) => {
        const matched = listed.filter(
          (message) =>
            (from ?? message.from) === message.from &&
            (to ?? message.to) === message.to &&
            isAt(at, message) &&
            matches(message.text, () => message),
        );
        // Equal messages are listed once, so any of the first `nth` listed messages may be the nth that was sent.
        return matched.length > 0 && matched.slice(0, nth).every(isSuccessor);
      });
      if (isRight) return fault;
    }
  return undefined;
}
