/** The table of actions, and the schemas of the faults that they accept. */

import type * as z from 'zod';
import { type Action, type Fault, faultSchema, untilOf } from '#common/fault';
import { type ActionKind, OPTIONAL_KEYS } from './action.ts';
import { cut } from './cut.ts';
import { hold } from './hold.ts';
import { isolate } from './isolate.ts';
import { kill } from './kill.ts';
import { partition } from './partition.ts';
import { pause } from './pause.ts';

export const KINDS: Readonly<Record<Action, ActionKind>> = { hold, cut, pause, isolate, kill, partition };

/** How long a fault waits for its `until` by default. It is below the time-out of common test runners. */
export const UNTIL_MS = 2_000;

export function hitsProcess(action: Action): boolean {
  return KINDS[action].hits !== 'message';
}

export function isDelay(action: Action): boolean {
  return KINDS[action].keys.includes('ms');
}

/** How long a fault lasts at most. Undefined if it takes no time, or lasts until it is released. */
export function durationOf({ ms, until }: Pick<Fault, 'ms' | 'until'>): number | undefined {
  return ms ?? (until === undefined ? undefined : UNTIL_MS);
}

function refuse(context: z.RefinementCtx, key: string, message: string): void {
  context.addIssue({ code: 'custom', path: [key], message });
}

/** A fault that a test injects. It needs no duration, since the test can release it. */
export const releasableFaultSchema = faultSchema.superRefine((fault, context) => {
  const { action } = fault;
  const problems: Record<string, string> = {
    ms: `${action} has no duration`,
    until: `${action} cannot wait for a message`,
    target: `${action} acts on a message; choose it with "from" and "to"`,
  };
  const { keys, hits } = KINDS[action];
  const until = untilOf(fault);
  if (fault.on === undefined && fault.at === undefined)
    refuse(context, 'on', 'is missing: give the words of a message, or its source line as "at"');
  if (until && until.on === undefined && until.at === undefined)
    refuse(context, 'until', 'needs "on" or "at"');
  for (const key of OPTIONAL_KEYS)
    if (fault[key] !== undefined && !keys.includes(key))
      refuse(context, key, problems[key] ?? 'is only for a partition');
  if (hits === 'links' && fault.target === undefined)
    refuse(
      context,
      'target',
      'is missing: a partition needs the service that is cut off, such as db2 or db.leader',
    );
  if (hits !== 'links' && keys.includes('target') && Array.isArray(fault.target))
    refuse(context, 'target', `must be one name for ${action}`);
});

/** A fault that ends by itself. */
export const timedFaultSchema = releasableFaultSchema.superRefine((fault, context) => {
  const { action } = fault;
  const otherwise = KINDS[action].keys.includes('until') ? ', or "until"' : '';
  if (isDelay(action) && durationOf(fault) === undefined)
    refuse(context, 'ms', `is missing: ${action} needs a duration${otherwise}`);
});
