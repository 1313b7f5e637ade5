/**
 * Finds the nodes, servers and versions whose requests take far longer, or fail far more often, than those of their
 * peers, and makes rows (`difference.ts`) for them. `span-peers.ts` passes in spans and `line-peers.ts` request lines,
 * so the code is generic in the `Item` that holds a request. The peer or group that stands apart is called *odd*.
 */

import { distinct, memoize, numbersFrom } from '#common/collections';
import { duration, percent } from '#common/format-numbers';
import { listAndCount } from '#common/shorten';
import { limitFor } from '#common/statistics/change-test';
import type { Apart, Peer, Scale } from '#common/statistics/peers';
import { describeApart, findApart, finiteOf, oddName } from '#common/statistics/peers';
import type { Attribute } from '#telemetry/requests/attributes';
import type { Request } from '#telemetry/requests/request';
import type { Difference } from '../difference.ts';
import { isHarmfulDelay, noticeability } from '../problems/problem.ts';
import { quote } from '../table/excess.ts';
import { groupOfName, isGroupLabel } from './names.ts';

/** The node that did some work, with the labels of its process and of the request. */
export interface Worker {
  readonly name: string;
  readonly service: string;
  readonly labels: readonly Pick<Attribute, 'name' | 'value'>[];
}

/** The requests of one operation on nodes that do the same work. */
export interface Comparison<Item> {
  readonly operation: string;
  readonly items: readonly Item[];
  /** Undefined if the node is unknown. */
  workerOf(item: Item): Worker | undefined;
}

export interface RequestReader<Item> {
  /** NaN if the duration is unknown. */
  durationOf(item: Item): number;
  hasFailed(item: Item): boolean;
  placeOf(item: Item): Pick<Request, 'file' | 'line'>;
  /**
   * Whether the odd requests differ for a harmless reason, such as a leader's role. The comparison then gives no row.
   */
  isExplained?(odd: readonly Item[], others: readonly Item[]): boolean;
  /** Whether a problem with an onset explains the odd requests. The row is then only a contributing factor. */
  isOfProblem(odd: readonly Item[]): boolean;
}

interface Member<Item> extends Peer {
  readonly service: string;
  readonly items: readonly Item[];
}

/** Memoized functions of names, since every operation of a node asks about the same names. */
interface Names {
  quote(text: string): string;
  groupOf(name: string): string | undefined;
  isGroupLabel(label: string): boolean;
}

/**
 * The smallest difference between peers that counts: 20 ms in the median, or 5 percentage points of failures. Medians
 * of 2 ms and 15 ms differ only by jitter, and 0% against 4% is within an error budget.
 */
export const MIN_GAP = { time: 20, errors: 0.05 };
/**
 * The harm of a row rises from `least` to `time` with the delay, or to `errors` with the share of failures. A node that
 * fails half of its requests gets 0.375. The values are chosen, not fitted.
 */
const HARM = { time: 0.6, errors: 0.6, least: 0.15 };
const OPERATIONS_SHOWN = 2;

/**
 * One row for each node and measure, from the operation with the most harm. The row's text names the other operations.
 */
export function peerRows<Item>(
  comparisons: readonly Comparison<Item>[],
  reader: RequestReader<Item>,
): Difference[] {
  const names = { quote: memoize(quote), groupOf: memoize(groupOfName), isGroupLabel: memoize(isGroupLabel) };
  const divided = comparisons
    .map((comparison) => ({ operation: comparison.operation, members: membersOf(comparison, names) }))
    .filter(({ members }) => members.length > 1);
  const found = divided.flatMap(({ operation, members }) =>
    (['errors', 'time'] as const).flatMap((measure) => {
      const scale: Scale = {
        statistic: measure === 'time' ? 'median' : 'share',
        minGap: MIN_GAP[measure],
        minEvidence: limitFor(divided.length, members.length),
      };
      const read = (item: Item): number =>
        measure === 'time' ? reader.durationOf(item) : Number(reader.hasFailed(item));
      if (!variesBy(scale.minGap, members, read)) return [];
      const peers = members.map((member) => ({
        ...member,
        values: finiteOf(numbersFrom(member.items, read)),
      }));
      const apart = findApart(peers, scale);
      return (apart && rowOf(measure, operation, apart, reader)) ?? [];
    }),
  );
  found.sort((a, b) => b.harm - a.harm);
  return [...Map.groupBy(found, ({ measure, component }) => `${measure} ${component}`).values()].flatMap(
    ([first, ...further]) => {
      const others = distinct(further.map(({ operation = '' }) => quote(operation)));
      const also = others.length > 0 ? ` (likewise ${listAndCount(others, OPERATIONS_SHOWN)})` : '';
      return first ? { ...first, why: first.why + also } : [];
    },
  );
}

/** A quick check of whether any two values are `gap` apart. If none are, no two medians or shares can be. */
function variesBy<Item>(
  gap: number,
  members: readonly Pick<Member<Item>, 'items'>[],
  read: (item: Item) => number,
): boolean {
  let [low, high] = [Infinity, -Infinity];
  return members.some(({ items }) =>
    items.some((item) => {
      const value = read(item);
      if (value < low) low = value;
      if (value > high) high = value;
      return high - low >= gap;
    }),
  );
}

/**
 * Splits the requests into the members that are compared, one for each node and combination of group labels. A node
 * that was upgraded in place is one member for each of its versions.
 */
function membersOf<Item>(
  { items, workerOf }: Comparison<Item>,
  names: Names,
): Omit<Member<Item>, 'values'>[] {
  const byWorker = Map.groupBy(items, workerOf);
  const alike = new Map<string, { worker: Worker; items: Item[] }[]>();
  for (const [whole, workerRows] of byWorker) {
    if (whole === undefined) continue;
    const worker = { ...whole, labels: whole.labels.filter(({ name }) => names.isGroupLabel(name)) };
    alike.getOrInsert([worker.name, ...worker.labels.map(({ value }) => value)].join('\n'), []).push({
      worker,
      items: workerRows,
    });
  }
  const labelNames = distinct(
    [...alike.values()].flatMap(([first]) => first?.worker.labels.map(({ name }) => name) ?? []),
  );
  return [...alike.values()].flatMap((parts) => {
    const [{ worker } = {}] = parts;
    if (worker === undefined) return [];
    const { name, service, labels } = worker;
    const group = names.groupOf(name);
    const byLabel = labelNames.map((labelName) => labels.find((label) => label.name === labelName));
    return {
      name: names.quote(name),
      service,
      groups: [
        ...byLabel.map((label) => label && names.quote(`${label.name}=${label.value}`)),
        group && names.quote(group),
      ],
      items: parts.flatMap((part) => part.items),
    };
  });
}

function rowOf<Item>(
  measure: 'time' | 'errors',
  operation: string,
  apart: Apart<Member<Item>>,
  reader: RequestReader<Item>,
): Difference | undefined {
  const [[odd], [nearest]] = [apart.odd, apart.others];
  const [ours = [], theirs = []] = [[odd], apart.others].map((some) =>
    some.flatMap(({ members }) => members.flatMap(({ items }) => items)),
  );
  const bad = ours.filter((item) =>
    measure === 'time' ? reader.durationOf(item) >= odd.level : reader.hasFailed(item),
  );
  const example = measure === 'time' ? bad.find((item) => reader.durationOf(item) === odd.level) : bad[0];
  if (example === undefined || reader.isExplained?.(ours, theirs)) return undefined;
  const times = measure === 'time' ? { before: nearest.level, during: odd.level } : undefined;
  const service = odd.members[0]?.service ?? '';
  const name = oddName(apart);
  // A group such as `zone=b` is not a component, so its row counts against the service.
  const isLabel = name === odd.name && odd.members.some(({ groups }) => groups.slice(0, -1).includes(name));
  const subject = `${quote(operation) || 'request'}${isLabel && service ? ` on ${quote(service)}` : ''}`;
  const size = times ? noticeability(times) : odd.level;
  return {
    measure,
    component: isLabel ? service : name,
    service,
    harm: HARM.least + (HARM[measure] - HARM.least) * size,
    scope: (times && !isHarmfulDelay(times)) || reader.isOfProblem(bad) ? 'contributing' : 'inclusive',
    period: undefined,
    times,
    isOfPeers: true,
    operation,
    why: times
      ? describeApart(`median ${subject}`, apart, duration)
      : describeApart(`share of failed ${subject}`, apart, percent),
    ...reader.placeOf(example),
  };
}
