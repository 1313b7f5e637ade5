/** A fault as its user writes it, in a system file or after `--fault`. */

import * as z from 'zod';
import { UserError } from '../../common/user-error.ts';
import { isRegex, textSearch } from '../../logs/text-search.ts';

export const ACTIONS = ['hold', 'cut', 'pause', 'isolate', 'kill'] as const;
export type Action = (typeof ACTIONS)[number];
const MAX_MS = 3_600_000;

/** Whether an action is aimed at a process, and not at a message. */
export function hitsProcess(action: Action): action is 'pause' | 'isolate' | 'kill' {
  return action !== 'hold' && action !== 'cut';
}

function isDelay(action: Action): boolean {
  return action !== 'cut' && action !== 'kill';
}

/** YAML reads `404` as a number. */
const text = z.preprocess((value) => (typeof value === 'number' ? String(value) : value), z.string().min(1));

export const faultSchema = z
  .strictObject({
    action: z.enum(ACTIONS),
    on: text,
    nth: z.int().min(1).optional(),
    from: text.optional(),
    to: text.optional(),
    reply: z.boolean().optional(),
    ms: z.number().min(1).max(MAX_MS).optional(),
    target: text.optional(),
  })
  .superRefine(({ action, ms, target }, context) => {
    const refuse = (key: string, message: string): void =>
      context.addIssue({ code: 'custom', path: [key], message });
    if (isDelay(action) && ms === undefined) refuse('ms', `is missing: ${action} needs a duration`);
    if (!isDelay(action) && ms !== undefined) refuse('ms', `${action} has no duration`);
    if (!hitsProcess(action) && target !== undefined)
      refuse('target', `${action} acts on a message; choose it with "from" and "to"`);
  });

export type Fault = z.infer<typeof faultSchema>;

/** The test of a fault's `on`. Case counts. @throws UserError if it is a bad regular expression */
export async function matcherOf({ on }: Fault): Promise<(text: string) => boolean> {
  return isRegex(on) ? (await textSearch(on, 'on')).test : (text) => text.includes(on);
}

/** @throws UserError if a fault could never fire among these services */
export async function checkFault(
  fault: Fault,
  services: readonly { name: string; command: string | undefined; tap: unknown }[],
): Promise<void> {
  const { action, on, target } = fault;
  const refuse = (problem: string): UserError => new UserError(`the ${action} on "${on}": ${problem}`);
  await matcherOf(fault);
  const needsTap = !hitsProcess(action) || action === 'isolate' || fault.reply || fault.to !== undefined;
  if (needsTap && services.every(({ tap }) => tap === undefined))
    throw refuse('it needs messages, but no service has a "tap". Add one, or pass --tap NAME=PORT.');
  if (action === 'pause' && process.platform === 'win32')
    throw refuse(
      '"action" cannot be pause on Windows, which has no signal that stops a process. Try isolate.',
    );
  if (!hitsProcess(action)) return;
  const names = services
    .filter(({ command }) => command !== undefined || action === 'isolate')
    .map(({ name }) => name);
  if (names.length === 0 || (target !== undefined && !names.includes(target)))
    throw refuse(
      `"target" must be a service that is started here${names.length > 0 ? `: ${names.join(', ')}` : ', and there is none'}.`,
    );
}
