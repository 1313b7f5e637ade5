/**
 * Handles inner failures: a failure that is stated in a further line of a record and not in its first. A line
 * without a header, such as the output of a crash, joins whichever record precedes it, so the record's kind
 * (its group of similar records) and error score must come from that line.
 */

import type { Signal } from '#catalog/patterns/names';
import { memoize } from '#common/collections';
import { isProblem } from '#formats/logs/event';
import { innerFailureOf, statesFailure } from '#telemetry/table/failure-lines';
import type { Kind } from '#telemetry/table/kinds';
import type { Form } from '#telemetry/table/table';
import type { TableAccess } from '#telemetry/table/table-access';
import { COMPLAINT, ERROR, type Rating, rateLine } from './error-score.ts';

/**
 * The kinds by form, with one kind for all ordinary records that the same failure follows. Which record such a line joins
 * is chance, and must not make it look new or rare.
 */
export function byInnerFailure(forms: readonly Form[], kinds: readonly Kind[]): Kind[] {
  const kindOf = memoize(
    (cause: string): Kind => ({
      template: cause,
      level: 'info',
      status: undefined,
      exception: undefined,
      cause,
    }),
  );
  return kinds.map((kind, id) => {
    const { level, status, exception, cause } = kind;
    if (cause === undefined || (exception ?? status) !== undefined || isProblem(level)) return kind;
    return forms[id]?.hasRest && !statesFailure(forms[id].message) ? kindOf(cause) : kind;
  });
}

/**
 * The rating of a record, or that of its inner failure if that is worse. Such a line is judged as if it stood alone,
 * since it may only have joined the record for lack of a header.
 */
export function withInnerFailure(
  lineRating: Rating,
  row: number,
  { loaded, reader }: TableAccess,
  signals: readonly Signal[],
): Rating {
  if (lineRating.errorScore >= ERROR || loaded.table.formOf(row).cause === undefined) return lineRating;
  const inner = innerFailureOf(reader.event(row));
  if (inner === undefined) return lineRating;
  const { text, level, exception } = inner;
  // Below a line that states a failure itself, anything less than an error only explains it.
  if (exception === undefined && !isProblem(level) && statesFailure(loaded.table.formOf(row).message))
    return lineRating;
  const rating = rateLine(
    { template: text, level, exception, status: undefined, cause: undefined },
    text,
    signals,
  );
  return {
    ...lineRating,
    errorScore: Math.max(COMPLAINT, lineRating.errorScore, rating.errorScore),
    isFailedWork: lineRating.isFailedWork || rating.isFailedWork,
    isBareFailure: lineRating.isBareFailure || rating.isBareFailure,
  };
}
