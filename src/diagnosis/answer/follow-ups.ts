/** The calls that an answer suggests. */

import type { SuggestedCall } from '../../common/safety/markup.ts';
import { isProblem } from '../../logs/event.ts';
import { type Change, firstRow } from '../changes/change.ts';
import type { Diagnosis } from './diagnosis.ts';

/** How later calls refer to an analysis. */
export interface Identity {
  /** Undefined for piped input, which cannot be read again. */
  readonly id: string | undefined;
  readonly root: string;
}

/** The call that shows the lines around the first sign of the incident. */
export function aroundIncident(
  { incident, setting }: Diagnosis,
  { id }: Identity,
): SuggestedCall | undefined {
  const { run } = setting;
  const place = incident?.episode ? run.placeOf(firstRow(incident.episode.lead)) : incident?.failure?.place;
  const isInLog = run.table.files.some(({ log }) => log.name === place?.file);
  if (id === undefined || place === undefined || !isInLog) return undefined;
  return {
    tool: 'query_logs',
    arguments: { analysis_id: id, around: { file: place.file, line: place.line } },
  };
}

/** The call that lists some kinds, among others. */
export function listKinds(changes: readonly Change[], { id }: Identity): SuggestedCall | undefined {
  if (id === undefined || changes.length === 0) return undefined;
  const levels = [...new Set(changes.map(({ log }) => log.kind.level))];
  return {
    tool: 'query_logs',
    arguments: { analysis_id: id, ...(levels.every(isProblem) && { levels }), group_by: 'kind' },
  };
}
