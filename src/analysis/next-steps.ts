import type { Onset } from '../detectors/detector.ts';
import { traceIdInText } from '../traces/readers/trace-ids.ts';
import { iso } from './iso.ts';
import type { DigestRows, Evidence, Finding, NextStep } from './types.ts';

/** How far a next step looks before and after a beginning. */
const LOOK_AROUND_MS = 10_000;
/** Steps of a finding that is no root cause: its lines are looked at, the rest is the cause's. */
const STEPS_OF_OTHERS = 1;

/** What a step needs to know beside its finding. */
export interface StepContext {
  analysisId: string;
  /** What was analysed, as the caller named it. */
  paths: string[];
}

/** The calls worth making next for a finding: all nodes when it began, the lines around its proof, its request. */
export function nextSteps(
  began: { startMs: number; onset: Onset | undefined } | undefined,
  evidence: readonly Evidence[],
  { analysisId, paths }: StepContext,
): NextStep[] {
  const first = evidence[0];
  if (!first) return [];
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
  return [atOnset, around, ...traceStep(evidence, paths)];
}

/** Where a line that proves the finding belongs to a trace, the way of that request through all services. */
function traceStep(evidence: readonly Evidence[], paths: string[]): NextStep[] {
  for (const { text, node } of evidence) {
    const traceId = traceIdInText(text);
    if (traceId === undefined) continue;
    const why = `trace a request logged by ${node} across all services`;
    return [{ tool: 'reconstruct_trace', arguments: { paths, trace_id: traceId }, why }];
  }
  return [];
}

/** Root causes keep their steps, other findings one that nobody has named yet; no call is proposed twice. */
export function withoutRepeatedSteps(findings: readonly Finding[]): Finding[] {
  const named = new Set<string>();
  return findings.map((finding) => {
    const { next_steps = [], ...rest } = finding;
    const most = finding.role === 'root-cause' ? next_steps.length : STEPS_OF_OTHERS;
    const own = finding.role === 'root-cause' ? next_steps : [...next_steps].sort(aroundFirst);
    const fresh = own.filter((step) => {
      const call = JSON.stringify([step.tool, step.arguments]);
      return named.has(call) ? false : named.add(call) !== undefined;
    });
    return fresh.length === 0 ? rest : { ...rest, next_steps: fresh.slice(0, most) };
  });
}

function aroundFirst(a: NextStep, b: NextStep): number {
  return Number('around' in b.arguments) - Number('around' in a.arguments);
}

/** Where no finding is serious: the lines around the most important change. */
export function stepsWhereQuiet(digest: DigestRows, analysisId: string): NextStep[] {
  const first = digest.changes.find(
    ({ row, routine, isError }) => row.count > 0 && (isError || routine !== 'start-up'),
  )?.row;
  const why = 'context of the most important change: start here if users saw a failure';
  return first ? [linesAround(first, analysisId, why)] : [];
}

function linesAround(
  { file, line }: Pick<Evidence, 'file' | 'line'>,
  analysisId: string,
  why: string,
): NextStep {
  const around = { file, line, before: 10, after: 10 };
  return { tool: 'query_logs', arguments: { analysis_id: analysisId, around }, why };
}
