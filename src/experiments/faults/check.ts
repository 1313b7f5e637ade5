/** Reads a fault, and checks that it can fire in a system. */

import type * as z from 'zod';
import { keysOf, parseSettings } from '#catalog/patterns/parse-settings';
import { distinct } from '#common/collections';
import { type Action, describeSelector, untilOf } from '#common/fault';
import { UserError } from '#common/user-error';
import { ACTIONS, type Fault, faultSchema } from './actions.ts';
import type { Compile } from './matcher.ts';
import { type Groups, hasRole, namesIn, ROLES, resolveSides } from './targets.ts';

/** @param text YAML or JSON @param name the option that gave it @throws UserError that names the key that is wrong */
export function parseFault(text: string, name: string, schema: z.ZodType<Fault> = faultSchema): Fault {
  const advice = `A fault is like '{action: hold, ms: 250, on: "PUT /tasks"}', with the keys ${keysOf(faultSchema)}.`;
  return parseSettings(schema, name, text, advice);
}

/** Whether this machine can do an action. */
export function isPossible(action: Action): boolean {
  return ACTIONS[action].obstacle?.() === undefined;
}

interface CheckedSystem {
  readonly services: readonly { name: string; command: string | undefined; tap: unknown }[];
  readonly instrument: boolean | undefined;
}

/** @throws UserError if a fault could never fire among these services */
export function checkFault(
  fault: Fault,
  { services, instrument }: CheckedSystem,
  groups: Groups,
  compile: Compile,
): void {
  const { action, on, target, others } = fault;
  const spec = ACTIONS[action];
  const refuse = (problem: string): UserError =>
    new UserError(`the ${action} ${describeSelector(fault)}: ${problem}`);
  const obstacle = spec.obstacle?.();
  if (obstacle !== undefined) throw refuse(`${obstacle}.`);
  compile(on);
  compile(untilOf(fault)?.on, 'until');
  if (!instrument && (fault.at ?? untilOf(fault)?.at) !== undefined)
    throw refuse('only the preloads know source lines. Pass --instrument, or leave out "at".');
  const needsTap = spec.needsTap || fault.reply || fault.to !== undefined;
  // Preloads see messages too, but cannot keep all of them from a service.
  const isSeen = instrument === true && (spec.hits === 'message' || !spec.needsTap);
  if (needsTap && !isSeen && groups.size === 0 && services.every(({ tap }) => tap === undefined))
    throw refuse(
      'it needs messages, but no service has a "tap". Add one, pass --tap NAME=PORT, or for Node.js, Python and go test pass --instrument.',
    );
  // In a cluster, a name that matches nothing would otherwise show only after the cluster's slow start.
  for (const [key, name] of Object.entries({ from: fault.from, to: fault.to }))
    if (name !== undefined && !services.some((service) => service.name === name)) {
      const group = name.replace(/\d{1,3}$|\.(?:leader|follower)$/, '');
      if (groups.has(group)) throw refuse(`"${key}" must be one replica: ${groups.get(group)?.join(', ')}.`);
    }
  if (spec.hits === 'message' || (spec.hits === 'process' && instrument && !hasRole(fault))) return;
  const started = services
    .filter(({ command }) => command !== undefined || spec.needsTap)
    .map(({ name }) => name);
  const ofGroups = [...groups].flatMap(([group, replicas]) => [
    ...(spec.hits === 'links' ? [group] : []),
    ...ROLES.slice(0, replicas.length).map((role) => `${group}.${role}`),
  ]);
  const names = distinct(started, ofGroups);
  for (const [key, given] of Object.entries({ target, others }))
    if (names.length === 0 || namesIn(given).some((name) => !names.includes(name)))
      throw refuse(
        `"${key}" must be a service that is started here${names.length > 0 ? `: ${names.join(', ')}` : ', and there is none'}.`,
      );
  if (spec.hits !== 'links') return;
  // Whichever replica leads, the other side of the partition must have a service.
  const hasTwoSides = Array.from({
    length: Math.max(1, ...groups.values().map(({ length }) => length)),
  }).some((_, i) => {
    const sides = resolveSides(fault, {
      groups,
      spared: undefined,
      leaderOf: (group) => groups.get(group)?.[i] ?? groups.get(group)?.[0] ?? group,
    });
    return (sides.others?.length ?? started.length - sides.target.length) > 0;
  });
  if (!hasTwoSides) throw refuse('no service is left on the other side.');
}
