/** Reads the spans among the inputs of a run and of its baseline. A file that cannot be used is a warning. */

import { memoize } from '../../common/collections.ts';
import { unionOf } from '../../common/interval.ts';
import { counted } from '../../common/plural.ts';
import { listAndCount } from '../../common/shorten.ts';
import { AttributeTable } from '../../requests/attributes.ts';
import { OperationTable } from '../../requests/operations.ts';
import type { Trace } from '../../requests/request.ts';
import type { Inputs } from '../../table/open-inputs.ts';
import { withMixedLogs } from '../../table/other-telemetry.ts';
import { ExampleWeights } from '../../traces/example-weights.ts';
import { loadTraces } from '../../traces/load-traces.ts';
import { mapSpans } from '../../traces/map-spans.ts';
import { traceOf } from '../../traces/span-requests.ts';
import { SpanStore } from '../../traces/span-store.ts';
import { buildTree } from '../../traces/tree.ts';
import { injectionsOf } from './injections.ts';
import type { Question } from './question.ts';
import { teardownsOf } from './recordings.ts';
import type { Run } from './run.ts';

export interface Spans {
  /** Those of the run itself. */
  readonly store: SpanStore;
  /** Those of both runs, without conversations of agents. */
  readonly traces: readonly Trace[];
  /** The number of spans of the run itself. One that was exported twice or in parts counts once. */
  readonly count: number;
  readonly gaps: readonly string[];
  readonly warnings: readonly string[];
}

/** The most spans kept of a run. Beyond it, whole traces are sampled. */
const MAX_SPANS = 400_000;
const NAMES_SHOWN = 3;

/** Adds the services and calls of the spans to the run's map. */
export async function readSpans(run: Run, { baseline, timezone, period }: Question): Promise<Spans> {
  const { loaded, context } = run;
  const inputs = withMixedLogs(loaded);
  const attributes = new AttributeTable();
  const [gaps, warnings]: [string[], string[]] = [[], []];
  const read = async ({ root, others }: Inputs): Promise<SpanStore> => {
    const store = new SpanStore(undefined, MAX_SPANS, attributes);
    const files = others.flatMap(({ kind, file }) => (kind === 'spans' ? file : []));
    if (files.length === 0) return store;
    const found = await loadTraces({ root, files, warnings: [] }, context, {
      store,
      onlySpans: true,
      timezone,
    });
    warnings.push(...found.warnings);
    mapSpans(store, inputs.map);
    const damaged = files.length - found.spanFiles.filter(({ isDamaged }) => !isDamaged).length;
    if (found.unread.length > 0)
      gaps.push(
        `the time budget ran out before the spans of ${listAndCount(found.unread, NAMES_SHOWN, ({ name }) => name)} were read`,
      );
    else if (damaged > 0)
      gaps.push(`the spans of ${counted(damaged, 'file')} were not read in full (see warnings)`);
    return store;
  };
  const store = await read(inputs);
  if (store.sampling > 1) gaps.push(`1 in ${store.sampling} traces was tested, and only those are counted`);
  const stores = baseline && store.added > 0 ? [store, await read(baseline)] : [store];
  const operations = new OperationTable();
  const found = stores.map((own) => {
    // The other run may have added addresses since these spans were mapped.
    own.namePeer = memoize((peer: string) => inputs.map.nameOf(peer));
    const isTeardown = unionOf(teardownsOf(own === store ? inputs : (baseline ?? inputs)));
    const untilMs = own === store ? period.endMs : Infinity;
    return tracesOf(own, operations, own !== store, (timeMs) => timeMs <= untilMs && !isTeardown(timeMs));
  });
  const count = store.added - (found[0]?.mergedRecords ?? 0);
  // A trace that waited for an injected fault is evidence only if it failed.
  const { delays } = injectionsOf(run);
  const isEvidence = ({ requests }: Trace): boolean =>
    !requests.some(({ timeMs, durationMs }) => delays({ startMs: timeMs, endMs: timeMs + durationMs })) ||
    requests[0]?.outcome !== 'ok';
  return { store, traces: found.flatMap(({ traces }) => traces.filter(isEvidence)), count, gaps, warnings };
}

/** The traces that begin at a time that counts, and the number of records that were no spans of their own. */
function tracesOf(
  store: SpanStore,
  operations: OperationTable,
  isBaseline: boolean,
  counts: (timeMs: number) => boolean,
): { traces: Trace[]; mergedRecords: number } {
  let mergedRecords = 0;
  const weights = new ExampleWeights();
  const traces = store.traceNumbers().flatMap((number) => {
    const spans = store.getSpans(number);
    if (spans[0]?.step?.isConversation) return [];
    const tree = buildTree(spans);
    mergedRecords += tree.mergedRecords;
    const trace = traceOf(tree, operations, isBaseline, weights);
    return counts(trace.requests[0]?.timeMs ?? Number.NaN) ? trace : [];
  });
  weights.finish();
  return { traces, mergedRecords };
}
