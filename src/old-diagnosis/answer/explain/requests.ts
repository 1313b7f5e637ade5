/** Requests in words: what went wrong with them, for whom, whom it reaches, and how a service is doing. */

import { duration, percent } from '../../../common/format-numbers.ts';
import { counted } from '../../../common/plural.ts';
import { listAndCount } from '../../../common/shorten.ts';
import { serviceOf } from '../../../metrics/series.ts';
import { nameOf } from '../../../requests/request.ts';
import { isRefusal } from '../../../requests/series.ts';
import { type Selector, shareOf } from '../../../requests/split.ts';
import type { Change, Reach, RequestGroup } from '../../changes/change.ts';
import { quantityOf } from '../../changes/metric-changes.ts';
import { maskedValue } from '../../changes/record-text.ts';
import { shorten } from '../../changes/shorten-text.ts';
import type { Episode } from '../../episodes/episode.ts';
import type { ServiceRow } from '../answer-schema.ts';

const NAME_CHARS = 70;
const MAX_VALUES = 3;
const MAX_REACHED = 3;
const MAX_FLAT = 4;

function describeSelector({ name, role, values, range, among }: Selector): string {
  const key = shorten(name, NAME_CHARS);
  if (range) return Number.isFinite(range.from) ? `${key}>=${range.from}` : `${key}<=${range.to}`;
  const shown = listAndCount(values, MAX_VALUES, (value) => shorten(maskedValue(name, value), NAME_CHARS));
  if (role === 'instance')
    return `${key}=${shown} (${values.length} of ${among} ${/pod/i.test(name) ? 'pods' : 'instances'})`;
  return values.length > 1 ? `${key} in {${shown}}` : `${key}=${shown}`;
}

/** `region=eu: 9% against 0.4%`, then `region=eu and client=ios: 31% against 0.4%`. */
export function describeSelectors({
  selectors = [],
  requests,
  estimated,
}: Pick<Change, 'selectors' | 'requests' | 'estimated'>): string[] {
  const parts = selectors.map((selector) => {
    const { instances = [], allInstances = 0 } = requests ?? {};
    const isOfSome =
      /^(?:version|platform)$/.test(selector.role) && instances.length > 0 && instances.length < allInstances;
    const where = isOfSome
      ? ` (${instances.length} of ${allInstances} instances: ${listAndCount(instances, MAX_VALUES, (one) => shorten(one, NAME_CHARS))})`
      : '';
    return describeSelector(selector) + where;
  });
  return selectors.map(
    ({ inside, outside }, i) =>
      `${parts.slice(0, i + 1).join(' and ')}: ${estimated ? 'about ' : ''}${percent(shareOf(inside))} against ${percent(shareOf(outside))}`,
  );
}

/** Puts `only` before a text of `describeSelectors` if no other request has the fault, and otherwise `mainly`. */
export function onlyOrMainly(selected: string): string {
  return `${selected.endsWith(' against 0%') ? 'only' : 'mainly'} ${selected}`;
}

/** `8 of 48, 0% otherwise`, and the other operations that it covers. */
export function describeShare({ count, requests, share, untested, selectors = [] }: Change): string {
  const { fault, operations = [] } = requests ?? {};
  const others = operations.length > 1 ? `, in ${operations.length} operations` : '';
  if (fault)
    return `${Math.round(fault.during.bad)} of ${Math.round(fault.during.all)} requests${others}; ${percent(shareOf(fault.usual))} otherwise`;
  return `${counted(count, 'request')}${others}${untested === 'steady' && share !== undefined && selectors.length === 0 ? `, ${percent(share)}` : ''}`;
}

/** The entry points that a fault reaches, unless it is at the only one. */
export function describeReach({ reaches, problem, operations }: RequestGroup): string[] {
  if (reaches.every(({ operation }) => operations.includes(operation))) return [];
  const describe = ({ operation, count, suffered, tookMs, usualMs }: Reach): string => {
    const effect =
      suffered === 0
        ? `none of ${count} ${isRefusal(problem) ? 'failed' : 'slowed much'}`
        : !isRefusal(problem)
          ? `${suffered} took ${duration(tookMs)}, usually ${duration(usualMs)}`
          : `${suffered} ${problem === 'failed' ? 'failed' : 'rejected or failed'}`;
    return `${shorten(nameOf(operation), NAME_CHARS)} (${effect})`;
  };
  const more = reaches.length - MAX_REACHED;
  return [...reaches.slice(0, MAX_REACHED).map(describe), ...(more > 0 ? [`${more} more`] : [])];
}

/** How long before or after the onset of an episode a deployment came: `40 s before the onset`. */
export function describeOrder(
  { startMs: atMs = 0 }: Change,
  { startMs = 0, circumstances, first }: Episode,
): string {
  const apart = duration(Math.abs(atMs - startMs));
  if (atMs <= startMs) return `${apart} before the onset`;
  // Clearing it takes three earlier bad requests, as one may be chance, and no deployment line before the onset.
  const earlier = first.requests?.fault?.origins.filter(({ timeMs }) => timeMs < atMs).length ?? first.count;
  const isCleared = earlier > 2 && circumstances.deployments.every((one) => (one.startMs ?? 0) > startMs);
  return `${apart} after the onset${isCleared ? ', which it cannot have caused' : ''}`;
}

/** What was checked and did not change. */
export function describeUnchanged({ circumstances: { dependencies, flatMetrics } }: Episode): string[] {
  const calls = dependencies.slice(0, MAX_FLAT).map(({ name, before, during }) => {
    const errors = [before, during].map(({ failed, requests }) => percent(failed / requests)).join(' -> ');
    return `${shorten(name, NAME_CHARS)}: errors ${errors}, p95 ${duration(before.p95Ms)} -> ${duration(during.p95Ms)}`;
  });
  const more = dependencies.slice(MAX_FLAT);
  const metrics = listAndCount(flatMetrics, MAX_FLAT, (one) =>
    shorten(`${serviceOf(one) ?? ''} ${quantityOf(one)}`.trim(), NAME_CHARS),
  );
  return [
    ...calls,
    ...(more.length > 0
      ? [`also ${listAndCount(more, MAX_FLAT, ({ name }) => shorten(name, NAME_CHARS))}`]
      : []),
    ...(flatMetrics.length > 0 ? [`metrics: ${metrics}`] : []),
  ];
}

/** `api: 3000 requests (50/min), 0.4% failed, p50 40 ms, p95 120 ms, p99 300 ms`. */
export function describeService({
  service,
  requests,
  per_minute,
  failed,
  rejected,
  p50_ms,
  p95_ms,
  p99_ms,
}: ServiceRow): string {
  const durations = Object.entries({ p50: p50_ms, p95: p95_ms, p99: p99_ms }).flatMap(([name, ms]) =>
    ms === undefined ? [] : `${name} ${duration(ms)}`,
  );
  return [
    `${service}: ${counted(requests, 'request')} (${per_minute}/min)`,
    `${percent(failed / requests)} failed`,
    ...(rejected ? [`${percent(rejected / requests)} rejected`] : []),
    ...durations,
  ].join(', ');
}
