/** Whether a fault can fire in a system, and at which messages. */

import { type Action, type Fault, hitsProcess } from '#common/fault';
import { UserError } from '#common/user-error';
import { isRegex, textSearch } from '#formats/logs/text-search';

export const NO_PAUSE = 'pause is not possible on Windows, which has no signal that stops a process';

/** Whether this machine can do an action. */
export function isPossible(action: Action): boolean {
  return action !== 'pause' || process.platform !== 'win32';
}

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
  if (!isPossible(action)) throw refuse(`${NO_PAUSE}. Try isolate.`);
  await matcherOf(fault);
  const needsTap = !hitsProcess(action) || action === 'isolate' || fault.reply || fault.to !== undefined;
  if (needsTap && services.every(({ tap }) => tap === undefined))
    throw refuse('it needs messages, but no service has a "tap". Add one, or pass --tap NAME=PORT.');
  if (!hitsProcess(action)) return;
  const names = services
    .filter(({ command }) => command !== undefined || action === 'isolate')
    .map(({ name }) => name);
  if (names.length === 0 || (target !== undefined && !names.includes(target)))
    throw refuse(
      `"target" must be a service that is started here${names.length > 0 ? `: ${names.join(', ')}` : ', and there is none'}.`,
    );
}
