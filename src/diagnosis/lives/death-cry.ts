import { CRASH_REPORT } from '../../scan/unworded-excerpt.ts';
import { type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import type { Span } from '../span.ts';

/**
 * The first record in a time by which a node says that it dies: in known words, or as its runtime's report of an error that
 * nobody handled. Several reports in a row, or one behind a goodbye, may all be of starts that failed.
 */
export function deathCryIn(own: readonly Observation[], within: Span): Observation | undefined {
  const stated = (...signals: string[]): Observation[] =>
    observationsOf({ observations: own }, signals, within);
  // A client passes on the last words of its server.
  const quoted = placesOf(stated('server-answer').filter(({ observer }) => observer.kind === undefined));
  const cry = stated('panic', 'oom-killed', 'process-killed').find(
    (seen) => seen.subjects.length === 0 && !quoted.has(placeOf(seen)),
  );
  const [report, ...more] = stated(CRASH_REPORT).filter(({ level }) => level === 'fatal');
  return cry ?? (more.length === 0 && stated('process-stopping').length === 0 ? report : undefined);
}
