import { groupBy, memoize } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { isProblem } from '../../../logs/event.ts';
import type { SystemMap } from '../../../system/map.ts';
import { baseName, instancesCalled } from '../../../system/names.ts';
import type { Node } from '../../../system/node.ts';
import type { OfNode } from '../../read/fact.ts';
import { findClockSteps } from '../../summary/file-clock.ts';
import type { StreamStats } from '../pass/stream-stats.ts';
import type { RequestLine } from '../requests/request-line.ts';
import { evenly } from '../table/choose-rows.ts';
import type { RecordFact } from './evidence.ts';

/** The clock steps and repeated errors of each node. */
export function nodeFacts(logs: ReadonlyMap<Node, StreamStats>): OfNode<RecordFact>[] {
  return [...logs].flatMap(([node, { stream, clocks, errors }]) =>
    [...findClockSteps(stream, clocks).facts, ...errors.facts(stream)].map((fact) => ({ ...fact, node })),
  );
}

/** The callees of each node, by its request logs and the map: all instances of the services that it calls. */
export function callGraph(
  written: ReadonlyMap<Node, readonly RequestLine[]>,
  map: SystemMap,
): Map<Node, Node[]> {
  const nodes = [...written.keys()];
  const services = [...groupBy(nodes, ({ name }) => baseName(name)).values()];
  const instancesOf = memoize((name: string | undefined) => instancesCalled(name, nodes));
  return new Map(
    services.flatMap((service) => {
      const names = new Set(
        service.flatMap((node) => [
          ...map.calleesOf(node.name),
          ...(written.get(node) ?? []).map(({ callee }) => callee),
        ]),
      );
      const callees = new Set([...names].flatMap(instancesOf));
      for (const node of service) callees.delete(node);
      const shared = [...callees];
      return shared.length === 0 ? [] : service.map((node): [Node, Node[]] => [node, shared]);
    }),
  );
}

const MIN_RECORDS = 10;
/** Logs count as grepped only if a node has this many templates. A client's only one may be `ok=10 failed=0`. */
const MIN_TEMPLATES = 3;
/** The largest share of records without a level in filtered logs. Banners and runtime output pass any level filter. */
const MAX_LEVELLESS_SHARE = 0.25;
/**
 * Typical arguments of `grep -i`. They are not matched against the header, where `failover` may be the program's name.
 */
const GREP_TERMS = /error|warn|fail|fatal|exception|panic|crit/i;

/** Whether the logs were filtered to warnings and errors, by level or with grep. */
export function hasOnlyErrors(nodes: readonly StreamStats[]): boolean {
  const count = (of: (node: StreamStats) => number): number => sumBy(nodes, of);
  const records = count(({ activity }) => activity.total);
  if (records < MIN_RECORDS) return false;
  const problems = count(({ activity }) => activity.warnings + activity.errors);
  const levelless = count(({ activity }) => activity.withoutLevel);
  const isByLevel = problems + levelless === records && levelless <= records * MAX_LEVELLESS_SHARE;
  return (
    isByLevel || (nodes.some(({ templates }) => templates.size >= MIN_TEMPLATES) && nodes.every(looksGrepped))
  );
}

const GREP_PROBES = 20;

function looksGrepped({ templates }: StreamStats): boolean {
  return [...templates.values()].every(
    ({ level, table, rows }) =>
      isProblem(level) ||
      evenly(rows, GREP_PROBES).every((row) => {
        const { message, fields = '' } = table.record(row).event;
        return GREP_TERMS.test(message + JSON.stringify(fields));
      }),
  );
}
