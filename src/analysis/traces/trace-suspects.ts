/**
 * Finds the *suspects* of `reconstruct_trace`, the services that are likely at fault. It converts traces and log
 * records for `rankSuspects`, the ranking that all tools share. The *baseline* is traces of a healthy period.
 */

import type { Trace } from '#telemetry/requests/request';
import { evenSample } from '#telemetry/requests/split';
import type { LoadedTraces } from '#telemetry/spans/loaded';
import { normalizeId } from '#telemetry/spans/span';
import type { TraceTree } from '#telemetry/spans/tree';
import type { SystemMap } from '#telemetry/system/map';
import type { Difference } from '../requests/difference.ts';
import { OperationTable } from '../requests/operations.ts';
import { silenceRow } from '../requests/peers/silence-rows.ts';
import { findSilentNodes } from '../requests/peers/silent-nodes.ts';
import { surveyRequests } from '../requests/survey.ts';
import { rankSuspects } from '../requests/suspects.ts';
import { requestTable } from '../requests/table/request-table.ts';
import type { LoggedLine } from '../requests/table/steps.ts';
import type { ServiceSuspect, SkewRow } from './answer-schema.ts';
import { skewedServices } from './clock-skew.ts';
import { traceOf } from './span-requests.ts';
import { loadTree } from './survey.ts';

/** Some traces of the input or of the baseline, by their numbers in the store. */
export interface TraceSet {
  readonly loaded: LoadedTraces;
  readonly numbers: readonly number[];
  readonly spans: number;
  readonly requested?: TraceTree | undefined;
}

/** Requests take far more memory than stored spans, so larger inputs are tested on an even sample of their traces. */
export const MAX_TESTED_SPANS = 250_000;
const MAX_SUSPECTS = 8;
const MAX_REASONS = 2;
/** The harm, from 0 to 1, that the ranking assumes for a skewed clock. It is the same for any size of skew. */
const SKEW_HARM = 0.4;
/** If more services than this have skewed clocks, none stands out, and skew is not counted. */
const MAX_SKEWED = 3;

export function traceSuspects(
  input: TraceSet,
  baseline: TraceSet | undefined,
  map: SystemMap,
  skew: readonly SkewRow[],
): ServiceSuspect[] {
  const sets = baseline ? [baseline, input] : [input];
  const operations = new OperationTable(sets.map(({ loaded }) => loaded.store));
  const survey = surveyRequests(
    sets.flatMap((set): Trace[] => {
      const limit = Math.ceil((set.numbers.length * MAX_TESTED_SPANS) / Math.max(1, set.spans));
      return evenSample(set.numbers, limit).map((number) =>
        traceOf(loadTree(set.loaded, number, set.requested), operations, set === baseline),
      );
    }),
  );
  const ids = new Map<string, number>();
  const lines = sets.flatMap(({ loaded }) =>
    loaded.records.map((record): LoggedLine => {
      const text = loaded.templates[record.form] ?? '';
      const template = ids.getOrInsert(text, ids.size);
      const spanId = record.spanId && normalizeId(record.spanId);
      return {
        ...record,
        spanId,
        isError: record.error,
        isBaseline: loaded !== input.loaded,
        template,
        text,
      };
    }),
  );
  const skewed = skewedServices(skew).map(
    ({ service, description: why }): Difference => ({
      measure: 'replica',
      component: service,
      service,
      harm: SKEW_HARM,
      scope: 'own',
      period: undefined,
      why,
      file: '',
      line: 0,
    }),
  );
  // A node that is absent from a sample of the traces is not necessarily silent.
  const silent = input.spans > MAX_TESTED_SPANS ? [] : findSilentNodes(survey);
  const rows = [
    ...requestTable(survey, lines),
    ...silent.filter(({ failures }) => failures.length > 0).map(silenceRow),
    ...(skewed.length <= MAX_SKEWED ? skewed : []),
  ];
  return rankSuspects(rows, map, survey.span)
    .slice(0, MAX_SUSPECTS)
    .map(({ service, score, reasons }) => ({
      service,
      score: Math.round(score * 100) / 100,
      why: reasons
        .slice(0, MAX_REASONS)
        .map(({ why }) => why)
        .join('. Also '),
    }));
}
