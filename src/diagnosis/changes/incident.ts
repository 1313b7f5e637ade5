/** Decides whether a run has an incident, and which facts and complaints tell it. */

import { maxBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { overlap, type Period, spanOf } from '../../common/interval.ts';
import type { Statement } from '../run/statement.ts';
import type { Setting } from './behavior.ts';
import { isError } from './change.ts';
import type { Episode } from './episodes.ts';

/** It has a failure, an episode, or both. */
export interface Incident {
  /** The fact with the most harm. */
  readonly failure: Statement | undefined;
  /** The complaints of the same time, or else the most relevant ones. */
  readonly episode: Episode | undefined;
  readonly period: Period | undefined;
}

/** Without an error, so many records of warnings make an incident. */
const MIN_WARNINGS = 5;
/** A fact and an episode are of one time if they are at most this many buckets apart. */
const NEAR = 2;

/** @param episodes the most relevant first */
export function findIncident(
  { axis }: Setting,
  statements: readonly Statement[],
  episodes: readonly Episode[],
): Incident | undefined {
  const failure = maxBy(
    statements.filter((statement) => statement.failure),
    (statement) => statement.failure?.harm ?? 0,
  );
  const isConcurrent = ({ period }: Episode): boolean =>
    period !== undefined &&
    failure?.period !== undefined &&
    overlap(period, failure.period, NEAR * axis.widthMs);
  const serious = episodes.filter(isSerious);
  const concurrent = serious.find(isConcurrent);
  const episode = concurrent ?? serious[0];
  if (failure === undefined && episode === undefined) return undefined;
  const periods = [failure?.period, (failure?.period ? concurrent : episode)?.period].filter(
    (period) => period !== undefined,
  );
  return { failure, episode, period: periods.length > 0 ? spanOf(periods) : undefined };
}

function isSerious({ changes }: Episode): boolean {
  return changes.some(isError) || sumBy(changes, ({ rows }) => rows.length) >= MIN_WARNINGS;
}
