/**
 * Writes the plan, which tells the gate at which steps a goroutine must wait. The gate is dsdebug's code inside Go's
 * standard library, and a step is an operation such as `Mutex.Lock`. A fault's selector names a step (`on`), a source
 * line (`at`) and an occurrence (`nth`). `init` in `gate/runtime.go` reads the plan.
 */

import { constants } from 'node:fs';
import { join, posix } from 'node:path';
import { type Selector, untilOf } from '#common/fault';
import { durationOf, isOrdering } from '../../faults/actions.ts';
import type { PlannedFault } from '../../faults/firing.ts';
import { STEPS } from './hooks.ts';
import { FILES } from './protocol.ts';

/** The limit on a hold that has no duration: one hour. */
const LONGEST_MS = 3_600_000;

/** The step that a selector names. Empty for any step of its line, and undefined if it names none. */
function stepOf({ on, at }: Selector): string | undefined {
  if (on === undefined) return at === undefined ? undefined : '';
  return STEPS.has(on) ? on : STEPS.keys().find((name) => on.startsWith(`${name} `));
}

/**
 * Whether the gate can count a selector's matches. It does not know the words after a step's name, such as a path, so
 * for those it waits at each match and dsdebug counts.
 */
export function isCountedByGate({ on }: Selector): boolean {
  return on === undefined || STEPS.has(on);
}

/**
 * @param folder the folder for the gate's log and dsdebug's answers
 * @param reportsAll false if only the steps on files and sockets are of interest
 */
export function planOf(folder: string, faults: readonly PlannedFault[], reportsAll: boolean): string {
  const entries = faults.flatMap((fault, index) => {
    if (!isOrdering(fault.action) || fault.reply) return [];
    const entry = (selector: Selector, at: string | undefined, ...effect: unknown[]): unknown[] => {
      const [name, line] = [stepOf(selector), at ?? selector.at];
      const texts = [name, line ? posix.normalize(line) : '', selector.from ?? ''];
      return name === undefined || texts.join().includes('\n') ? [] : [index, ...texts, ...effect];
    };
    const [until, nth] = [untilOf(fault), isCountedByGate(fault) ? (fault.nth ?? 1) : 0];
    const ms = Math.ceil(durationOf(fault) ?? LONGEST_MS);
    const hold = entry(fault, fault.moved?.at, nth, ms, fault.quiet_ms ?? 0);
    if (hold.length === 0 || until === undefined) return hold;
    // The gate ends the hold itself where it can, since dsdebug hears of a step some milliseconds later.
    const awaitedNth = isCountedByGate(until) && !fault.whole ? (until.nth ?? 1) : 0;
    return [...hold, ...entry(until, fault.moved?.until, awaitedNth, 0, 0)];
  });
  const head = [join(folder, FILES.log), constants.O_WRONLY | constants.O_APPEND, join(folder, FILES.run)];
  return `${[...head, reportsAll ? 'all' : '', ...entries].join('\n')}\n`;
}
