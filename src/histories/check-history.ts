import { counted } from '../logs/plural.ts';
import type { AnomalyRow, HistoryAnswer, OperationRow } from './answer.ts';
import { Budget } from './budget.ts';
import type { Anomaly, Check } from './check.ts';
import { type Choice, chooseModel } from './choose-model.ts';
import { describeOperation } from './describe-operation.ts';
import { drawTimeline } from './draw-timeline.ts';
import { type HistoryContext, loadHistory } from './load-history.ts';
import type { Operation } from './operation.ts';
import { PATTERN_OF } from './pattern-of.ts';
import { pairEvents } from './read/pair-events.ts';
import type { HistoryRequest } from './request.ts';
import { runCheck } from './run-check.ts';

/**
 * Checks whether a correct system could have produced a history of operations.
 * @throws UserError if the history or the request is invalid
 */
export async function checkHistory(request: HistoryRequest, context: HistoryContext): Promise<HistoryAnswer> {
  const startMs = performance.now();
  const endMs = Math.min(startMs + request.timeoutMs, context.deadlineMs ?? Infinity);
  const budget = new Budget(endMs, request.maxMemoryMb * 2 ** 20, context.signal);
  const { root, file, events, warnings } = await loadHistory(request, context);
  const operations = pairEvents(events);
  const choice: Choice =
    request.model === 'auto' ? chooseModel(operations) : { model: request.model, reason: '' };
  const check = await runCheck(operations, choice.model, request, budget);
  const notes = [...warnings, ...check.notes];
  const picture = check.counterexample && drawTimeline(check.counterexample, check.counterexample.at(-1));
  return {
    verdict: check.verdict,
    summary: summaryOf(check, choice.model, operations.length),
    ...(root !== undefined && { root }),
    ...(file !== undefined && { file }),
    model: choice.model,
    ...(choice.reason !== '' && { model_reason: choice.reason }),
    ...(check.levels && { consistency_models: check.levels }),
    ...(check.ruledOut !== undefined && check.ruledOut.length > 0 && { ruled_out: check.ruledOut }),
    operations: operations.length,
    anomalies: check.anomalies.map(rowOfAnomaly),
    ...(check.counterexample && { smallest_counterexample: check.counterexample.map(rowOf) }),
    ...(picture !== undefined && { visualization: picture }),
    ...(check.progress !== undefined && { progress: check.progress }),
    elapsed_ms: Math.round(performance.now() - startMs),
    ...(notes.length > 0 && { warnings: notes }),
  };
}

function summaryOf({ verdict, anomalies, progress }: Check, model: string, operations: number): string {
  const [first, ...more] = anomalies;
  if (verdict === 'invalid' && first !== undefined) {
    const others = new Set(more.map(({ type }) => type).filter((type) => type !== first.type));
    return `${first.summary}${others.size === 0 ? '' : `; also ${[...others].join(', ')}`}`;
  }
  if (verdict === 'unknown')
    return first?.summary ?? progress ?? 'the history does not determine which operation observed which';
  return `${counted(operations, 'operation is', 'operations are')} consistent with the ${model} model`;
}

function rowOfAnomaly({ type, summary, operations, count }: Anomaly): AnomalyRow {
  const pattern = PATTERN_OF[type];
  return {
    type,
    summary,
    ...(count !== undefined && { count }),
    ...(pattern !== undefined && { pattern }),
    operations: operations.map(rowOf),
  };
}

function rowOf(operation: Operation): OperationRow {
  const { line, endLine, process, outcome } = operation;
  return {
    line,
    ...(endLine !== undefined && { end_line: endLine }),
    ...(process !== 'nil' && { process }),
    operation: describeOperation(operation),
    ...(outcome !== 'ok' && { outcome }),
  };
}
