import { groupBy, memoize } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { isProblem } from '../../logs/event.ts';
import { crossStreamFacts } from '../facts/cross-stream/compare-streams.ts';
import { dropPerClientIds, isSharedCounter } from '../facts/cross-stream/counters.ts';
import type { Fact } from '../facts/fact.ts';
import type { FactCollector } from '../facts/fact-collector.ts';
import { baseName, instancesCalled } from '../topology/names.ts';
import type { Node } from '../topology/node.ts';
import type { NodeFact } from './evidence.ts';
import type { RequestLine } from './requests/request-line.ts';

/** Facts that rest on the absence of a record. A reduced log shows them only in the windows that it has in full. */
export const ABSENCE_FACTS: ReadonlySet<Fact['kind']> = new Set(['sequence-hole', 'missing-answer', 'queue']);

/** The structural facts between two times, of each node and across nodes. */
export function nodeFacts(
  collectors: ReadonlyMap<Node, FactCollector>,
  startMs: number,
  endMs: number,
): NodeFact[] {
  const all = [...collectors.values()];
  dropPerClientIds(all);
  const byName = new Map([...collectors.keys()].map((node) => [node.name, node]));
  const single = [...collectors].flatMap(([node, collector]) =>
    collector
      .facts({ startMs, endMs })
      .filter(({ kind }) => collector.thinned.length === 0 || !ABSENCE_FACTS.has(kind))
      .filter((fact) => fact.kind !== 'sequence-hole' || !isSharedCounter(all, collector, fact))
      .map((fact) => ({ ...fact, node })),
  );
  const crossed = compareStreams(all).flatMap((fact) => {
    const node = byName.get(fact.stream);
    return node ? [{ ...fact, node }] : [];
  });
  return [...single, ...crossed];
}

function compareStreams(all: readonly FactCollector[]): Fact[] {
  const facts = crossStreamFacts(all, baseName);
  const whole = all.filter(({ thinned }) => thinned.length === 0);
  if (whole.length === all.length) return facts;
  return [
    ...facts.filter(({ kind }) => !ABSENCE_FACTS.has(kind)),
    ...crossStreamFacts(whole, baseName).filter(({ kind }) => ABSENCE_FACTS.has(kind)),
  ];
}

/** The callees of each node according to request logs: all instances of the services that it names as a client or proxy. */
export function callGraph(written: ReadonlyMap<Node, readonly RequestLine[]>): Map<Node, Node[]> {
  const nodes = [...written.keys()];
  const services = [...groupBy(nodes, ({ name }) => baseName(name)).values()];
  const instancesOf = memoize((name: string | undefined) => instancesCalled(name, nodes));
  return new Map(
    services.flatMap((service) => {
      const names = new Set(service.flatMap((node) => written.get(node) ?? []).map(({ callee }) => callee));
      const callees = new Set([...names].flatMap(instancesOf));
      for (const node of service) callees.delete(node);
      const shared = [...callees];
      return shared.length === 0 ? [] : service.map((node): [Node, Node[]] => [node, shared]);
    }),
  );
}

const MIN_RECORDS = 10;
/** A client's only template may be `ok=10 failed=0`. */
const MIN_TEMPLATES = 3;
/** Banners and runtime output have no level and pass any level filter. */
const MAX_LEVELLESS_SHARE = 0.25;
/**
 * Typical arguments of `grep -i`. They are not matched against the header, where `failover` may be the program's name.
 */
const GREP_TERMS = /error|warn|fail|fatal|exception|panic|crit/i;

/** Whether the logs were filtered to warnings and errors, by level or with grep. */
export function hasOnlyErrors(nodes: readonly FactCollector[]): boolean {
  const count = (of: (node: FactCollector) => number): number => sumBy(nodes, of);
  const records = count(({ activity }) => activity.total);
  if (records < MIN_RECORDS) return false;
  const problems = count(({ activity }) => activity.warnings + activity.errors);
  const levelless = count(({ activity }) => activity.withoutLevel);
  const isByLevel = problems + levelless === records && levelless <= records * MAX_LEVELLESS_SHARE;
  return (
    isByLevel || (nodes.some(({ templates }) => templates.size >= MIN_TEMPLATES) && nodes.every(looksGrepped))
  );
}

function looksGrepped({ templates }: FactCollector): boolean {
  return [...templates.values()].every(
    ({ level, kept }) =>
      isProblem(level) ||
      kept.every(({ event }) => GREP_TERMS.test(event.message + JSON.stringify(event.fields ?? ''))),
  );
}
