/** Reads the spans and the metrics that are among the inputs of an analysis. */

import { distinct, memoize } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Period } from '../../common/interval.ts';
import { counted } from '../../common/plural.ts';
import type { RunContext } from '../../common/run-context.ts';
import { listAndCount } from '../../common/shorten.ts';
import { UserError } from '../../common/user-error.ts';
import type { LogFile } from '../../logs/event.ts';
import type { OtherFile } from '../../logs/find-files.ts';
import type { TimeRange } from '../../logs/times/parse-time.ts';
import type { Metrics } from '../../metrics/read/read-metrics.ts';
import { AttributeTable } from '../../requests/attributes.ts';
import { OperationTable } from '../../requests/operations.ts';
import type { Trace } from '../../requests/request.ts';
import type { SystemMap } from '../../system/map.ts';
import { type AgentReport, AgentSurvey } from '../../traces/agents/survey-agents.ts';
import { ExampleWeights } from '../../traces/example-weights.ts';
import { loadTraces } from '../../traces/load-traces.ts';
import { mapSpans } from '../../traces/map-spans.ts';
import type { Span } from '../../traces/span.ts';
import { traceOf } from '../../traces/span-requests.ts';
import { SpanStore } from '../../traces/span-store.ts';
import { buildTree } from '../../traces/tree.ts';

/** The most spans kept of a run. Beyond it, whole traces are sampled. */
const MAX_SPANS = 400_000;
const NAMES_SHOWN = 3;

/** Collects the spans and the series of a run and of its baseline. A file that cannot be used is a warning. */
export class SignalReader {
  readonly warnings: string[] = [];
  /** What was not read completely, as clauses. */
  readonly gaps: string[] = [];
  /** The files that hold no log. */
  readonly files: LogFile[] = [];
  readonly formats: { format: string; files: number; lines: number }[] = [];
  readonly #attributes = new AttributeTable();
  readonly #stores = [false, true].map(() => new SpanStore(undefined, MAX_SPANS, this.#attributes));
  readonly #metrics: (Metrics | undefined)[] = [undefined, undefined];
  readonly #timezone: string | undefined;

  readonly #map: SystemMap;

  /** @param map it gets what the spans and the labels say about the system */
  constructor(timezone: string | undefined, map: SystemMap) {
    this.#map = map;
    this.#timezone = timezone;
  }

  get metrics(): Metrics | undefined {
    return this.#metrics[0];
  }

  get baselineMetrics(): Metrics | undefined {
    return this.#metrics[1];
  }

  /** The number of spans in the run, and the sampling: one in `sampling` traces is kept. */
  get spans(): { count: number; sampling: number } {
    return { count: this.#stores[0]?.added ?? 0, sampling: this.#stores[0]?.sampling ?? 1 };
  }

  async read(
    others: readonly OtherFile[],
    root: string,
    context: RunContext,
    isBaseline = false,
  ): Promise<void> {
    const ofKind = (wanted: OtherFile['kind']): LogFile[] =>
      others.flatMap(({ kind, file }) => (kind === wanted ? file : []));
    if (!isBaseline) for (const { file, isMixed } of others) if (!isMixed) this.files.push(file);
    const withMetrics = await this.#readSpans(ofKind('spans'), root, context, isBaseline);
    await this.#readMetrics(distinct(ofKind('metrics'), withMetrics), root, context, isBaseline);
  }

  /** Loads the spans of some files, and returns the files that hold metrics too. */
  async #readSpans(
    files: LogFile[],
    root: string,
    context: RunContext,
    isBaseline: boolean,
  ): Promise<LogFile[]> {
    const store = this.#stores[Number(isBaseline)];
    if (files.length === 0 || store === undefined) return [];
    const { sampling } = store;
    const loaded = await loadTraces({ root, files, warnings: [] }, context, {
      store,
      onlySpans: true,
      timezone: this.#timezone,
    });
    this.warnings.push(...loaded.warnings);
    mapSpans(store, this.#map);
    if (store.sampling > sampling && !isBaseline)
      this.warnings.push(
        `1 in ${store.sampling} traces is tested, so changes count only those and their shares are estimates. Pass a shorter export for exact counts.`,
      );
    const unread = files.length - loaded.spanFiles.filter(({ isDamaged }) => !isDamaged).length;
    if (loaded.unread.length > 0) {
      const names = listAndCount(loaded.unread, NAMES_SHOWN, ({ name }) => name);
      context.onSkipped?.(`reading the spans of ${names}`);
    } else if (unread > 0)
      this.gaps.push(`the spans of ${counted(unread, 'file')} were not read in full (see warnings)`);
    for (const [format, lines] of isBaseline ? [] : loaded.formats)
      this.formats.push({ format: `${format}-spans`, files: loaded.spanFiles.length, lines });
    return loaded.spanFiles.flatMap(({ file, hasMetrics }) => (hasMetrics ? file : []));
  }

  async #readMetrics(
    files: readonly LogFile[],
    root: string,
    context: RunContext,
    isBaseline: boolean,
  ): Promise<void> {
    if (files.length === 0) return;
    const { readMetricsFiles } = await import('../../metrics/read/read-metrics.ts');
    try {
      const read = await readMetricsFiles(
        { root, files: [...files], warnings: [] },
        { timezone: this.#timezone, mayBeMixed: true, map: this.#map },
        context,
      );
      this.warnings.push(...read.warnings);
      if (read.isPartial) this.gaps.push('some metrics were not read (see warnings)');
      if (read.series.length === 0) return;
      const known = this.#metrics[Number(isBaseline)];
      this.#metrics[Number(isBaseline)] = { ...read, series: [...(known?.series ?? []), ...read.series] };
      if (!isBaseline)
        this.formats.push({
          format: 'metrics',
          files: files.length,
          lines: sumBy(read.series, ({ points }) => points),
        });
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      this.warnings.push(error.message);
      this.gaps.push('the metrics could not be read (see warnings)');
    }
  }

  /** The traces of both runs. Those of the run itself begin no later than `untilMs`. */
  traces(untilMs = Infinity): Trace[] {
    const operations = new OperationTable();
    return this.#stores.flatMap((store, i) => {
      // The logs have added their addresses since the spans were read.
      store.namePeer = memoize((peer: string) => this.#map.nameOf(peer));
      const weights = new ExampleWeights();
      const traces = store.traceNumbers().flatMap((number) => {
        const spans = store.getSpans(number);
        if (spans[0]?.step?.isConversation) return [];
        const trace = traceOf(buildTree(spans), operations, i > 0, weights);
        return (trace.requests[0]?.timeMs ?? Number.NaN) <= (i > 0 ? Infinity : untilMs) ? trace : [];
      });
      weights.finish();
      return traces;
    });
  }

  /** The agents of the traces that overlap a range or have no times. */
  agents({ sinceMs = -Infinity, untilMs = Infinity }: TimeRange): AgentReport | undefined {
    const [store] = this.#stores;
    if (!store?.hasSteps) return undefined;
    const survey = new AgentSurvey();
    for (const number of store.traceNumbers()) {
      const spans = store.getSpans(number);
      const isInRange = ({ startUs, durationUs }: Span): boolean =>
        !(startUs / 1000 > untilMs || (startUs + (durationUs || 0)) / 1000 < sinceMs);
      if (spans.some(isInRange)) survey.add(buildTree(spans));
    }
    return survey.report();
  }

  /** The times that the spans and each dated series cover. */
  periods(): Period[] {
    const dated = (this.metrics?.series ?? []).filter(
      ({ clock, times }) => clock === 'epoch' && times.length > 0,
    );
    return [
      ...(this.#stores[0]?.period() ?? []),
      ...dated.map(({ times }) => ({ startMs: times[0] ?? 0, endMs: times.at(-1) ?? 0 })),
    ];
  }
}
