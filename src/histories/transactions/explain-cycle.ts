import { counted } from '../../logs/plural.ts';
import type { Anomaly } from '../check.ts';
import type { Operation } from '../operation.ts';
import { textOf } from '../value.ts';
import { type Dependency, PROCESS, REALTIME, RW, WR, WW } from './dependencies.ts';
import type { Cycle } from './find-cycles.ts';
import type { Transaction } from './transaction.ts';

/** A plain description of each cycle type. */
const MEANING: Readonly<Record<string, string>> = {
  G0: 'transactions overwrote each other in a cycle (dirty write)',
  G1c: "transactions saw each other's writes in a cycle",
  'G-single-item': "a transaction saw only part of other transactions' writes (read skew)",
  'G-nonadjacent-item': 'transactions saw updates in different orders (long fork)',
  'G2-item': "transactions did not see each other's writes (write skew)",
};
const TOLD = 6;

/** Describes a dependency cycle as an anomaly, with the reason for each edge. */
export function explainCycle(cycle: Cycle, transactions: readonly Transaction[]): Anomaly {
  const { type } = cycle;
  const dependencies = type.endsWith('-realtime') ? shorten(cycle, transactions) : cycle.dependencies;
  const operationOf = (id: number): Operation | undefined => transactions[id]?.operation;
  const steps = dependencies.slice(0, TOLD).map((step) => reasonOf(step, operationOf));
  const more = dependencies.length > TOLD ? `; and ${counted(dependencies.length - TOLD, 'more step')}` : '';
  const meaning = MEANING[type.replace(/-(?:process|realtime)$/, '')] ?? type;
  const order = type.endsWith('-realtime')
    ? ', violating real-time order'
    : type.endsWith('-process')
      ? ', violating process order'
      : '';
  const operations = [...new Set(dependencies.map(({ from }) => from))].flatMap(
    (id) => operationOf(id) ?? [],
  );
  return {
    type,
    summary: `${meaning}${order}: ${steps.join('; ')}${more}`,
    operations: operations.sort((a, b) => a.calledAt - b.calledAt),
  };
}

/** Replaces runs of edges by one real-time edge where possible, keeping the edges that define the cycle's type. */
function shorten({ type, dependencies }: Cycle, transactions: readonly Transaction[]): Dependency[] {
  const telling = type.startsWith('G0') ? WW : type.startsWith('G1c') ? WR : RW;
  const first = dependencies.findIndex(({ kind }) => kind === telling);
  const short: Dependency[] = [];
  const steps = [...dependencies.slice(first), ...dependencies.slice(0, first)];
  for (let at = 0; at < steps.length; ) {
    const step = steps[at];
    if (step === undefined) break;
    const next = steps.findIndex(({ kind }, i) => i > at && kind === telling);
    const end = (next < 0 ? steps.length : next) - 1;
    const ended = transactions[step.from]?.operation.endedAt ?? Infinity;
    const leap =
      step.kind === telling
        ? -1
        : steps.findLastIndex(
            ({ to }, i) => i > at && i <= end && (transactions[to]?.operation.calledAt ?? 0) > ended,
          );
    short.push(leap < 0 ? step : { from: step.from, to: steps[leap]?.to ?? step.to, kind: REALTIME });
    at = leap < 0 ? at + 1 : leap + 1;
  }
  return short;
}

function reasonOf(
  { from, to, kind, key = '', value = null }: Dependency,
  operationOf: (id: number) => Operation | undefined,
): string {
  const [before, after] = [from, to].map((id) => `line ${operationOf(id)?.line}`);
  const what = `${key} = ${textOf(value)}`;
  if (kind === WW) return `${after} wrote ${what} after ${before} wrote that key`;
  if (kind === WR) return `${after} read ${what} written by ${before}`;
  if (kind === RW) return `${before} did not see ${what} written by ${after}`;
  if (kind === PROCESS) return `${before} came before ${after} in process ${operationOf(from)?.process}`;
  return kind === REALTIME ? `${before} completed before ${after} began` : '';
}
