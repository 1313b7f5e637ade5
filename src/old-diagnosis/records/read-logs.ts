import { loadCatalog } from '../../catalog/patterns/load-catalog.ts';
import { sumBy } from '../../common/counting.ts';
import { type Interval, overlap } from '../../common/interval.ts';
import type { Omission } from '../../common/omission.ts';
import { counted } from '../../common/plural.ts';
import type { RunContext } from '../../common/run-context.ts';
import { UserError } from '../../common/user-error.ts';
import type { AnalyzeRequest } from '../../diagnosis/arguments.ts';
import type { LogFile } from '../../logs/event.ts';
import { DEFAULT_MAX_FILES, type FoundFiles, type OtherFile } from '../../logs/find-files.ts';
import { inferDateOrders } from '../../logs/times/date-orders.ts';
import type { RequestedRange, TimeRange } from '../../logs/times/parse-time.ts';
import { describeRange, describeSpans, resolveRange } from '../../logs/times/time-range.ts';
import { readTimeSpans } from '../../logs/times/time-spans.ts';
import { inferTimeZones } from '../../logs/times/time-zones.ts';
import { inferYears } from '../../logs/times/years.ts';
import { type LoadedDumps, loadDumps } from '../../system/dumps/load-dumps.ts';
import { mapNodes } from '../../system/instances.ts';
import type { LoadedSystem } from '../../system/objects/load-system.ts';
import { loadSystem } from '../../system/objects/load-system.ts';
import { findTelemetry } from '../../table/other-telemetry.ts';
import { ParsedFiles } from '../read/parsed-files.ts';
import { SignalReader } from '../read/read-signals.ts';
import { withTimeForNodes } from '../read/time-budget.ts';
import { type BuiltEvidence, buildEvidence } from './nodes/build-evidence.ts';
import {
  applyOffsets,
  clockWarning,
  findCorrectableClocks,
  recordCorrections,
} from './nodes/clock-correction.ts';
import type { LogScan } from './pass/log-scan.ts';
import { type Pass, scanFiles } from './pass/scan-files.ts';
import { type ScanVocabulary, standardVocabulary } from './pass/shape-catalog.ts';

/** The scan of some logs and the evidence built from it. */
export interface ScannedLogs {
  readonly scan: LogScan;
  readonly built: BuiltEvidence;
}

/** The scan and the evidence of the requested time with its context. */
interface Reading {
  pass: Pass;
  built: BuiltEvidence;
}

type Sought = Pick<ScanVocabulary, 'peers' | 'project'>;

/** Everything that was read for an analysis. */
export interface LogInput extends Reading {
  /** The folder that file names are relative to. */
  root: string;
  files: readonly LogFile[];
  /** The request, with absolute times. */
  request: AnalyzeRequest;
  range: TimeRange;
  /** `range` as an interval. */
  interval: Interval;
  baseline: (ScannedLogs & { root: string }) | undefined;
  signals: SignalReader;
  /** The state, and the map of all inputs. */
  system: LoadedSystem;
  /** The dumps, less those that are stamped with a time outside `range`. */
  dumped: LoadedDumps;
  /** The files that were left out before reading. */
  found: Pick<FoundFiles, 'unread' | 'leftOut' | 'isLate' | 'others' | 'captures' | 'gaps' | 'failures'>;
  warnings: string[];
  omissions: Omission[];
}

/**
 * The context read on either side of the requested time. It covers normal operation to compare with, the shutdown
 * before a start, and the end of a gap.
 */
const CONTEXT_MS = 300_000;

/**
 * Finds and scans the logs and the baseline of a request, and builds their evidence.
 * @param sought what the scan looks for beside the catalog's phrases
 * @throws UserError if a path cannot be used, there are too many files, or no record was read.
 */
export async function readLogs(
  given: AnalyzeRequest & RequestedRange,
  context: RunContext,
  sought: Sought = {},
): Promise<LogInput> {
  const parsed = new ParsedFiles();
  const found = await findTelemetry(given.paths, {
    ...context,
    readExport: (file, onEvent, options) => parsed.read(file, undefined, onEvent, options),
  });
  checkFileLimit(found);
  if (found.isLate) context.onSkipped?.('opening or unpacking some files (see warnings)');
  const dumped = await loadDumps(found.files, context);
  const dated = inferYears(await inferDateOrders(dumped.logs, given.date_order, context));
  const system = await loadSystem(
    given.timezone === undefined ? inferTimeZones(dated) : dated,
    context,
    given.timezone,
  );
  system.aside.push(...dumped.aside);
  system.gaps.push(...dumped.gaps);
  const { logs: files, map, cluster } = system;
  const signals = new SignalReader(given.timezone, map);
  await signals.read(found.others, found.root, withTimeForLogs(context, found));
  const { range, warnings: rangeWarnings } = await resolveRange(given, files, given.timezone, context, [
    ...signals.periods(),
    ...(cluster && cluster.clock.basis !== 'none'
      ? [{ startMs: cluster.clock.nowMs, endMs: cluster.clock.nowMs }]
      : []),
  ]);
  const request: AnalyzeRequest = { ...given, ...range };
  const reading = await readOnOneClock(system, request, withTimeForNodes(context, files), sought, parsed);
  mapNodes(reading.built.input.nodes, map);
  const { pass } = reading;
  await signals.read(mixedLogs(pass), found.root, context);
  const notes = {
    warnings: [...rangeWarnings, ...system.warnings, ...dumped.warnings, ...found.warnings, ...pass.warnings],
    omissions: [...pass.omissions],
  };
  const input = {
    ...reading,
    ...notes,
    root: found.root,
    files,
    request,
    range,
    interval: { startMs: request.sinceMs ?? -Infinity, endMs: request.untilMs },
    baseline: await readBaseline(request, signals, context, notes),
    signals,
    system,
    dumped: {
      ...dumped,
      dumps: dumped.dumps.filter(
        ({ timeMs }) =>
          timeMs === undefined ||
          (timeMs >= (range.sinceMs ?? -Infinity) && timeMs <= (range.untilMs ?? Infinity)),
      ),
    },
    found,
  };
  notes.warnings.push(...signals.warnings);
  const hasSignals =
    signals.periods().some((period) => overlap(period, input.interval)) ||
    signals.metrics?.series.some(({ clock }) => clock !== 'epoch') ||
    signals.agents(range) !== undefined ||
    input.dumped.dumps.length > 0 ||
    (cluster?.objects.length ?? 0) > 0;
  if (!hasSignals && [...pass.scan.streams.values()].every(({ requested }) => requested.records === 0))
    throw new UserError(await explainNoRecords(input, context));
  return input;
}

/** The context for reading spans and metrics. It leaves the logs their share of the time, and at least a quarter. */
function withTimeForLogs(context: RunContext, { files, others }: FoundFiles): RunContext {
  if (files.length === 0) return context;
  const bytes = sumBy(others, ({ file }) => file.bytes);
  const share = Math.min(3 / 4, Math.max(1 / 4, bytes / (bytes + sumBy(files, (file) => file.bytes))));
  const nowMs = performance.now();
  return {
    ...context,
    onProgress: () => undefined,
    deadlineMs: nowMs + ((context.deadlineMs ?? Infinity) - nowMs) * share,
  };
}

/**
 * Reads the logs, and scans them again with corrected times if a node's clock has a constant offset. Otherwise its
 * records could appear to precede their causes. The first reading is kept if the time budget ends.
 */
async function readOnOneClock(
  { logs: files, map }: LoadedSystem,
  request: AnalyzeRequest,
  context: RunContext,
  sought: Sought,
  parsed: ParsedFiles,
): Promise<Reading> {
  const read = async (logs: readonly LogFile[], run: RunContext, earlier?: Pass): Promise<Reading> => {
    const pass = await scanFiles(
      logs,
      { aroundMs: CONTEXT_MS, ...request },
      run,
      { ...standardVocabulary(), ...sought },
      earlier ?? { parsed },
    );
    return { pass, built: buildEvidence(pass.scan, loadCatalog(), files, map) };
  };
  const first = await read(files, context);
  const wrong = findCorrectableClocks(first.built);
  if (wrong.length === 0 || first.pass.omissions.length > 0) return first;
  const second = await read(
    applyOffsets(first.pass.files, first.built, wrong),
    { ...context, onProgress: () => undefined },
    first.pass,
  );
  if (second.pass.omissions.length > 0) {
    context.onSkipped?.('the correction of wrong clocks');
    return first;
  }
  second.pass.warnings.unshift(...wrong.map(clockWarning));
  return { ...second, built: recordCorrections(second.built, wrong) };
}

/**
 * Reads the healthy run in full, ignoring `since` and `until`. Undefined if there is none, or if the time budget ends
 * before both runs are read: against half a run, everything looks new or missing.
 * @throws UserError if it has no records.
 */
async function readBaseline(
  request: AnalyzeRequest,
  signals: SignalReader,
  context: RunContext,
  notes: { warnings: string[]; omissions: Omission[] },
): Promise<(ScannedLogs & { root: string }) | undefined> {
  if (request.baseline_paths === undefined) return undefined;
  const found = await findTelemetry(request.baseline_paths, context);
  checkFileLimit(found);
  const dumped = await loadDumps(found.files, context);
  const { logs, map } = await loadSystem(
    await inferDateOrders(dumped.logs, request.date_order, context),
    context,
  );
  found.files = logs;
  const unbounded: AnalyzeRequest = { ...request };
  delete unbounded.sinceMs;
  delete unbounded.untilMs;
  const complete = notes.omissions.length === 0;
  const pass = complete ? await scanFiles(found.files, unbounded, context, standardVocabulary()) : undefined;
  if (pass === undefined || pass.omissions.length > 0 || found.isLate) {
    notes.omissions.push({
      what: 'the baseline comparison: the time budget ended before both runs were read. Pass fewer files for each',
      count: found.files.length,
    });
    return undefined;
  }
  notes.warnings.push(...found.warnings, ...pass.warnings);
  const others = [...found.others, ...mixedLogs(pass)];
  await signals.read(others, found.root, { ...context, onProgress: () => undefined }, true);
  if (pass.scan.streams.size === 0) {
    if (others.length + dumped.dumps.length > 0) return undefined;
    throw new UserError(
      `no records found in ${counted(found.files.length, 'file')} of "baseline_paths"; pass the logs of a healthy run, or omit it`,
    );
  }
  const built = buildEvidence(pass.scan, loadCatalog(), [], map);
  return { scan: pass.scan, built, root: found.root };
}

async function explainNoRecords(
  { pass, files, range, request, warnings, signals, system }: LogInput,
  context: RunContext,
): Promise<string> {
  if (pass.omissions.length > 0)
    return 'the time budget ended before any record was read. Pass fewer files or one folder at a time, or retry.';
  if (files.length === 0 && system.cluster?.intended.length)
    return 'the input has only manifests, which say what was intended. Add the state (kubectl get all,endpoints,events -o yaml) or logs.';
  const during = describeRange(range);
  const spans =
    during === '' ? [] : [...(await readTimeSpans(files, request.timezone, context)), ...signals.periods()];
  const advice =
    spans.length > 0
      ? `The logs run ${describeSpans(spans)}; choose a time in that range, or omit "since" and "until".`
      : 'Pass non-empty logs, or widen the time range.';
  return (
    `no records found in ${counted(files.length + signals.files.length + system.aside.length, 'file')}${during && ` between "since" and "until" (${during})`}. ` +
    `${advice}${warnings.length > 0 ? ` Warnings: ${warnings.slice(0, 3).join('; ')}` : ''}`
  );
}

/**
 * Refuses more logs than the limit, since an arbitrary part of them gives a misleading diagnosis. If most of the files
 * that were opened are not logs, the analysis goes on and is marked as partial.
 */
export function checkFileLimit({
  files,
  leftOut,
  root,
  isLate,
}: Pick<FoundFiles, 'files' | 'leftOut' | 'root' | 'isLate'>): void {
  if (leftOut === 0 || (files.length <= DEFAULT_MAX_FILES / 2 && !isLate)) return;
  const [found, limit] = [DEFAULT_MAX_FILES + leftOut, DEFAULT_MAX_FILES].map((count) =>
    count.toLocaleString('en-US'),
  );
  throw new UserError(
    `too many files: at least ${found} under ${root}, and an analysis reads at most ${limit}. Pass a subfolder, or a glob that selects the nodes or days of the incident.`,
  );
}

/** The logs in which spans or metrics were skipped. */
function mixedLogs({ files, reports }: Pass): OtherFile[] {
  const kinds = new Map(reports.map(({ name, skipped }) => [name, skipped]));
  return files.flatMap((file) =>
    [...(kinds.get(file.name) ?? [])].map((kind) => ({
      kind,
      name: file.name,
      path: file.path,
      file,
      isMixed: true,
    })),
  );
}
