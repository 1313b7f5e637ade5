import { type Case, type Observation, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import type { Reign } from './leadership.ts';

const JUST_BEFORE_MS = 1_000;
const SEVERAL = 2;

/**
 * The words with which a member gives several fellows up just as it takes the lead: nobody chose it, it finds itself alone.
 * None where it gives up only one, as any successor does.
 */
export function lostFellows(input: Pick<Case, 'observations'>, { leader, startMs }: Reign): Observation[] {
  const then = { observer: leader, fromMs: startMs - JUST_BEFORE_MS, toMs: startMs };
  const losses = observationsOf(input, ['peer-unreachable'], then).filter(
    ({ subjects: [subject] }) => subject?.cluster === leader.cluster,
  );
  return distinct(losses.map(({ subjects }) => subjects[0])).length >= SEVERAL ? losses : [];
}
