import { counted } from '../../logs/plural.ts';
import { instancesCalled } from '../../nodes/service-called.ts';
import { type Case, observationsOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { dependenciesOf, lowestOf } from '../dependencies.ts';
import { distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { countOf } from '../stated-fault.ts';

const AT_LEAST = 5;
/** Of their errors, so many must have a failed call beside them. */
const SHARE = 0.3;

/**
 * The server errors of some nodes laid at the one whose errors they tell of meanwhile. The same where they name nobody, or do so
 * far more seldom than they fail. `errors`: how many of their answers were errors.
 */
export function blameCalled(input: Case, failing: Hypothesis, errors: number): Hypothesis {
  const { culprits, startMs, endMs = input.endMs } = failing;
  const calls = observationsOf(input, ['upstream-failed'], { fromMs: startMs, toMs: endMs }).filter(
    ({ observer, subjects: [callee] }) =>
      culprits.includes(observer) &&
      callee !== undefined &&
      !failing.nodes.some(({ cluster: family }) => family === callee.cluster),
  );
  const callee = lowestOf(calls, dependenciesOf(input));
  const told = calls.filter(({ subjects }) => subjects[0] === callee);
  if (callee === undefined || countOf(told) < Math.max(AT_LEAST, errors * SHARE)) return failing;
  const instances = callee.streams.length === 0 ? instancesCalled(callee.name, input.nodes) : [];
  const blamed = instances.length > 0 ? instances : [callee];
  const callers = listNames(distinct(told.map(({ observer }) => observer)));
  return {
    ...failing,
    culprits: blamed,
    nodes: distinct(blamed, failing.nodes),
    title: `calls from ${callers} to ${callee.name} fail, as do the requests that depend on them`,
    summary: `${failing.summary} Meanwhile ${callers} logged ${counted(countOf(told), 'error')} from ${callee.name}.`,
    proofs: [
      ...firstOfEach(told)
        .slice(0, 2)
        .map((seen) => proofOf(seen, 5)),
      ...failing.proofs,
    ],
  };
}
