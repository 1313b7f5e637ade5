/** Finds the fault that repeats an earlier one in runs where that one misses. */

import { distinct, soleItem } from '#common/collections';
import { type MessageRecord, settingsOf } from '#formats/files/recording-manifest';
import type { Fault } from '../faults/actions.ts';
import { isAt, matcherOf } from '../faults/matcher.ts';
import { sharedStart } from './heads.ts';
import { changeOf, type EarlierFault, hasSameEnds, nameOf } from './same-fault.ts';
import type { FaultedRun } from './trial.ts';

/** The earlier fault, narrowed to the sender and receiver that it hit. Undefined if that would change its count. */
export function narrowed({ fault }: EarlierFault, message: MessageRecord): Fault | undefined {
  if ((fault.nth ?? 1) > 1) return undefined;
  const ends = Object.entries({ from: message.from, to: message.to });
  // An address will not be the same again.
  const named = ends.filter(([, end]) => end !== undefined && nameOf(end) === end);
  return { ...settingsOf(fault), ...Object.fromEntries(named) };
}

/**
 * The earlier fault with the `on` of the message that has replaced its own. It is tried on the messages of each run, so
 * that it is one that will count. Undefined if there is none.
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
        // Equal messages are listed once, so any of the first few may be the nth.
        return matched.length > 0 && matched.slice(0, nth).every(isSuccessor);
      });
      if (isRight) return fault;
    }
  return undefined;
}
