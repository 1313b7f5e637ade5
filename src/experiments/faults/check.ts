/** Whether a fault can fire in a system. */

import { type Action, type Fault, untilOf } from '#common/fault';
import { UserError } from '#common/user-error';
import { KINDS } from './actions.ts';
import type { Compile } from './matcher.ts';

/** Whether this machine can do an action. */
export function isPossible(action: Action): boolean {
  return KINDS[action].obstacle?.() === undefined;
}

interface CheckedSystem {
  readonly services: readonly { name: string; command: string | undefined; tap: unknown }[];
  readonly instrument: boolean | undefined;
}

/** @throws UserError if a fault could never fire among these services */
export function checkFault(fault: Fault, { services, instrument }: CheckedSystem, compile: Compile): void {
  const { action, on, target } = fault;
  const kind = KINDS[action];
  const refuse = (problem: string): UserError => new UserError(`the ${action} on "${on}": ${problem}`);
  const obstacle = kind.obstacle?.();
  if (obstacle !== undefined) throw refuse(`${obstacle}.`);
  compile(on);
  compile(untilOf(fault)?.on ?? on, 'until');
  const needsTap = kind.needsTap || fault.reply || fault.to !== undefined;
  // Preloads see messages too, but cannot keep all of them from a service.
  const isSeen = instrument === true && !(kind.hits === 'service' && kind.needsTap);
  if (needsTap && !isSeen && services.every(({ tap }) => tap === undefined))
    throw refuse(
      'it needs messages, but no service has a "tap". Add one, pass --tap NAME=PORT, or for Node.js and Python pass --instrument.',
    );
  if (kind.hits === 'message' || (kind.hits === 'process' && instrument)) return;
  const names = services
    .filter(({ command }) => command !== undefined || kind.needsTap)
    .map(({ name }) => name);
  if (names.length === 0 || (target !== undefined && !names.includes(target)))
    throw refuse(
      `"target" must be a service that is started here${names.length > 0 ? `: ${names.join(', ')}` : ', and there is none'}.`,
    );
}
