import { saveCall } from '../analyses/saved-call.ts';
import { loadProjectPatterns } from '../catalog/project/load-patterns.ts';
import type { AnalyzeRequest } from '../diagnosis/arguments.ts';
import { absolutePattern } from '../input/files/collect-paths.ts';
import { streamName } from '../input/files/open-inputs.ts';
import { type FileVersions, fileVersions, stampTails } from '../logs/file-versions.ts';
import type { RequestedRange, TimeRange } from '../logs/times/parse-time.ts';
import { absoluteArguments } from '../logs/times/time-range.ts';
import { type AnalysisRun, analyzeLogs } from './analyze-logs.ts';
import type { AnalysisContext, KeptAnalysis } from './answer/analysis-store.ts';

/**
 * Analyzes logs, unless the store has the complete result of the same request on the same files. Either way the id of
 * the result works in later calls, also in other processes.
 * @param call the arguments of the tool, from which follow-up calls are built
 * @throws UserError like `analyzeLogs`
 */
export async function analyzeOnce(
  request: AnalyzeRequest & RequestedRange,
  call: Record<string, unknown>,
  context: AnalysisContext,
): Promise<KeptAnalysis> {
  // Taken before reading, so that a write during the analysis counts as a change.
  const logs = await fileVersions(request.paths, context);
  const baseline = request.baseline_paths && (await fileVersions(request.baseline_paths, context));
  const earlier = request.before_paths && (await fileVersions(request.before_paths, context));
  const normals = (await context.recallNormals?.()) ?? [];
  const known = normals.map(({ id, updatedMs }) => `${id} ${updatedMs}`);
  const key = resultKey(
    request,
    [context.baseFolder, (await loadProjectPatterns(context)).version, ...known],
    [logs, ...(request.baseline_paths ? [baseline] : []), ...(request.before_paths ? [earlier] : [])],
  );
  let kept = key === undefined ? undefined : context.analyses.list().find((one) => one.key === key);
  let range: TimeRange = request;
  if (kept === undefined) {
    const run = await analyzeLogs(request, context, normals);
    const isComplete = run.analysis.unread === undefined && !run.isOutOfTime;
    range = run.range;
    kept = { ...keep(run, call), ...(isComplete && key !== undefined && { key }) };
  }
  context.signal?.throwIfAborted();
  kept = { ...kept, call: request.isRelative === true ? { ...call, ...absoluteArguments(range) } : call };
  if (logs !== undefined) {
    const saved = await savedRequest(request, range, context.baseFolder);
    kept.inputs ??= { paths: saved.paths, dateOrder: saved.date_order, stamps: stampTails(logs, kept.files) };
    saveCall(kept.id, {
      request: saved,
      hadNodes: request.nodes !== undefined,
      ...(request.symptom !== undefined && { hadSymptom: true }),
      version: logs.stable,
      ...(baseline && { baselineVersion: baseline.stable }),
    });
  }
  context.analyses.put(kept);
  return kept;
}

/** The arguments in a saved call. */
export type SavedRequest = Omit<AnalyzeRequest, 'nodes' | 'since' | 'until'>;

/** What the store keeps of a run. */
export function keep(run: AnalysisRun, call: Record<string, unknown>): KeptAnalysis {
  // Copied, because a quoted line can be a slice that keeps a whole chunk of its file in memory.
  const { analysis, charts, recognition, asBaseline } = run;
  const copy = structuredClone({ analysis, charts, recognition, asBaseline });
  return { ...run.stored, ...copy, findings: copy.analysis.findings, call };
}

/** The key under which a result is reused. Undefined if the same request could have another result later. */
function resultKey(
  request: AnalyzeRequest & RequestedRange,
  circumstances: readonly string[],
  versions: readonly (FileVersions | undefined)[],
): string | undefined {
  const exact = versions.map((version) => version?.exact);
  if (request.isRelative === true || exact.includes(undefined)) return undefined;
  // `sinceMs` and `untilMs` identify the range, however `since` and `until` were written.
  const { since, until, ...deciding } = request;
  return JSON.stringify([deciding, circumstances, exact]);
}

async function savedRequest(
  request: AnalyzeRequest & RequestedRange,
  { sinceMs, untilMs }: TimeRange,
  baseFolder: string,
): Promise<SavedRequest> {
  const { nodes, symptom, since, until, sinceTimeOfDay, untilTimeOfDay, isRelative, ...saved } = request;
  const { paths, baseline_paths, before_paths } = request;
  const absolute = (given: readonly string[]): Promise<string[]> =>
    Promise.all(given.map((path) => absolutePattern(path, baseFolder)));
  // A pasted or piped run is not saved: it cannot be read again, and a paste's path is a digest of its text.
  const onDisk = async (given: readonly string[]): Promise<string[]> =>
    given.every((path) => streamName(path) === undefined) ? absolute(given) : [];
  return {
    ...saved,
    paths: await absolute(paths),
    ...(baseline_paths && { baseline_paths: await onDisk(baseline_paths) }),
    ...(before_paths && { before_paths: await onDisk(before_paths) }),
    ...(sinceMs !== undefined && { sinceMs }),
    ...(untilMs !== undefined && { untilMs }),
  };
}
