/**
 * Finds and describes outliers among *peers*: nodes that should behave alike, such as the replicas of a service.
 * The *level* of a node or a group is the median or the share of its values. The *odd* nodes are those whose level
 * is far from that of the *others*.
 */

import { sumBy } from '../counting.ts';
import { listAndCount } from '../shorten.ts';
import { MIN_FACTOR } from './change-test.ts';
import { median } from './quantile.ts';
import { concatenate } from './robust.ts';
import { logLikelihoodRatio } from './significance.ts';

/** The values of one measure on one node. */
export interface Peer {
  readonly name: string;
  /** The peer's group under each way of dividing the peers, such as by version and by zone. */
  readonly groups: readonly (string | undefined)[];
  /** No value is NaN. */
  readonly values: Float64Array;
}

export interface Scale {
  /** `share`: each value is 1 for an event, such as a failure, and else 0. */
  readonly statistic: 'median' | 'share';
  /** Whether the odd peer is looked for below the others, and not above them. */
  readonly isLow?: boolean;
  /** The level from which ratios are taken, such as 100 for a success rate in percent. By default 0. */
  readonly origin?: number;
  /** A gap up to this size does not matter, whatever its ratio. */
  readonly minGap: number;
  /**
   * The log-likelihood ratio that an odd peer's values must reach against those of the others. With 0, a single
   * value is enough.
   */
  readonly minEvidence: number;
}

/** A node or a group, with its median or share. */
interface Standing<Member extends Peer = Peer> {
  readonly name: string;
  readonly level: number;
  readonly members: readonly Member[];
  readonly values: Float64Array;
}

export interface Apart<Member extends Peer = Peer> {
  /** The outliers, the most extreme first. */
  readonly odd: readonly [Standing<Member>, ...Standing<Member>[]];
  /** The remaining nodes or groups, starting with the nearest to the outliers. */
  readonly others: readonly [Standing<Member>, ...Standing<Member>[]];
}

/**
 * With only two nodes, nothing says which is the outlier. Two groups are still compared, since they are meant to be
 * alike.
 */
const MIN_PEERS = 3;
/**
 * Up to this share of the peers may be outliers together, so that they do not hide each other. A larger minority
 * may simply have another role, so its level must differ by `LARGE_MINORITY_RATIO`, which roles seldom cause.
 */
const MAX_ODD_SHARE = 0.25;
const LARGE_MINORITY_RATIO = 8;
/**
 * The gap between an outlier and the nearest other peer must pass one row. With at least `others` other peers, the
 * two levels must differ by the factor `ratio`, and by `ranges` times the range of the others. For example, 300 ms
 * stands apart from 90 and 100 ms. Few peers may agree by chance, so they need a higher ratio.
 */
const BARS = [
  { others: 1, ratio: 3, ranges: 2 },
  { others: 3, ratio: 2, ranges: 2 },
  { others: 4, ratio: 1.5, ranges: 8 },
];
/** A group is an outlier only if this share of its nodes are, so that a few nodes do not get their group blamed. */
const MIN_SHARE_OF_GROUP = 0.75;
/** An outlier needs this many values. Fewer may all come from a cold start. */
export const MIN_VALUES = 4;
const [ODD_SHOWN, OTHERS_NAMED] = [8, 2];
const UNIT_CHARS = 20;

/** The group that stands apart from the other groups, or else the nodes that stand apart from the other nodes. */
export function findApart<Member extends Peer>(
  peers: readonly Member[],
  scale: Scale,
): Apart<Member> | undefined {
  const measured = peers.filter(({ values }) => values.length > 0);
  const standingsBy = (nameOf: (peer: Member) => string | undefined): Standing<Member>[] => {
    const pools = Map.groupBy(measured, nameOf);
    pools.delete(undefined);
    return Array.from(pools.size > 1 ? pools : [], ([name = '', members]) => {
      const values = concatenate(members.map((member) => member.values));
      return { name, members, values, level: levelOf(values, scale) };
    });
  };
  for (const way of measured[0]?.groups.keys() ?? []) {
    const groups = standingsBy((peer) => peer.groups[way]);
    const apart = apartAmong(groups, scale);
    if (apart) return apart;
  }
  const nodes = standingsBy(({ name }) => name);
  return nodes.length >= MIN_PEERS ? apartAmong(nodes, scale) : undefined;
}

/** The finite values, as `Peer.values` requires. */
export function finiteOf(values: Float64Array): Float64Array {
  for (let i = 0; i < values.length; i++)
    if (!Number.isFinite(values[i])) return values.filter(Number.isFinite);
  return values;
}

function levelOf(values: Float64Array, { statistic }: Scale): number {
  return statistic === 'median' ? median(values) : sumBy(values, (value) => value) / values.length;
}

function apartAmong<Member extends Peer>(
  standings: readonly Standing<Member>[],
  scale: Scale,
): Apart<Member> | undefined {
  const sorted = standings.toSorted((a, b) => (scale.isLow ? a.level - b.level : b.level - a.level));
  const levelAt = (index: number): number => sorted.at(index)?.level ?? Number.NaN;
  for (let count = Math.max(1, Math.ceil(sorted.length / 2) - 1); count > 0; count--) {
    const minRatio = count > Math.max(1, MAX_ODD_SHARE * sorted.length) ? LARGE_MINORITY_RATIO : 1;
    if (!isFar([levelAt(count - 1), levelAt(count), levelAt(-1)], sorted.length - count, minRatio, scale))
      continue;
    const [[first, ...further], [nearest, ...rest]] = [sorted.slice(0, count), sorted.slice(count)];
    if (first === undefined || nearest === undefined) continue;
    const apart: Apart<Member> = { odd: [first, ...further], others: [nearest, ...rest] };
    if (isBeyondChance(apart, scale)) return apart;
  }
  return undefined;
}

function isFar(
  [level, nearest, farthest]: readonly [number, number, number],
  others: number,
  minRatio: number,
  { origin = 0, minGap }: Scale,
): boolean {
  const gap = Math.abs(level - nearest);
  const sizes = [level, nearest].map((value) => Math.abs(value - origin));
  const passes = (bar: (typeof BARS)[number]): boolean =>
    others >= bar.others &&
    Math.max(...sizes) >= Math.max(minRatio, bar.ratio) * Math.min(...sizes) &&
    gap >= bar.ranges * Math.abs(nearest - farthest);
  return gap > minGap && BARS.some(passes);
}

/**
 * Whether the individual values confirm the gap between the levels: an outlier's values must lie beyond the middle
 * of the gap far more often than those of the others. The median of a few values, or of a mix of low and high
 * values, can lie anywhere.
 */
function isBeyondChance({ odd, others }: Apart, scale: Scale): boolean {
  const middle = ((odd.at(-1) ?? odd[0]).level + others[0].level) / 2;
  const isBeyond = (value: number): boolean => (scale.isLow ? value < middle : value > middle);
  const countIn = ({ values }: Standing): number => sumBy(values, (value) => Number(isBeyond(value)));
  const [usual, all] = [sumBy(others, countIn), sumBy(others, ({ values }) => values.length)];
  return odd.every((standing) => {
    const { members, values } = standing;
    const beyond = countIn(standing);
    const alike = members.filter((member) => isBeyond(levelOf(member.values, scale)));
    return (
      (scale.minEvidence === 0 || values.length >= MIN_VALUES) &&
      alike.length >= MIN_SHARE_OF_GROUP * members.length &&
      beyond / values.length >= (MIN_FACTOR * usual) / all &&
      logLikelihoodRatio(beyond, values.length, usual, all) >= scale.minEvidence
    );
  });
}

/** For values without a size, such as hashes: the only peer whose value differs, if all others agree. */
export function oddOne<Item>(peers: readonly Item[], valueIn: (peer: Item) => unknown): Item | undefined {
  const groups = [...Map.groupBy(peers, valueIn).values()];
  return groups.length === 2 && peers.length >= MIN_PEERS
    ? groups.find(({ length }) => length === 1)?.[0]
    : undefined;
}

/**
 * `median receiveBlock: datanode019 13 s; 49 others 2.2 to 4.5 s`
 * @param write formats a level, with its unit
 */
export function describeApart(
  measure: string,
  { odd, others }: Apart,
  write: (level: number) => string,
): string {
  const levels = [others[0], others.at(-1) ?? others[0]].map(({ level }) => level).sort((a, b) => a - b);
  const [low = '', high = ''] = levels.map(write);
  const unit = / \D{1,20}$/.exec(high.slice(-UNIT_CHARS))?.[0] ?? '';
  const start = unit !== '' && low.endsWith(unit) ? low.slice(0, -unit.length) : low;
  const names =
    others.length <= OTHERS_NAMED ? others.map(nameOf).sort().join(', ') : `${others.length} others`;
  const ours = listAndCount(odd, ODD_SHOWN, (standing) => `${nameOf(standing)} ${write(standing.level)}`);
  return `${measure}: ${ours}; ${names} ${low === high ? high : `${start} to ${high}`}`;
}

function nameOf({ name, members }: Standing): string {
  const nodes = new Set(members.map((member) => member.name));
  if (nodes.size > 1) return `${name} (${nodes.size} nodes)`;
  const [node = name] = nodes;
  return name.includes(node) ? name : node.includes(name) ? node : `${name} (${node})`;
}

/** The name of the most extreme outlier: of its node if it has only one, or else of the group. */
export function oddName({ odd: [{ name, members }] }: Apart): string {
  const [first] = members;
  return first && members.every((member) => member.name === first.name) ? first.name : name;
}
