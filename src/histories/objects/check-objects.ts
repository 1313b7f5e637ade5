import { countedOf } from '../../logs/plural.ts';
import type { Budget } from '../budget.ts';
import type { Anomaly, Check } from '../check.ts';
import type { Operation } from '../operation.ts';
import { ObjectHistory } from './check-object.ts';
import { explainContradiction } from './explain-contradiction.ts';
import type { ObjectModel } from './object-model.ts';
import { type Part, partition } from './partition.ts';

/** Keys whose violations are explained. Further ones are only counted. */
const EXPLAINED = 5;

export interface ObjectsRequest {
  /** Creates the model of one object from all operations on it. */
  modelOf(operations: readonly Operation[]): ObjectModel;
  /** The name of the object in messages. */
  name: string;
  /** Whether each key is a separate object. */
  byKey: boolean;
}

/**
 * Checks that each object is linearizable: every operation appears to take effect atomically between its
 * invocation and its completion.
 */
export async function checkObjects(
  operations: readonly Operation[],
  { modelOf, name, byKey }: ObjectsRequest,
  budget: Budget,
): Promise<Check> {
  const parts = byKey ? partition(operations) : [{ key: undefined, operations: [...operations] }];
  // Small partitions first, so that as many as possible are decided before the deadline.
  parts.sort((a, b) => a.operations.length - b.operations.length);
  const anomalies: Anomaly[] = [];
  const unfinished: string[] = [];
  let broken = 0;
  for (const part of parts) {
    const effective = part.operations.filter(({ outcome }) => outcome !== 'fail');
    const history = new ObjectHistory(effective, modelOf(part.operations));
    const { end, ordered, total } = await history.check(budget);
    const object = nameOf(name, part, parts.length);
    if (end === 'late' || end === 'full')
      unfinished.push(`${object}: a valid order was found for ${countedOf(ordered, total, 'operation')}`);
    if (end !== 'impossible') continue;
    broken += 1;
    if (broken > EXPLAINED) continue;
    const contradiction = await history.explain(budget);
    if (contradiction !== undefined)
      anomalies.push(explainContradiction(contradiction, part.operations, object));
  }
  anomalies.sort((a, b) => a.operations.length - b.operations.length);
  const notes =
    broken > EXPLAINED ? [`${broken} keys are not linearizable; ${EXPLAINED} of them are explained`] : [];
  return {
    verdict: broken > 0 ? 'invalid' : unfinished.length > 0 ? 'unknown' : 'valid',
    anomalies,
    ...(anomalies[0] && { counterexample: anomalies[0].operations }),
    ...(unfinished.length > 0 && { progress: progressOf(unfinished, parts.length) }),
    notes,
  };
}

function nameOf(name: string, { key }: Part, count: number): string {
  return key === undefined || count === 1 ? `the ${name}` : `key ${key}`;
}

function progressOf(unfinished: readonly string[], count: number): string {
  const done =
    count === 1 ? '' : `${countedOf(count - unfinished.length, count, 'key')} checked completely. `;
  return `${done}${unfinished.slice(0, 3).join('; ')}`;
}
