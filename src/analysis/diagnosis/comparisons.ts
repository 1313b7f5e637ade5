/**
 * Computes the section Differences of a diagnosis, with the tests of `find_differences`. It makes three
 * comparisons: failed or slow requests with good ones, the run with its baseline (a healthy run), and the
 * settings that replicas logged with each other.
 */

import { posix, relative, sep } from 'node:path';
import { isWordedAsFailure } from '#catalog/signals/failure-words';
import { maxBy } from '#common/collections';
import { contains } from '#common/interval';
import { mergeRows, type Rows, rowsWithin } from '#common/time-order';
import { roleOf } from '#telemetry/requests/attributes';
import type { Trace } from '#telemetry/requests/request';
import { baseName } from '#telemetry/system/names';
import { withoutFolded } from '#telemetry/table/replica-traffic';
import { comparePeriods, compareRequests } from '../differences/compare.ts';
import type { ItemField, ItemKind, Side } from '../differences/evidence/evidence.ts';
import { withoutIncidentals } from '../differences/evidence/fields.ts';
import { type Judge, Requests } from '../differences/groups/requests.ts';
import { evidenceOf } from '../differences/read-evidence.ts';
import { type ContrastRow, showing } from '../differences/rows.ts';
import { compareSettings, MAX_PER_NODE } from '../differences/settings.ts';
import type { RequestProblem } from '../requests/problems/problem.ts';
import { harmOf } from '../requests/problems/problem.ts';
import type { FactBase } from './run/observations.ts';
import { UNPLACED } from './run/observations.ts';
import type { Place, Run } from './run/run.ts';

export type DifferenceFact = FactBase &
  (
    | {
        readonly type: 'bad-requests';
        readonly failureMode: RequestProblem['failureMode'];
        readonly row: ContrastRow;
      }
    | { readonly type: 'against-baseline'; readonly row: ContrastRow }
    | { readonly type: 'odd-setting'; readonly setting: ReturnType<typeof compareSettings>[number] }
  );

const MAX_ROWS = 3;
/** The lines of a request may be this far from the time of its request line. */
const REQUEST_MS = 5_000;
/** Joining more records into requests would take longer than reading them. `find_differences` has no such limit. */
const MAX_JOINED_ROWS = 300_000;

interface Compared {
  readonly run: Run;
  readonly healthy: Run | undefined;
  /** The traces of the run and of the baseline. */
  readonly traces: readonly Trace[];
  readonly problems: readonly RequestProblem[];
}

/** The first row of each comparison gets room before the further ones of any. */
export async function observeDifferences(compared: Compared): Promise<DifferenceFact[]> {
  // A reduced capture holds only selected records, so a comparison would only find that selection.
  if (compared.run.omitted.records > 0 || compared.healthy?.omitted.records) return [];
  const lists = [await ofRequests(compared), await ofBaseline(compared), await ofReplicas(compared.run)];
  return [...lists.flatMap((list) => list.slice(0, 1)), ...lists.flatMap((list) => list.slice(1))].slice(
    0,
    MAX_ROWS,
  );
}

/** @param root the run that file names are relative to */
export function sideOf({ access, loaded }: Run, rows: Rows, root: Run): Side {
  const prefix = relative(root.loaded.inputs.root, loaded.inputs.root).replaceAll(sep, posix.sep);
  return {
    access,
    rows: withoutFolded(loaded, rows),
    prefix,
    nodes: loaded.nodes.byStream.map((name) => name ?? ''),
  };
}

function at({ file, line }: Place): FactBase {
  return { ...UNPLACED, place: { file, line } };
}

/** What the requests of the worst problem share, against the good ones of the same routes and time. */
async function ofRequests({ run, traces, problems }: Compared): Promise<DifferenceFact[]> {
  const problem = maxBy(problems.filter(harmOf), harmOf);
  if (
    problem === undefined ||
    problem.during.bad === problem.during.all ||
    problem.isEstimate ||
    !problem.routes[0]
  )
    return [];
  const { period, failureMode, apart } = problem;
  const rows = rowsWithin(run.table, run.rows, {
    startMs: period.startMs - REQUEST_MS,
    endMs: period.endMs + REQUEST_MS,
  });
  if (rows.length > MAX_JOINED_ROWS) return [];
  const currentTraces = traces.filter(({ isBaseline }) => !isBaseline);
  const evidence = await evidenceOf([sideOf(run, rows, run)], currentTraces, run.context);
  const tested = kindsOfRoutes(problem, evidence.kinds);
  // The errors that a failed request logs restate its failure, and have rows of their own.
  const kinds = evidence.kinds.filter((kind) => tested.has(kind) || !kind.isProblem);
  const requests = new Requests(kinds, judgeOf(problem, tested));
  const isGiven = (kind: ItemKind, field: ItemField): boolean => {
    const labels = [...field.labels.values()].flat();
    // The fact about these requests already names this attribute.
    const isTold = labels.some((label) => apart?.values.some((value) => label.endsWith(`=${value}`)));
    return isTold || isOutcome(field, labels, tested.has(kind));
  };
  const found = await compareRequests(evidence, requests, isGiven);
  return found.rows.slice(0, found.detectable === undefined ? 0 : 1).map((make) => {
    const row = make();
    return { type: 'bad-requests', failureMode, row, ...at(row) };
  });
}

/**
 * Whether a field only says how a request ended, which cannot be the reason for it. In the request's own
 * line, that includes numbers without a key, such as the status and the size of the response.
 */
function isOutcome({ name, isNumber }: ItemField, labels: readonly string[], isOwnLine: boolean): boolean {
  const isKeyed = labels.some((label) => label.startsWith(`${name}=`));
  return roleOf(name) === 'outcome' || labels.some(isWordedAsFailure) || (isOwnLine && isNumber && !isKeyed);
}

function kindsOfRoutes({ writer, routes }: RequestProblem, kinds: readonly ItemKind[]): Set<ItemKind> {
  const names = new Set(routes.flatMap((route) => [route, withoutIncidentals(route)]));
  const ofRoutes = kinds.filter(
    ({ owner, name }) => baseName(owner) === baseName(writer) && name !== '' && names.has(name),
  );
  // A request with a span is counted by that, and not again by its line.
  const ofSpans = ofRoutes.filter(({ store }) => store.noun === 'span');
  return new Set(ofSpans.length > 0 ? ofSpans : ofRoutes);
}

function judgeOf(
  { failureMode, period, limitMs, times }: RequestProblem,
  tested: ReadonlySet<ItemKind>,
): Judge {
  const [outcomeOf, durationOf] = ['outcome', 'duration_ms'].map((name) =>
    [...tested][0]?.store.requests?.field(name, true),
  );
  const slowMs = limitMs ?? Math.sqrt((times?.before ?? 0) * (times?.during ?? 0));
  return (kind, item) => {
    if (!tested.has(kind) || !contains(period, kind.store.timeOf(item))) return undefined;
    return (failureMode === 'slow' ? Number(durationOf?.(item)) > slowMs : outcomeOf?.(item) === failureMode)
      ? 'bad'
      : 'good';
  };
}

/** Errors and warnings are left out, since they have rows of their own. */
async function ofBaseline({ run, healthy, traces }: Compared): Promise<DifferenceFact[]> {
  if (healthy === undefined) return [];
  const evidence = await evidenceOf(
    [sideOf(run, run.rows, run), sideOf(healthy, healthy.rows, run)],
    traces,
    run.context,
  );
  const { rows } = await comparePeriods({
    ...evidence,
    kinds: evidence.kinds.filter(({ isProblem }) => !isProblem),
  });
  return rows.slice(0, MAX_ROWS).map((make) => {
    const row = make();
    return { type: 'against-baseline', row, ...at(row) };
  });
}

async function ofReplicas(run: Run): Promise<DifferenceFact[]> {
  const rare = run.kinds.filter(({ rows }) => rows.length <= MAX_PER_NODE * run.nodes.length);
  if (run.nodes.length < 2 || rare.length === 0) return [];
  const rows = mergeRows(
    run.table,
    rare.map((log) => log.rows),
  );
  const { lines, kinds, sides } = await evidenceOf([sideOf(run, rows, run)], [], run.context);
  return compareSettings(lines, kinds, lines.nodeOf)
    .slice(0, MAX_ROWS - 1)
    .map((setting) => ({
      type: 'odd-setting',
      setting,
      ...at(showing([setting.odd.example], sides)),
      nodes: [setting.odd.party],
    }));
}
