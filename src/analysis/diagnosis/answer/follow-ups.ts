/** Builds the tool calls that an answer suggests as next steps. */

import { distinct } from '#common/collections';
import type { SuggestedCall } from '#common/safety/markup';
import { jsonBytes } from '#common/safety/safe-output';
import { isProblem } from '#formats/logs/event';
import type { AnalyzeArguments } from '../arguments.ts';
import { type Change, firstRow, isError } from '../changes/change.ts';
import type { Diagnosis } from './diagnosis.ts';

/** A call of more than 500 bytes is not suggested, since it would take too much of the answer. */
const MAX_CALL_BYTES = 500;

/** How later calls refer to an analysis. */
export interface Identity {
  /** Undefined if the analysis is not kept. */
  readonly id: string | undefined;
  /** Piped input cannot be read again, so no call is suggested for it. */
  readonly isPiped?: boolean;
  readonly root: string;
  /** The path of the report that the call writes. */
  readonly report?: string | undefined;
  /** The arguments that select the same records at any later time. */
  readonly args?: Partial<AnalyzeArguments>;
}

/** The call that made the analysis, with some arguments changed. It writes no report. */
export function analyzeAgain(
  { args, isPiped }: Identity,
  changed: Partial<AnalyzeArguments> = {},
): SuggestedCall | undefined {
  if (args === undefined || isPiped) return undefined;
  const all = { ...args, text: undefined, report_path: undefined, ...changed };
  const given = Object.entries(all).filter(([, value]) => value !== undefined);
  const call = { tool: 'analyze_logs', arguments: Object.fromEntries(given) };
  return jsonBytes(call) <= MAX_CALL_BYTES ? call : undefined;
}

/** The call that shows the lines around the first sign of the incident. */
export function aroundIncident(
  { incident, run }: Diagnosis,
  { id, isPiped }: Identity,
): SuggestedCall | undefined {
  const place = incident?.episode
    ? run.placeOf(firstRow(incident.episode.lead))
    : incident?.failure?.fact.place;
  const isInLog = run.table.files.some(({ log }) => log.name === place?.file);
  if (id === undefined || isPiped || place === undefined || !isInLog) return undefined;
  return {
    tool: 'query_logs',
    arguments: { analysis_id: id, around: { file: place.file, line: place.line } },
  };
}

/** The call that lists the worst of some kinds, among others. */
export function listKinds(changes: readonly Change[], { id, isPiped }: Identity): SuggestedCall | undefined {
  if (id === undefined || isPiped || changes.length === 0) return undefined;
  // Among all kinds, the errors would be far down the list. So those come first, then the warnings.
  const listed = [changes.filter(isError), changes].map((candidates) =>
    candidates.map(({ log }) => log.kind.level).filter(isProblem),
  );
  const levels = distinct(listed.find(({ length }) => length > 0) ?? []);
  return {
    tool: 'query_logs',
    arguments: { analysis_id: id, ...(levels.length > 0 && { levels }), group_by: 'kind' },
  };
}
