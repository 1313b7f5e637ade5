import type { Node } from '../../nodes/node-directory.ts';
import type { Case, Observation } from '../case.ts';

/**
 * The same without the guess that a server means one of other software where it names nobody: of those that share machines,
 * each waits for its fellows or for a coordinator, and any of the rest may be silent by chance.
 */
export function withoutOtherServers(input: Case): Case {
  if (!input.nodes.some(({ colocated: housed }) => housed)) return input;
  const observations = input.observations.map((seen) =>
    seen.subjects.some((node) => isGuessedStranger(seen, node))
      ? { ...seen, subjects: seen.subjects.filter((node) => !isGuessedStranger(seen, node)) }
      : seen,
  );
  return { ...input, observations };
}

function isGuessedStranger(
  { observer, text, head = '' }: Observation,
  { colocated: housed, server, hosts }: Node,
): boolean {
  const isMember =
    observer.server !== undefined && observer.server.role !== 'proxy' && observer.server.ports.length > 0;
  if (!isMember || housed === undefined || server === observer.server || server?.role === 'coordinator')
    return false;
  return ![housed.machine.name, ...hosts].some((name) => text.includes(name) || head.includes(name));
}
