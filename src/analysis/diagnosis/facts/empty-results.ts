/**
 * Finds work that succeeds but returns almost nothing, from log lines that report a number of results. No
 * status shows such a problem.
 */

import { timedRows } from '#common/time-order';
import { isSizeName } from '#telemetry/requests/attributes';
import type { Trace } from '#telemetry/requests/request';
import { serviceOfNode } from '#telemetry/table/requests/request-column';
import type { Difference } from '../../requests/difference.ts';
import { OperationTable } from '../../requests/operations.ts';
import { surveyRequests } from '../../requests/survey.ts';
import { problemRows } from '../../requests/table/problem-rows.ts';
import { requestMaker } from '../run/request-lines.ts';
import type { KindLog, Run } from '../run/run.ts';

/**
 * Each line has to be parsed, so beyond 4,000 lines the most frequent kinds (groups of similar lines) are
 * left out.
 */
const MAX_LINES = 4_000;
/** A kind with 19 lines or fewer cannot show a change. */
const MIN_LINES = 20;
const KEY = /(?<![\w.])[\w.]{1,40}(?==)/g;
/** The number of bytes is low for many good reasons. */
const BYTES = /bytes|size|length/i;
const SUCCESS = { outcome: 'ok', status: 0, upstream: undefined, durationMs: Number.NaN } as const;

export function findEmptyResults(run: Run, hasTime: () => boolean): Difference[] {
  const kinds = run.kinds.filter(
    (log) => log.rows.length >= MIN_LINES && log.errorScore <= 0 && countsResults(run, log),
  );
  const operations = new OperationTable();
  const describe = requestMaker(run, ['request', 'size']);
  const traces: Trace[] = [];
  for (const { rows, kind } of kinds.sort((a, b) => a.rows.length - b.rows.length)) {
    if (traces.length + rows.length > MAX_LINES) break;
    for (const row of timedRows(run.table, rows)) {
      const node = run.nodeOf(row).name;
      const operation = operations.intern(serviceOfNode(run.loaded, node ?? ''), kind.template);
      traces.push(describe(row, { ...SUCCESS, operation, node, weight: 1 }));
    }
  }
  if (traces.length === 0) return [];
  return problemRows(surveyRequests(traces, hasTime)).filter(
    ({ problem }) => problem?.hasHistory && !BYTES.test(problem.amount?.name ?? ''),
  );
}

function countsResults({ table }: Run, { rows }: KindLog): boolean {
  const { slots, message } = table.formOf(rows[0] ?? 0);
  const names = [...slots.flatMap(({ member }) => member ?? []), ...(message.match(KEY) ?? [])];
  return names.some((name) => isSizeName(name) && !BYTES.test(name));
}
