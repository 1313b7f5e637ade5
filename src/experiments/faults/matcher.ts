/** The tests of `on` and `until`: a text, in which case counts, or a `/regex/`. */

import { type Fault, type Selector, untilOf } from '#common/fault';
import { isRegex, loadRegexSearch } from '#formats/logs/text-search';
import type { Event } from '../events/event.ts';
import { hitsProcess } from './actions.ts';
import { namesIn } from './targets.ts';

export type Matcher = (text: string) => boolean;
/** @throws UserError if it is a bad regular expression */
export type Compile = (on: string, key?: string) => Matcher;

const containing: Compile = (on) => (text) => text.includes(on);

/** @param faults all that will be compiled, if they are known. The engine is loaded only if one may need it. */
export async function loadCompiler(faults?: readonly Pick<Fault, 'on' | 'until'>[]): Promise<Compile> {
  if (faults?.every((fault) => !isRegex(fault.on) && !isRegex(untilOf(fault)?.on ?? ''))) return containing;
  const compile = await loadRegexSearch();
  return (on, key = 'on') => (isRegex(on) ? compile(on, key).test : containing(on));
}

/** @throws UserError if it is a bad regular expression */
export async function matcherOf(on: string, key?: string): Promise<Matcher> {
  return (await loadCompiler([{ on }]))(on, key);
}

/** Whether an event has the sender and the receiver that a selector asks for. */
export function isBetween(
  { from, to }: Pick<Selector, 'from' | 'to'>,
  event: Pick<Selector, 'from' | 'to'>,
): boolean {
  return (from ?? event.from) === event.from && (to ?? event.to) === event.to;
}

/**
 * Whether an event counts for a fault's `nth` if it has the words. A line counts only for a fault that hits a process, and
 * what the command's own processes do is no match for one that would hit the sender.
 */
export function canMatch(
  fault: Omit<Fault, 'on'>,
  event: Event,
  isTarget: (name: string) => boolean,
): boolean {
  const isOfProcess = hitsProcess(fault.action);
  if (event.isLine && (!isOfProcess || fault.reply)) return false;
  return (!isOfProcess || namesIn(fault.target ?? event.from).every(isTarget)) && isBetween(fault, event);
}
