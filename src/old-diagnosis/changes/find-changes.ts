import { distinct, firstOfEach, groupBy, maxBy, tally } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { ALL_TIME, contains, type Interval, overlap, type Period } from '../../common/interval.ts';
import { MIN_FACTOR } from '../../common/statistics/change-test.ts';
import { behaviorOf } from '../../common/statistics/usual-rate.ts';
import type { KnownNormal } from '../../logs/templates/fingerprint.ts';
import { serviceOf } from '../../metrics/series.ts';
import type { BadRequests } from '../../requests/bad-requests.ts';
import type { Difference } from '../../requests/difference.ts';
import { faultRows } from '../../requests/table/fault-rows.ts';
import { SystemMap } from '../../system/map.ts';
import { QUIET_GAP_MS, TIMEOUT_MS } from '../read/time-scales.ts';
import { placeOf, placesOf } from '../records/nodes/evidence.ts';
import type { RequestLine } from '../records/requests/request-line.ts';
import { againstBaseline } from './baseline/against-baseline.ts';
import { compareRuns, type RunComparison } from './baseline/compare-runs.ts';
import { type Baseline, type Profile, profileOf } from './baseline/profile.ts';
import { applyNormals, isSharpRise, type Remembered } from './baseline/remembered.ts';
import { type Change, type ChangeInput, inTimeOrder, isComplaint, type NodeLog } from './change.ts';
import { foldChanges } from './fold-changes.ts';
import { idChanges } from './id-changes.ts';
import { watchOf } from './line-behavior.ts';
import { lineChanges } from './line-changes.ts';
import { withLineSelectors } from './line-selectors.ts';
import { type LoggedKind, loggedKinds, wholeKind } from './logged-kinds.ts';
import { metricChanges } from './metric-changes.ts';
import { isUnrefuted, nodeEvents } from './node-changes.ts';
import { gapFor, inputOf, type Run } from './node-logs.ts';
import type { RareLine } from './rare-lines.ts';
import { rareLines } from './rare-lines.ts';
import { recounter } from './recount.ts';
import { requestChanges } from './request-changes.ts';
import { isRetold, requestLineChanges } from './request-line-changes.ts';
import type { Surveys } from './table-rows.ts';
import { missedLineRows, surveyResults, surveyRows } from './table-rows.ts';
import { type TracedLines, tracedLines } from './traced-lines.ts';
import { tablesOf } from './values/columns.ts';
import { valuesIn } from './values/value-changes.ts';
import type { ValueFact } from './values/value-facts.ts';

/** What differs from normal in the inputs, and what does not. It is independent of the detectors. */
export interface ChangeList extends Surveys, TracedLines {
  /** In time order. */
  readonly changes: readonly Change[];
  /** The errors and warnings that occur all the time. */
  readonly steady: readonly Change[];
  /** The lines that a memory calls harmless. They are in no other list. */
  readonly expected: readonly Change[];
  readonly kinds: readonly LoggedKind[];
  /** How each component differs from its normal or its peers, and who calls whom. */
  readonly table: readonly Difference[];
  readonly map: SystemMap;
  /** The services whose spans show how they are doing. */
  readonly traced: ReadonlySet<string>;
  /** The last occurrences of each rare line in a period, whether it is a change or not. */
  readonly rareLines: (period: Period) => RareLine[];
  /** What the numbers in the logs show. */
  readonly values: readonly ValueFact[];

  /** The part of the logs that was requested. */
  readonly span: Period;
  /** The quiet time that separates two incidents. */
  readonly gapMs: number;
  readonly profile: Profile;
  readonly baseline: RunComparison | undefined;
  readonly remembered: Remembered;
}

/** What is known besides the logs. */
export interface ChangeContext {
  readonly baseline?: Baseline | undefined;
  readonly surveys?: Surveys;

  /** What memories say is normal, for this system or others. */
  readonly normals?: readonly KnownNormal[];
}

const NO_SURVEYS: Surveys = { requests: undefined, metrics: undefined };

/** Finds the changes in the requested time. The rest of the logs, and a baseline, only show what is normal. */
export function findChanges(
  run: Run,
  requested: Interval = ALL_TIME,
  { baseline: given, surveys = NO_SURVEYS, normals = [] }: ChangeContext = {},
): ChangeList {
  const input = inputOf(run);
  const ours = lineChanges(loggedKinds(input), input, requested);
  const kinds = [...ours.keys()];
  const tables = input.nodes.flatMap(tablesOf);
  const profile = profileOf(run, tables, ours, requested);
  const remembered = applyNormals(
    profile,
    given ? normals.map((one) => ({ ...one, baseline: undefined })) : normals,
  );
  const healthy = given ?? rememberedBaseline(remembered.baseline);
  const baseline = healthy && compareRuns(profile, healthy);
  const expected = profile.lines.flatMap(({ kind, count }): Change[] => {
    const expectedBy = kind && remembered.expected.get(kind);
    if (kind === undefined || expectedBy === undefined) return [];
    if (ours.get(kind)?.some((one) => isSharpRise(one, kind))) return [];
    const isListed = kind.severity !== 'plain' || Boolean(ours.get(kind)?.length);
    ours.delete(kind);
    return isListed ? [{ ...wholeKind(kind), count, untested: 'steady', expectedBy }] : [];
  });
  const services = new Map(input.nodes.map(({ name, service }) => [name, service]));
  const spanned = new Set([...(surveys.requests?.byOperation.keys() ?? [])].map(({ service }) => service));
  // The spans of a callee do not show the calls that never reached it.
  const isTraced = ({ node, operation, isUnanswered }: RequestLine): boolean =>
    spanned.has(services.get(node) ?? '') || (spanned.has(operation.service) && !isUnanswered);
  const { templateText } = run.built.input;
  const ofLines = run.built.requests.survey;
  const results = surveyResults(tables, templateText, run.built.requests.attributes);
  const isTold = ({ origins: [{ file, line }] }: BadRequests): boolean =>
    ofLines.requests.some((one) => one.line === line && one.file === file);
  const collapsed = { ...results, faults: results.faults.filter((one) => !isTold(one)) };
  const served = [
    ...requestLineChanges(ofLines, input, requested, isTraced),
    ...requestLineChanges(collapsed, input, requested, () => false),
  ];
  const table = [
    ...surveyRows(surveys, input, templateText),
    ...[collapsed, ofLines].flatMap(faultRows).filter(({ measure }) => measure === 'result'),
    ...missedLineRows(kinds, input),
  ].filter(({ period }) => !period || overlap(requested, period));
  const judged =
    healthy && baseline ? againstBaseline(profile, ours, healthy, baseline) : [...ours.values()].flat();
  const lines = judged.filter((one) => !isRetold(one, served));
  const quoted = placesOf([...lines.filter(isComplaint), ...served].map(({ sample }) => sample));
  const events = run.lifecycles.flatMap(nodeEvents).filter(isUnrefuted(surveys.requests));
  const withEvents = (values: readonly Change[]): Change[] =>
    [
      ...events,
      ...values
        .filter(
          ({ sample, severity, templateId, startMs = Infinity }) =>
            !quoted.has(placeOf(sample)) &&
            !expected.some((one) => one.templateId === templateId) &&
            (severity !== 'plain' || startMs >= requested.startMs),
        )
        .map((one) => ({
          ...one,
          isOngoing: one.value?.after === undefined && input.span.endMs - (one.endMs ?? 0) <= input.gapMs / 2,
        })),
    ].filter(({ startMs, endMs }) => startMs === undefined || overlap(requested, { startMs, endMs }));
  const whole = wholeSpan(input.span, surveys);
  const span = {
    startMs: Math.max(whole.startMs, requested.startMs),
    endMs: Math.min(whole.endMs, requested.endMs ?? Infinity),
  };
  const gapMs = input.span.endMs > 0 ? input.gapMs : gapFor(whole.endMs - whole.startMs);
  const withService = (one: Change): Change => ({ ...one, service: services.get(one.nodes[0] ?? '') });
  const measured = [
    ...served.map(withService),
    ...idChanges(run.work.ids.deviations)
      .filter(({ startMs = 0, endMs }) => overlap(requested, { startMs, endMs }))
      .map(withService),
    ...(surveys.requests ? requestChanges(surveys.requests, requested) : []),
    ...(surveys.metrics ? metricChanges(surveys.metrics) : []),
  ];
  const isSteady = ({ untested }: Change): boolean => untested === 'steady';
  const workOf = workDone(kinds, input.span);
  const listed = markOutliers(lines, kinds, input.nodes).filter(
    ({ untested, severity, isOutlier, versusBaseline }) =>
      untested !== 'steady' &&
      (untested !== 'startup' || severity !== 'plain' || isOutlier || versusBaseline),
  );
  const usual = firstOfEach(
    lines.filter(
      (one) => isSteady(one) && (one.versusBaseline ? isComplaint(one) : one.severity !== 'plain'),
    ),
    (one) => `${one.family} ${one.nodes}`,
  );
  const families = new Set(usual.map(({ family }) => family));
  const recount = recounter(kinds, input, families);
  const counted = (some: readonly Change[]): Change[] =>
    some.flatMap((one) => recount(one) ?? []).map(withService);
  const values = valuesIn(tables);
  const changes = markStrays(
    [
      ...counted(foldChanges([...listed, ...withEvents(values.changes)].sort(inTimeOrder), gapMs)),
      ...measured.filter((one) => !isSteady(one)),
    ].sort(inTimeOrder),
    { ...input, span: whole },
  );
  return {
    changes: withLineSelectors(changes, kinds, run),
    values: values.facts,
    ...surveys,
    traced: tracedServices(surveys),
    ...tracedLines(kinds, input, recount, surveys.requests?.requests),
    rareLines: rareLines(kinds, input, recount),
    steady: [
      ...counted(usual.map((one) => ({ ...one, share: one.count / workOf(one.nodes) }))),
      ...measured.filter(isSteady),
    ],
    expected,
    kinds,
    table,
    map: run.map ?? new SystemMap(),
    span,
    gapMs,
    profile,
    baseline,
    remembered,
  };
}

/** The fewest requests with which services count as traced. The tests cannot see a fault in fewer. */
const MIN_REQUESTS = 200;

function tracedServices({ requests }: Surveys): Set<string> {
  const traced = requests?.requests.filter(({ trace }) => !trace.isBaseline) ?? [];
  return new Set(traced.length < MIN_REQUESTS ? [] : traced.map(({ operation }) => operation.service));
}

/** The services that spans and metrics name. */
export function servicesOf({ requests, metrics }: Surveys): string[] {
  return distinct(
    [...(requests?.byOperation.keys() ?? [])].map(({ service }) => service),
    metrics?.series.flatMap((series) => serviceOf(series) ?? []) ?? [],
  );
}

/** The time of the logs and the spans or, without either, of the metrics. */
function wholeSpan(logs: Period, { requests, metrics }: Surveys): Period {
  const spans = [logs.endMs > 0 ? logs : [], requests?.span ?? []].flat();
  for (const { clock, times } of spans.length > 0 ? [] : (metrics?.series ?? []))
    if (clock === 'epoch' && times.length > 0)
      spans.push({ startMs: times[0] ?? 0, endMs: times.at(-1) ?? 0 });
  return spans.reduce(
    (all, one) => ({ startMs: Math.min(all.startMs, one.startMs), endMs: Math.max(all.endMs, one.endMs) }),
    spans[0] ?? logs,
  );
}

/**
 * Returns an estimate of the work that some nodes did: the sum of the counts of their most frequent ordinary lines.
 * Nodes that log little get a minimum, which depends on the busiest node and the length of the logs.
 */
function workDone(
  kinds: readonly LoggedKind[],
  { startMs, endMs }: Period,
): (nodes: readonly string[]) => number {
  const busiest = new Map<string, number>();
  for (const { writers } of kinds.filter(({ severity }) => severity === 'plain'))
    for (const [{ name }, own] of groupBy(writers, ({ node }) => node))
      busiest.set(
        name,
        Math.max(
          busiest.get(name) ?? 0,
          sumBy(own, ({ series }) => series.count),
        ),
      );
  const least = Math.min(maxBy(busiest.values(), (count) => count) ?? 0, (endMs - startMs) / TIMEOUT_MS);
  return (nodes) =>
    Math.max(
      least,
      sumBy(nodes, (name) => busiest.get(name) ?? 0),
    );
}

function rememberedBaseline(normal: KnownNormal | undefined): Baseline | undefined {
  return normal?.baseline && { ...normal.baseline, root: normal.id };
}

const MIN_PEERS = 3;
/** The share of a node's kinds of lines that its peers must also log. */
const MIN_SHARED_KINDS = 0.8;

/** Marks the start-up lines that only one node has, although its peers otherwise log the same. */
function markOutliers(
  changes: readonly Change[],
  kinds: readonly LoggedKind[],
  nodes: readonly NodeLog[],
): Change[] {
  const writers = kinds.map((kind) => wholeKind(kind).nodes);
  const [all, shared] = [tally(writers.flat()), tally(writers.filter(({ length }) => length > 1).flat())];
  const sizes = tally(nodes.map(({ cluster }) => cluster));
  const typical = new Set(
    nodes
      .filter(({ cluster }) => (sizes.get(cluster) ?? 0) >= MIN_PEERS)
      .flatMap(({ name }) =>
        (shared.get(name) ?? 0) >= (all.get(name) ?? 0) * MIN_SHARED_KINDS ? name : [],
      ),
  );
  const ofOneNode = new Set(kinds.flatMap(({ sample }, i) => (writers[i]?.length === 1 ? sample : [])));
  return changes.map((change) =>
    change.untested === 'startup' && ofOneNode.has(change.sample) && typical.has(change.nodes[0] ?? '')
      ? { ...change, isOutlier: true }
      : change,
  );
}

/** Rare complaints can be stray only if they arrive in this many separate parts of the time. */
const MIN_STRAYS = 12;

/**
 * Marks rare complaints as `stray` if such complaints arrive throughout the logs, except where they crowd. A busy
 * system logs some rare error for the first time all day long.
 */
function markStrays(changes: readonly Change[], { nodes, span }: ChangeInput): Change[] {
  const isRare = (one: Change): boolean =>
    one.untested === 'rare' && !one.versusBaseline && isComplaint(one) && one.severity !== 'fatal';
  const arrivals = changes.flatMap((one) =>
    isRare(one) && one.startMs !== undefined
      ? { startMs: one.startMs, endMs: one.startMs, count: 1, one }
      : [],
  );
  const partMs = Math.max(QUIET_GAP_MS, (span.endMs - span.startMs) / (2 * MIN_STRAYS));
  if (new Set(arrivals.map(({ startMs }) => Math.floor(startMs / partMs))).size < MIN_STRAYS)
    return [...changes];
  const clusterOf = new Map(nodes.map(({ name, cluster }) => [name, cluster]));
  const byCluster = groupBy(arrivals, ({ one }) => clusterOf.get(one.nodes[0] ?? '') ?? one.service);
  // There are none during start-up.
  const readyMs = Math.max(watchOf(nodes).startMs, span.startMs + MIN_FACTOR * partMs);
  const watch = { startMs: Math.min(arrivals[0]?.startMs ?? Infinity, readyMs), endMs: span.endMs };
  // They stand out where they crowd, in the whole system or in one service.
  const crowded = new Set(
    [arrivals, ...byCluster.values()].flatMap((own) => {
      const { kind, surges } = behaviorOf(own, watch, byCluster.size);
      return own.filter(({ startMs }) => kind === 'new' || surges.some((surge) => contains(surge, startMs)));
    }),
  );
  const strays = new Set(arrivals.flatMap((arrival) => (crowded.has(arrival) ? [] : arrival.one)));
  return changes.map((one) => (strays.has(one) ? { ...one, untested: 'stray' } : one));
}
