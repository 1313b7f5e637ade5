import type { Rule } from '../../../catalog/signals/phrase-index.ts';
import type { SignalMatch } from '../../../catalog/signals/signal.ts';
import type { LogEvent } from '../../../logs/event.ts';
import type { RequestReader } from '../../../logs/requests/served-request.ts';
import { exceptionClass } from '../../read/stack-traces.ts';
import type { ShapeTraits } from '../../summary/line-kinds.ts';
import type { Sampling } from '../stores/excerpt-log.ts';
import type { ShapeNames } from './name-search.ts';

/** What is computed once for all records of a shape, in any log. */
export interface KnownShape extends ShapeTraits {
  /** The matching phrases with captures. They are matched again on each sampled record. */
  capturing: readonly Rule[];
  /** The other matches, taken from the first record. */
  plain: readonly SignalMatch[];
  nameSearch: ShapeNames;
  /** Whether the record reports that its process exits. */
  ends: boolean;
  /** Whether the record has several lines and is the last of its process. */
  isCrashReport: boolean;

  readRequest: RequestReader | undefined;
}

/** A shape, with the sampling state of its template in one log. */
export interface ShapeInfo {
  known: KnownShape;
  sampling: Sampling;
}

const EXCEPTION_SEPARATOR = ' <- ';

/**
 * The text that a record's template is mined from: the message, plus the exception class of an error with a stack
 * trace. Frameworks log all exceptions with the same message, so a new one would hide among the usual ones.
 */
export function templateInput(event: LogEvent): string {
  const { message, level } = event;
  if (level !== 'error' && level !== 'fatal') return message;
  const thrown = exceptionClass(event.own ?? event);
  // Many programs begin an ordinary continuation line with `Error:`.
  return thrown === undefined || thrown === 'Error' ? message : message + EXCEPTION_SEPARATOR + thrown;
}
