import type { BuiltEvidence } from '../evidence/build-evidence.ts';
import { findNeighbors } from '../evidence/colocated.ts';
import { quoteLine } from '../safety/quote-line.ts';

const MOST_NAMED = 6;
const MOST_CHARS = 40;

/** A warning that names the programs which had trouble and were taken for neighbours of the service: that is a guess. */
export function neighboursTold({ streamsOf, input }: BuiltEvidence): string[] {
  const counts = new Map<string, number>();
  for (const logs of streamsOf.values()) {
    const neighbours = findNeighbors(logs);
    for (const seen of logs.flatMap(({ excerpts }) => excerpts.all())) {
      const isTrouble = input.catalogue.signals.get(seen.signal)?.tone === 'bad';
      const name = isTrouble ? neighbours.writerOf(seen)?.split('/').at(-1) : undefined;
      if (name !== undefined) counts.set(name, (counts.get(name) ?? 0) + seen.weight);
    }
  }
  if (counts.size === 0) return [];
  const names = [...counts].sort((a, b) => b[1] - a[1]).map(([name]) => quoteLine(name, MOST_CHARS));
  const more = names.length > MOST_NAMED ? ` and ${names.length - MOST_NAMED} more` : '';
  return [
    `Other programs on these hosts logged problems that were not diagnosed: ${names.slice(0, MOST_NAMED).join(', ')}${more}. To diagnose one of them, pass only its lines.`,
  ];
}
