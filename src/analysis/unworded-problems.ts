import type { Observation } from '../diagnosis/case.ts';
import type { FactCollector } from '../facts/fact-collector.ts';
import { isProblem } from '../logs/is-problem.ts';
import type { Node } from '../nodes/node-directory.ts';
import { cut } from '../scan/sighting-log.ts';
import { PROBLEM } from '../scan/unworded-sighting.ts';
import type { NodeSightings } from './observe.ts';

const MAX_RECORDS = 2_000;

/** The warnings and errors of each node in which no wording is known; of kinds whose records were all kept. */
export function unwordedProblems(
  collectors: ReadonlyMap<Node, FactCollector>,
  worded: readonly Observation[],
): NodeSightings[] {
  const known = new Set(worded.flatMap(({ tone, templateId }) => (tone === 'neutral' ? [] : templateId)));
  return [...collectors].map(([observer, { kinds, activity }]) => ({
    observer,
    firstMs: activity.firstMs,
    sightings: [...kinds]
      .filter(([id, { level, kept, count }]) => isProblem(level) && kept.length === count && !known.has(id))
      .flatMap(([templateId, { level, kept }]) => kept.map((record) => ({ templateId, level, record })))
      .slice(0, MAX_RECORDS)
      .map(({ templateId, level, record: { file, event } }) => ({
        signal: PROBLEM,
        speaker: observer.speakers[0] ?? '',
        file,
        line: event.line,
        timeMs: event.timeMs,
        placedMs: event.timeMs,
        text: cut(event.raw),
        head: undefined,
        attrs: {},
        level,
        templateId,
        weight: 1,
        pid: undefined,
        previousPid: undefined,
        previous: undefined,
      })),
  }));
}
