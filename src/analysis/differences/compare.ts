/**
 * The three comparisons of `find_differences`: of runs, of two periods, and of requests. Each divides the
 * evidence into a bad and a good group of units (runs, stretches of time or requests), calls `contrast`, and
 * returns the rows of the answer.
 *
 * An item is one line, span or metric point, and a kind is all items of one type. A side is the bad or the
 * good input. A separation is a measurement that tells the groups apart. A row marked "untested" comes from a
 * direct comparison, without the significance test.
 */

import { distinct } from '#common/collections';
import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { type Contrast, type ContrastOptions, contrast, MIN_GAP, MIN_TESTED } from './contrast.ts';
import type { ItemKind, Side } from './evidence/evidence.ts';
import type { LineStore } from './evidence/line-store.ts';
import { presenceOf, subjectOf } from './features/wording.ts';
import type { Requests } from './groups/requests.ts';
import { dealByTime } from './groups/times.ts';
import { dealItems, type Groups } from './groups/unit.ts';
import { type PendingRow, rowOfPeriods, rowOfUnits, share, showing } from './rows.ts';
import type { Separation } from './separation.ts';
import { compareSettings, type OddSetting } from './settings.ts';
import { compareVersions } from './versions.ts';

/** All that is compared. */
export interface Evidence {
  readonly sides: readonly Side[];
  readonly lines: LineStore;
  /** The kinds of lines, spans, metrics and failed tests. */
  readonly kinds: readonly ItemKind[];
  readonly context: RunContext;
}

export interface Comparison extends Omit<Contrast, 'separations'> {
  readonly groups: { readonly bad: number; readonly good: number };
  /** The most telling first. */
  readonly rows: readonly PendingRow[];
  /** The differences that merely follow from one of `rows`. */
  readonly folded?: readonly PendingRow[];
  /** Whether the test found nothing, so that any row is from a direct comparison. */
  readonly hasOnlyUntested?: boolean;
}

const UNTESTED = 'untested: ';
/** The untested rows (settings, versions and rare lines) are inserted after this many rows. */
const BEFORE_RARE = 2;
/** The most settings, versions and rare lines, each, that come among the leading rows. */
const MAX_RARE = 3;
/**
 * A side with fewer items is one short run. Its stretches of time are not alike, so it is compared as a
 * whole.
 */
const MIN_PERIOD_ITEMS = 100;

export async function compareRuns(evidence: Evidence, groups: Groups): Promise<Comparison> {
  const { separations, ...rest } = await contrast(groups, { scale: 'run', context: evidence.context });
  const rowOf = (separation: Separation) => () => rowOfUnits(separation, groups, evidence.sides);
  const folded = separations.flatMap(followersOf).map(rowOf);
  const versions = rest.detectable === undefined ? versionRows(evidence, separations, []) : [];
  return { ...rest, groups: sizesOf(groups), rows: withVersions(separations.map(rowOf), versions), folded };
}

const followersOf = ({ followers = [] }: Separation): readonly Separation[] => followers;

function sizesOf({ bad, good }: Record<keyof Groups, { length: number }>): Comparison['groups'] {
  return { bad: bad.length, good: good.length };
}

/** Stretches of time are tested. Settings, versions and lines that occur a few times are compared directly. */
export async function comparePeriods(evidence: Evidence): Promise<Comparison> {
  const { kinds, sides, context } = evidence;
  const whole = dealItems(kinds, () => 0, [[0], [0]]);
  const rowOf =
    (separation: Separation): PendingRow =>
    () =>
      rowOfPeriods(separation, [...whole.bad, ...whole.good], sides);
  const isLong = [...whole.bad, ...whole.good].every(
    (unit) => sumBy(unit.kinds, (kind) => unit.itemsOf(kind).length) >= MIN_PERIOD_ITEMS,
  );
  const stretches = isLong ? dealByTime(kinds) : undefined;
  const tested = stretches && (await contrast(stretches, { scale: 'time', context }));
  const odd = compareSettings(evidence.lines, kinds, (item) =>
    String(evidence.lines.fileOf(item).side),
  ).slice(0, MAX_RARE);
  const ofSettings = new Set(
    odd.flatMap((setting) => [setting.odd, ...setting.others].map(({ example }) => example[0])),
  );
  const settings = settingRows(odd, sides);
  if (stretches === undefined || tested?.detectable === undefined) {
    const { separations, ...rest } = await contrast(whole, { scale: 'run', context });
    return {
      ...rest,
      groups: sizesOf(whole),
      folded: separations.flatMap(followersOf).map(rowOf),
      rows: withVersions(
        [
          ...settings,
          ...separations
            .filter(({ feature }) => !feature.kinds.some((kind) => ofSettings.has(kind)))
            .map(rowOf),
        ],
        versionRows(evidence, separations, odd),
      ),
    };
  }
  const { separations, ...rest } = tested;
  const told = new Set(separations.flatMap(({ feature }) => feature.kinds));
  const onlyInBad = kinds.filter(
    (kind) => kind.store.noun !== 'metric' && !told.has(kind) && whole.good[0]?.itemsOf(kind).length === 0,
  );
  // Any two periods differ in some ordinary lines, so those are only shown beside a real difference.
  const rare = onlyInBad
    .filter(({ isProblem }) => isProblem || separations.length > 0)
    .sort((a, b) => Number(b.isProblem) - Number(a.isProblem) || b.items.length - a.items.length)
    .slice(0, MAX_RARE)
    .map(
      (kind): PendingRow =>
        () => ({
          what: `${UNTESTED}${presenceOf(kind)}`,
          bad: counted(kind.items.length, 'time'),
          good: 'never',
          ...showing([[kind, whole.bad[0]?.itemsOf(kind)[0] ?? 0]], sides),
        }),
    );
  const rows = withVersions(
    separations.map(rowOf).toSpliced(BEFORE_RARE, 0, ...settings, ...rare),
    versionRows(evidence, separations, odd),
  );
  return { ...rest, groups: sizesOf(stretches), rows, hasOnlyUntested: separations.length === 0 };
}

/** The rows for changed versions that no separation or setting already shows. */
function versionRows(
  { lines, kinds, sides }: Evidence,
  separations: readonly Separation[],
  settings: readonly OddSetting[],
): PendingRow[] {
  const told = [
    ...separations.map(({ feature }) => feature.focus ?? ''),
    ...settings.flatMap(({ odd, others }) => [odd, ...others].map(({ value }) => value)),
  ];
  return compareVersions(lines, kinds)
    .filter(({ bad }) => !told.some((text) => text.includes(bad)))
    .map(({ bad, good, example }) => () => ({
      what: `${UNTESTED}a version in ${subjectOf(example[0])}`,
      bad,
      good,
      ...showing([example], sides, bad),
    }));
}

/** An upgrade may change hundreds of versions, so only the first come among the leading rows. */
function withVersions(rows: readonly PendingRow[], versions: readonly PendingRow[]): PendingRow[] {
  return [...rows.toSpliced(BEFORE_RARE, 0, ...versions.slice(0, MAX_RARE)), ...versions.slice(MAX_RARE)];
}

function settingRows(settings: readonly OddSetting[], sides: readonly Side[]): PendingRow[] {
  return settings.map(({ key, odd, others: [other = odd] }) => () => {
    const [bad, good] = odd.party === '0' ? [odd, other] : [other, odd];
    return {
      what: `${UNTESTED}"${key}" in ${subjectOf(bad.example[0])}`,
      bad: bad.value,
      good: good.value,
      ...showing([bad.example], sides, key),
    };
  });
}

/** Of the routes with at least this share of the bad requests, the most frequent are compared one by one. */
const ROUTES = { minShare: 0.1, most: 3 };

/**
 * Compares the bad requests with the good ones. If the bad requests favor certain routes, the first row says
 * so and the other rows compare requests within one route. Otherwise everything that those routes do would be
 * a difference.
 */
export async function compareRequests(
  { sides, context }: Pick<Evidence, 'sides' | 'context'>,
  requests: Requests,
  isGiven?: ContrastOptions['isGiven'],
): Promise<Comparison> {
  const compare = async (
    bad: readonly number[],
    good: readonly number[],
    among = '',
  ): Promise<Comparison> => {
    const groups = { bad: requests.groupOf(bad), good: requests.groupOf(good) };
    const { separations, ...rest } = await contrast(groups, { scale: 'request', context, isGiven });
    const rows = separations.map((separation) => () => {
      const row = rowOfUnits(separation, groups, sides);
      return row.what.includes(among) ? row : { ...row, what: `${row.what}, among ${among}` };
    });
    return { ...rest, groups: sizesOf(requests), rows };
  };
  const [ofBad, ofGood] = [requests.bad, requests.good].map((group) =>
    Map.groupBy(group, (request) => requests.entryOf(request)[0]),
  );
  const routes = Array.from(ofBad ?? [], ([kind, bad]) => {
    const good = ofGood?.get(kind) ?? [];
    return { kind, bad, good, excess: bad.length / requests.bad.length - good.length / requests.good.length };
  })
    .filter(({ bad }) => bad.length >= Math.max(MIN_TESTED, ROUTES.minShare * requests.bad.length))
    .sort((a, b) => b.bad.length - a.bad.length)
    .slice(0, ROUTES.most);
  const favored = routes.filter(({ excess }) => excess > 0);
  if (sumBy(favored, ({ excess }) => excess) < MIN_GAP) return compare(requests.bad, requests.good);
  const within: Comparison[] = [];
  for (const { kind, bad, good } of routes)
    if (good.length >= MIN_TESTED) within.push(await compare(bad, good, routes.length > 1 ? kind.name : ''));
  const routeRow: PendingRow = () => ({
    what: `the request is ${distinct(favored.map(({ kind }) => kind.name || subjectOf(kind, 'a', false))).join(' or ')}`,
    bad: share(
      sumBy(favored, ({ bad }) => bad.length),
      requests.bad.length,
    ),
    good: share(
      sumBy(favored, ({ good }) => good.length),
      requests.good.length,
    ),
    ...showing([requests.entryOf(favored[0]?.bad[0] ?? 0)], sides),
  });
  // Interleave the routes: the first row of each route, then the second row of each, and so on.
  const rows = within
    .flatMap(({ rows: testedRows, detectable }) =>
      detectable === undefined ? [] : testedRows.map((row, rank) => ({ row, rank })),
    )
    .sort((a, b) => a.rank - b.rank)
    .map(({ row }) => row);
  return {
    groups: sizesOf(requests),
    rows: [routeRow, ...rows],
    detectable: MIN_TESTED,
    tested: requests.bad.length,
    unpaired: sumBy(within, ({ unpaired }) => unpaired),
    unmeasured: sumBy(within, ({ unmeasured }) => unmeasured),
  };
}
