/**
 * Presents metrics as evidence for a comparison of two sides, the bad and the good input. An item is one
 * point, numbered by its position among the points of all series. A kind is all points of one quantity of one
 * service.
 */

import { partitionPoint } from '#common/binary-search';
import { memoize } from '#common/collections';
import { iso } from '#common/iso';
import { quoteLine } from '#common/safety/quote-line';
import { listAndCount } from '#common/shorten';
import { concatenate } from '#common/statistics/robust';
import { isOfSdk } from '#telemetry/series/metric-names';
import { type Series, type State, serviceOf } from '#telemetry/series/series';
import { toSignals } from '#telemetry/series/signal';
import { baseName } from '#telemetry/system/names';
import { quantityOf, rounded } from '../../metrics/describe.ts';
import { describeStateChange, findStateChanges } from '../../metrics/state-changes.ts';
import { type ItemKind, nameOfOwner, type SourceFile, type Store } from './evidence.ts';
import { withoutIncidentals } from './fields.ts';
import { QUOTE_CHARS } from './line-store.ts';

/**
 * A counter is compared by its rate.
 * @param sides the series of each side
 */
export function metricKinds(sides: readonly (readonly Series[])[]): ItemKind[] {
  const signals = sides.flatMap((series, side) => {
    const fileOf = memoize((name: string): SourceFile => ({ side, name }));
    const signals = toSignals(series.filter((candidate) => !isOfSdk(candidate)));
    return signals.map((signal) => ({ ...signal, file: fileOf(signal.series.file), first: 0 }));
  });
  let points = 0;
  for (const signal of signals) [signal.first, points] = [points, points + signal.values.length];
  const [times, values] = [
    concatenate(signals.map((signal) => signal.times)),
    concatenate(signals.map((signal) => signal.values)),
  ];
  const signalOf = (item: number) =>
    signals[partitionPoint(signals.length, (i) => (signals[i]?.first ?? 0) <= item) - 1];
  const read = (item: number): number => values[item] ?? Number.NaN;
  const store: Store = {
    noun: 'metric',
    timeOf: (item) => times[item] ?? Number.NaN,
    fileOf: (item) => signalOf(item)?.file ?? { side: 0, name: '' },
    lineOf: () => 1,
    quote(item) {
      const { series, isRate } = signalOf(item) ?? {};
      const time = series?.clock === 'epoch' ? ` at ${iso(times[item] ?? 0)}` : '';
      return `${quoteLine(series?.id ?? '', QUOTE_CHARS)} = ${rounded(read(item))}${isRate ? '/s' : ''}${time}`;
    },
  };
  const ownerOf = (series: Series): string => baseName(serviceOf(series) ?? '');
  const nameOf = (series: Series): string => withoutIncidentals(quantityOf(series));
  const groups = Map.groupBy(
    signals.filter(({ meaning, values: points }) => meaning !== 'timestamp' && points.length > 0),
    ({ series, isRate }) => [ownerOf(series), nameOf(series), isRate].join('\n'),
  );
  return Array.from(groups, ([key, group]): ItemKind => {
    const [owner = '', name = ''] = key.split('\n').map((part) => quoteLine(part, QUOTE_CHARS));
    const field = { name: group[0]?.isRate ? 'rate' : 'value', read, isNumber: true, isId: false };
    return {
      store,
      owner,
      ownerName: nameOfOwner(
        owner,
        group.map(({ series }) => serviceOf(series) ?? ''),
      ),
      name,
      isProblem: false,
      items: group.flatMap(({ first, values: { length } }) => Array.from({ length }, (_, i) => first + i)),
      fields: () => [{ ...field, amount: { unit: '' }, labels: new Map() }],
    };
  });
}

const STATES_SHOWN = 3;

/**
 * One warning for each side that has changes of state. Such a change happens once, so the significance test
 * cannot weigh it.
 * @param sides the states of each side
 */
export function stateWarnings(sides: readonly (readonly State[])[]): string[] {
  return sides.flatMap((states, side) => {
    const changes = findStateChanges(states, {});
    const listed = listAndCount(changes, STATES_SHOWN, (change) => describeStateChange(change));
    return changes.length > 0
      ? `States are not compared. In the ${side > 0 ? 'baseline' : 'input'}: ${listed}.`
      : [];
  });
}
