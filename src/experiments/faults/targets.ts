/**
 * Resolves the names by which a fault chooses services: a replica (`etcd2`), a whole group (`etcd`), or a role
 * (`etcd.leader`, `etcd.follower`).
 */

import type { Fault } from './actions.ts';

/** The replicas of each service that has ports. */
export type Groups = ReadonlyMap<string, readonly string[]>;

export const ROLES = ['leader', 'follower'] as const;

interface Role {
  readonly group: string;
  readonly role: (typeof ROLES)[number];
}

export function namesIn(names: Fault['target']): string[] {
  return [names ?? []].flat();
}

/** Parses a role such as `etcd.leader`. Returns undefined for any other name. */
function roleNamed(name: string, groups: Groups): Role | undefined {
  const role = ROLES.find((one) => name.endsWith(`.${one}`));
  const group = name.slice(0, name.lastIndexOf('.'));
  return role && groups.has(group) ? { group, role } : undefined;
}

/** Whether a fault names a role, and so may hit different replicas in each run. */
export function hasRole({ target, others }: Pick<Fault, 'target' | 'others'>): boolean {
  return [...namesIn(target), ...namesIn(others)].some((name) =>
    ROLES.some((role) => name.endsWith(`.${role}`)),
  );
}

/** What a name can stand for. */
interface Choices {
  readonly groups: Groups;
  leaderOf(group: string): string;
  /** A replica that is chosen as the follower only if no other follower is left. */
  readonly spared: string | undefined;
}

/**
 * The services of both sides. Each `follower` is another replica, and none is on both sides.
 * @returns `others` only if the fault has them
 */
export function resolveSides(
  fault: Pick<Fault, 'target' | 'others'>,
  { groups, leaderOf, spared }: Choices,
): { target: string[]; others: string[] | undefined } {
  const taken = new Set([...namesIn(fault.target), ...namesIn(fault.others)]);
  const resolve = (name: string): readonly string[] => {
    const role = roleNamed(name, groups);
    if (role === undefined) return groups.get(name) ?? [name];
    const leader = leaderOf(role.group);
    const followers = groups.get(role.group)?.filter((one) => one !== leader && !taken.has(one)) ?? [];
    const replica =
      role.role === 'leader' ? leader : (followers.find((one) => one !== spared) ?? followers[0]);
    if (replica === undefined) return [];
    taken.add(replica);
    return [replica];
  };
  const target = [...new Set(namesIn(fault.target).flatMap(resolve))];
  const others = [...new Set(namesIn(fault.others).flatMap(resolve))].filter(
    (name) => !target.includes(name),
  );
  return { target, others: fault.others === undefined ? undefined : others };
}
