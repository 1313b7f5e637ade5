import { iso } from '../../../common/iso.ts';
import type { Capture } from '../../../input/files/capture-manifest.ts';
import { traceIdInText } from '../../../logs/fields/trace-ids.ts';
import type { Onset } from '../../causes/detectors/detector.ts';
import { type Change, isError } from '../../changes/change.ts';
import { idOf } from '../../work/ids/stories.ts';
import type { Evidence, Finding, NextStep } from '../types.ts';

/** The time that a suggested query covers before and after the start of a fault. */
const LOOK_AROUND_MS = 10_000;
/** The number of calls suggested for a finding that is not a root cause. The context of its key line comes first. */
const MAX_SECONDARY_STEPS = 1;

/** The arguments that suggested calls need. */
export interface StepContext {
  analysisId: string;
  /** The analyzed paths, as the caller gave them. */
  paths: string[];
  /** False if all input is spans and metrics. */
  hasLogs?: boolean;
}

/** The follow-up calls for a finding: all logs at its start, the context of its key line, and a trace. */
export function nextSteps(
  began: { startMs: number; onset: Onset | undefined } | undefined,
  evidence: readonly Evidence[],
  { analysisId, paths, hasLogs }: StepContext,
  traceId?: string,
): NextStep[] {
  const first = evidence[0];
  if (!first) return [];
  if (hasLogs === false) return traceId === undefined ? [] : [showTrace(traceId, paths)];
  const around = linesAround(first, analysisId, `context of the key evidence line, on ${first.node}`);
  if (began === undefined) return [around, ...traceStep(evidence, paths)];
  const { startMs, onset } = began;
  const fromMs = Math.min(startMs - LOOK_AROUND_MS, onset?.earliestMs ?? startMs);
  const toMs = (onset?.latestMs ?? startMs) + LOOK_AROUND_MS;
  const atOnset: NextStep = {
    tool: 'query_logs',
    arguments: { analysis_id: analysisId, since: iso(fromMs), until: iso(toMs), format: 'lines' },
    why: 'what all nodes logged when it began',
  };
  if (traceId !== undefined) return [showTrace(traceId, paths), atOnset];
  return [atOnset, around, ...traceStep(evidence, paths)];
}

function showTrace(traceId: string, paths: string[]): NextStep {
  const why = 'a typical bad request, with its attributes and logs';
  return { tool: 'reconstruct_trace', arguments: { paths, trace_id: traceId }, why };
}

/** A call that reconstructs the first trace mentioned in the evidence. */
function traceStep(evidence: readonly Evidence[], paths: string[]): NextStep[] {
  for (const { text, node } of evidence) {
    const traceId = traceIdInText(text);
    if (traceId === undefined) continue;
    const why = `trace a request logged by ${node} across all services`;
    return [{ tool: 'reconstruct_trace', arguments: { paths, trace_id: traceId }, why }];
  }
  return [];
}

/** The steps that are not yet in `suggested`, to which they are added. Only a root cause keeps all of them. */
export function unsuggested(
  steps: readonly NextStep[],
  role: Finding['role'],
  suggested: Set<string>,
): NextStep[] {
  const isRootCause = role === 'root-cause';
  const fresh = (isRootCause ? steps : steps.toSorted(aroundFirst)).filter((step) => {
    const call = JSON.stringify([step.tool, step.arguments]);
    return !suggested.has(call) && suggested.add(call);
  });
  return isRootCause ? fresh : fresh.slice(0, MAX_SECONDARY_STEPS);
}

function aroundFirst(a: NextStep, b: NextStep): number {
  return Number('around' in b.arguments) - Number('around' in a.arguments);
}

/** The step for an analysis without a serious finding: the context of the most important change. */
export function stepsWithoutFinding(
  changes: readonly Change[],
  { analysisId, paths }: StepContext,
): NextStep[] {
  const change = changes.find(
    (one) =>
      one.count > 0 &&
      !one.traffic &&
      !(one.isDeployment && one.value) &&
      (isError(one) || one.untested !== 'startup'),
  );
  if (change?.metric)
    return [{ tool: 'analyze_metrics', arguments: { paths }, why: 'all that changed in the metrics' }];
  if (change?.ids) {
    const filter = { analysis_id: analysisId, text: idOf(change.ids.cases[0].story), format: 'lines' };
    return [{ tool: 'query_logs', arguments: filter, why: 'all lines of the first deviating id' }];
  }
  if (change?.requests?.example !== undefined) return [showTrace(change.requests.example, paths)];
  const first = change?.sample;
  const why = 'the context of the most telling line';
  return first ? [linesAround(first, analysisId, why)] : [];
}

/** A capture should show this much of the time before an incident. */
const NORMAL_MS = 600_000;

/**
 * The fetch of what a narrow capture leaves out: the records around its selector, or the time before its incident.
 * @param onsetMs when the first episode began
 */
export function widerFetch(captures: readonly Capture[], onsetMs: number | undefined): NextStep[] {
  const [{ manifest } = {}, ...others] = captures;
  // Whoever passes several captures has already looked further.
  if (manifest === undefined || others.length > 0) return [];
  const { source, asked, wider } = manifest;
  const [sinceMs, untilMs] = [Date.parse(asked.since), Date.parse(asked.until)];
  const beforeMs = (onsetMs ?? untilMs) - sinceMs;
  const isLate = beforeMs >= 0 && beforeMs < NORMAL_MS / 2;
  if (wider === undefined && !isLate) return [];
  const lacking = [
    ...(wider === undefined ? [] : ['what its selector leaves out']),
    ...(isLate ? ['the time before, which shows what is normal'] : []),
  ];
  const since = isLate ? iso(Math.max(0, sinceMs - NORMAL_MS)) : asked.since;
  return [
    {
      tool: 'fetch_telemetry',
      arguments: { source, ...asked, since, selector: wider ?? asked.selector },
      why: `the capture is narrow: also fetch ${lacking.join(', and ')}`,
    },
  ];
}

function linesAround(
  { file, line }: Pick<Evidence, 'file' | 'line'>,
  analysisId: string,
  why: string,
): NextStep {
  const around = { file, line, before: 10, after: 10 };
  return { tool: 'query_logs', arguments: { analysis_id: analysisId, around }, why };
}
