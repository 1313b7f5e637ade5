/**
 * Tests events against a selector, which is the part of a fault that chooses its event: the words (`on`), the source
 * line (`at`), the sender (`from`) and the receiver (`to`).
 */

import { posix } from 'node:path';
import { type Selector, untilOf } from '#common/fault';
import { isRegex, loadRegexSearch } from '#formats/logs/text-search';
import type { Event } from '../events/event.ts';
import { KINDS } from '../events/kinds.ts';
import { type Meaning, SCRIPT } from '../events/meaning.ts';
import { BEFORE_KEY, isKeyNamed } from '../events/names.ts';
import { type Fault, hitsProcess, isDelay, isOrdering } from './actions.ts';
import { namesIn } from './targets.ts';

/** @param meaningOf gives what a decoder knows of the message, which is asked only if the text does not match */
export type Matcher = (text: string, meaningOf?: () => Partial<Meaning>) => boolean;
/**
 * Builds the matcher for an `on`. Without `on`, every text matches.
 * @throws UserError if `on` is a bad regular expression
 */
export type Compile = (on: string | undefined, key?: string) => Matcher;

/**
 * Finds a text, in which case counts. `COMMIT ... stock` also finds a message by its first word and one of its keys, and
 * a script has names that are not among its words.
 */
export const containing: Compile = (on = '') => {
  const [verb = '', name] = on.split(BEFORE_KEY, 2);
  return (text, meaningOf) => {
    if (text.includes(on)) return true;
    if (on.startsWith(SCRIPT))
      return [meaningOf?.().head, ...(meaningOf?.().aliases ?? [])].some((one) => one?.startsWith(on));
    const isVerb = name !== undefined && text.split(' ', 1)[0] === verb;
    return isVerb && meaningOf?.().keys?.some((key) => isKeyNamed(key, name)) === true;
  };
};

/** @param faults all faults that will be compiled, if known. The regex engine is loaded only if a fault may need it. */
export async function loadCompiler(faults?: readonly Pick<Fault, 'on' | 'until'>[]): Promise<Compile> {
  if (faults?.every((fault) => !isRegex(fault.on ?? '') && !isRegex(untilOf(fault)?.on ?? '')))
    return containing;
  const compile = await loadRegexSearch();
  return (on = '', key = 'on') => {
    if (!isRegex(on)) return containing(on);
    const { test } = compile(on, key);
    return (text) => test(text);
  };
}

/** @throws UserError if it is a bad regular expression */
export async function matcherOf(on: string | undefined, key?: string): Promise<Matcher> {
  return (await loadCompiler([{ on }]))(on, key);
}

/** Whether two paths name one file. Either may lack folders at its start, as `agent.mjs` does for `src/agent.mjs`. */
export function isSameFile(a: string, b: string): boolean {
  const [one, other] = [`/${posix.normalize(a)}`, `/${posix.normalize(b)}`];
  return one.endsWith(other) || other.endsWith(one);
}

/** Whether `at` names the project's line or a library's line that caused an event. Always true without `at`. */
export function isAt(
  at: string | undefined,
  { site, libraries = [] }: Pick<Event, 'site' | 'libraries'>,
): boolean {
  if (at === undefined) return true;
  const number = at.slice(at.lastIndexOf(':'));
  const isLine = (line: string | undefined): boolean =>
    line?.endsWith(number) === true && isSameFile(line, at);
  return isLine(site) || libraries.some(isLine);
}

/**
 * Returns the test of a selector, apart from its count. A step that moves no data needs its whole name, or only its line.
 * @param moved the line that has taken the place of its `at`
 */
export function testOf(
  selector: Selector,
  compile: Compile = containing,
  moved?: string,
): (event: Event) => boolean {
  const { on, at } = selector;
  const matches = compile(on);
  // Otherwise `set`, which is meant for a command of Redis, would find `setTimeout`.
  const isNamed = ({ meaning }: Event): boolean => on?.includes(meaning.head) ?? at !== undefined;
  return (event) =>
    isBetween(selector, event) &&
    (event.kind.timing === undefined || isNamed(event)) &&
    (isAt(at, event) || (moved !== undefined && isAt(moved, event))) &&
    matches(event.text, () => event.meaning);
}

/** Whether an event has the sender and the receiver that a selector asks for. */
export function isBetween(
  { from, to }: Pick<Selector, 'from' | 'to'>,
  event: Pick<Selector, 'from' | 'to'>,
): boolean {
  return (from ?? event.from) === event.from && (to ?? event.to) === event.to;
}

/**
 * Whether an event with the right words counts toward a fault's `nth`. An event that cannot be held counts only for a
 * fault that hits a process. For such a fault, the target (by default the sender) must be one that `isTarget` accepts.
 */
export function canMatch(
  fault: Omit<Fault, 'on'>,
  event: Event,
  isTarget: (name: string) => boolean,
): boolean {
  const isOfProcess = hitsProcess(fault.action);
  if (event.kind.timing !== undefined && (!isOrdering(fault.action) || fault.reply)) return false;
  // A call has no connection that could be dropped after it, or kept down.
  const needsConnection = fault.after || (fault.ms !== undefined && !isDelay(fault.action));
  if (needsConnection && event.kind !== KINDS.message) return false;
  if (!event.kind.canBeHeld && (!isOfProcess || fault.reply)) return false;
  return (!isOfProcess || namesIn(fault.target ?? event.from).every(isTarget)) && isBetween(fault, event);
}
