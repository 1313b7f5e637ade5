import { counted } from '../../logs/plural.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, observationsOf } from '../case.ts';
import { firstOfEach, onePerRecord } from '../complaints.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { during, opening } from '../wording.ts';

/** `"partition":0,"offset":"8"`, `partition orders-0 at offset 8`: a place in a partitioned log. */
const PLACE = /partition"?[=: ]{1,2}"?([\w.-]{1,80})"?(?:, ?| | at )"?offset"?[=: ]{1,2}"?(\d{1,19})/i;
const TRIES = 3;
/** A consumer that tries a few times and then sets the message aside is done sooner. */
const LASTS_MS = 10_000;
const STRENGTH = 0.8;

/**
 * Consumers of a group fail in turn to read the message at one offset: each ends or leaves, and the partition goes to the next.
 * No log shows the error often, and nothing behind that offset is read.
 */
export function unreadableOffset({ input }: ClusterModel): Hypothesis[] {
  const failures = onePerRecord(observationsOf(input, ['unreadable-data']));
  return [...groupBy(failures, placeIn)].flatMap(([place, tries]) => {
    const consumers = distinct(tries.map(({ observer }) => observer));
    const [startMs, endMs] = [tries[0]?.timeMs ?? 0, tries.at(-1)?.timeMs ?? 0];
    const isInTurn =
      consumers.length > 1 && consumers.every(({ cluster: family }) => family === consumers[0]?.cluster);
    if (place === undefined || !isInTurn || tries.length < TRIES || endMs - startMs < LASTS_MS) return [];
    return {
      pattern: 'poison-message',
      culprits: consumers,
      nodes: consumers,
      startMs,
      endMs,
      title: `no consumer can read the message at ${place}`,
      summary: `${opening(during(startMs, endMs))}, ${listNames(consumers)} failed on it in turn, ${counted(tries.length, 'time')} in total. It will keep failing until it is skipped; these lines do not show who produced it.`,
      proofs: distinct(firstOfEach(tries), tries.slice(-1)).map((seen) => proofOf(seen, 5)),
      support: tries.length,
      strength: STRENGTH,
    };
  });
}

function placeIn({ text, head = '' }: Observation): string | undefined {
  const [, partition, offset] = PLACE.exec(text) ?? PLACE.exec(head) ?? [];
  return offset && `offset ${offset} of partition ${partition}`;
}
