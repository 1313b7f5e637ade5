import type { FactCollector } from '../facts/fact-collector.ts';
import { isProblem } from '../logs/is-problem.ts';

const FEW_RECORDS = 10;
/** A client may write nothing but `ok=10 failed=0`. */
const FEW_KINDS = 3;
/** A banner, or what a runtime prints, has no level and stays in a log at any. */
const LEVELLESS_SHARE = 0.25;
/** What people give to `grep -i`. It is not sought before the message: `failover` may be the name of the program. */
const SOUGHT = /error|warn|fail|fatal|exception|panic|crit/i;

/** Whether somebody has kept only the trouble of what these nodes wrote: by the level of records, or by their words. */
export function isOnlyTrouble(nodes: readonly FactCollector[]): boolean {
  const count = (of: (node: FactCollector) => number): number =>
    nodes.reduce((sum, node) => sum + of(node), 0);
  const records = count(({ activity }) => activity.total);
  if (records < FEW_RECORDS) return false;
  const trouble = count(({ activity }) => activity.warnings + activity.errors);
  const levelless = count(({ activity }) => activity.levelless);
  const isByLevel = trouble + levelless === records && levelless <= records * LEVELLESS_SHARE;
  return isByLevel || (nodes.some(({ kinds }) => kinds.size >= FEW_KINDS) && nodes.every(wasSought));
}

function wasSought({ kinds }: FactCollector): boolean {
  return [...kinds.values()].every(
    ({ level, kept }) =>
      isProblem(level) ||
      kept.every(({ event }) => SOUGHT.test(event.message + JSON.stringify(event.fields ?? ''))),
  );
}
