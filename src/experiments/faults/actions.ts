/** The table of actions, and the schemas of the faults that they accept. */

import * as z from 'zod';
import { ACTION_NAMES, type Action, type Trigger, triggerSchema, untilOf } from '#common/fault';
import type { ActionSpec } from './action.ts';
import { cut } from './cut.ts';
import { hold } from './hold.ts';
import { isolate } from './isolate.ts';
import { kill } from './kill.ts';
import { partition } from './partition.ts';
import { pause } from './pause.ts';

const TABLE = { hold, cut, pause, isolate, kill, partition };
export const ACTIONS: Readonly<Record<Action, ActionSpec>> = TABLE;

type Shape = (typeof TABLE)[Action]['settings'];
type Setting = Shape extends infer One ? (One extends unknown ? keyof One : never) : never;
/** A fault as its user writes it, in a system file or after `--fault`. */
export type Fault = Trigger & {
  [Key in Setting]?: z.output<Extract<Shape, Record<Key, unknown>>[Key]> | undefined;
};

/** The settings of all actions. If two actions share a setting, the later action has the wider schema, which wins. */
const SETTINGS: z.ZodRawShape = Object.assign({}, ...ACTION_NAMES.map((action) => ACTIONS[action].settings));
export const faultSchema = triggerSchema.extend(
  z.object(SETTINGS).partial().shape,
) as z.ZodType as z.ZodType<Fault> & {
  shape: object;
};

/** By default, a fault waits 2 s for its `until` event, which is below the time-out of common test runners. */
export const UNTIL_MS = 2_000;

export function hitsProcess(action: Action): boolean {
  return ACTIONS[action].hits !== 'message';
}

export function isPartition(action: Action): boolean {
  return ACTIONS[action].hits === 'links';
}

/** Whether a fault of this action can wait for another event, as a hold can. */
export function isOrdering(action: Action): boolean {
  return 'until' in ACTIONS[action].settings;
}

/** Whether an action only makes something late. A cut is not a delay, even if it has a duration. */
export function isDelay(action: Action): boolean {
  return 'ms' in ACTIONS[action].settings && !ACTIONS[action].isHarmful;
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
  const until = untilOf(fault);
  if (fault.on === undefined && fault.at === undefined)
    refuse(context, 'on', 'is missing: give the words of a message, or its source line as "at"');
  if (until && until.on === undefined && until.at === undefined)
    refuse(context, 'until', 'needs "on" or "at"');
  for (const key of Object.keys(SETTINGS) as Setting[]) {
    const owners = ACTION_NAMES.filter((action) => key in ACTIONS[action].settings).join(', ');
    const absent = z.undefined(`is not for ${fault.action}, only for ${owners}`);
    const { error } = z.safeParse(ACTIONS[fault.action].settings[key] ?? absent, fault[key]);
    for (const { message } of error?.issues ?? []) refuse(context, key, message);
  }
});

/** A fault that ends by itself. */
export const timedFaultSchema = releasableFaultSchema.superRefine((fault, context) => {
  const { action } = fault;
  const otherwise = isOrdering(action) ? ', or "until"' : '';
  if (isDelay(action) && durationOf(fault) === undefined)
    refuse(context, 'ms', `is missing: ${action} needs a duration${otherwise}`);
});
