/**
 * Builds the warnings about what had to be assumed or left out to read a log file, such as its time zone or
 * year.
 */

import type { FileReport, LogFile, WarningTopic } from './event.ts';
import { DEFAULT_ZONE } from './file-context.ts';
import type { FormatContext } from './parsers/format.ts';
import { MAX_NESTING } from './parsers/json/parse.ts';

export function documentWarnings(name: string, { isDocument, losses }: FormatContext): string[] {
  const warnings = [
    isDocument && 'is a single line of JSON; line numbers refer to the records in it',
    losses?.has('nesting') &&
      `has JSON that is nested more than ${MAX_NESTING} deep; what lies deeper was left out`,
  ];
  return warnings.flatMap((warning) => (warning ? `${name}: ${warning}.` : []));
}

export type TimestampWarnings = Required<Pick<FileReport, 'warnings' | 'topics'>>;

/**
 * Warns of what had to be assumed to read a file's timestamps.
 * @param timezone the one that the caller gave
 */
export function timestampWarnings(
  file: LogFile,
  context: FormatContext,
  timezone: string | undefined,
): TimestampWarnings {
  const { warnings, topics } = timeWarnings(file.name, context, timezone, file);
  return { warnings: [...dateWarnings(file, context), ...warnings], topics };
}

function dateWarnings({ name, dates }: LogFile, { time }: FormatContext): string[] {
  const { guessed } = time.numericDates;
  const advice = '; set "date_order" if that is wrong';
  const problems = [
    dates?.ambiguity && `${dates.ambiguity}${advice}`,
    dates?.overruledBy && `its dates are not valid as ${dates.given} and were read as ${dates.overruledBy}`,
    guessed &&
      `dates such as ${guessed} differ in layout or order from the other timestamps in the file, so day and month may be swapped${advice}`,
  ];
  return problems.flatMap((problem) => (problem ? `${name}: ${problem}.` : []));
}

export function timeWarnings(
  name: string,
  context: FormatContext,
  timezone: string | undefined,
  {
    timezone: inferredZone,
    fittingZone,
    writtenMs,
  }: Pick<LogFile, 'timezone' | 'fittingZone' | 'writtenMs'> = {},
): TimestampWarnings {
  const { sawZoneless, sawYearless, sawDateless } = context.time;
  const warnings: string[] = [];
  const topics = new Map<string, WarningTopic>();
  if (sawZoneless && timezone === undefined) {
    const reading = `${name}: timestamps have no time zone and were read as ${inferredZone ?? DEFAULT_ZONE}`;
    const warning = inferredZone
      ? `${reading}, as the file's modification time or the other times in its lines show; set "timezone" if that is wrong.`
      : fittingZone
        ? `${reading}. As ${fittingZone} they would line up with the other logs; set "timezone" if that is their zone.`
        : `${reading}; set "timezone" if they are local time.`;
    warnings.push(warning);
    if (inferredZone === undefined) topics.set(warning, fittingZone ? 'fitting-zone' : 'assumed-zone');
  }
  if (sawYearless)
    warnings.push(
      `${name}: timestamps have no year; it was inferred from ${writtenMs === undefined ? "the file's modification time or its dated lines" : 'the other logs'}.`,
    );
  if (sawDateless)
    warnings.push(
      `${name}: timestamps have no date; it was taken from the file's dated lines or, without any, from its modification time, and may be wrong.`,
    );

  return { warnings, topics };
}
