import type { Case } from '../case.ts';
import { distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import type { BadAnswers } from './bad-calls.ts';
import { rejectionsOf } from './rejections-of.ts';

/** Troubles that begin and end within so long of each other are one. */
const TOGETHER_MS = 15_000;
/** Of the errors, which may be those of several instances. */
const SHARE = 0.1;

/** Errors with the server that rejected requests from their beginning to their end: a caller that gets a 404 often answers 500. `count`: how many they are. */
export function withRejections(input: Case, errors: Hypothesis, count = errors.support): Hypothesis {
  const { startMs, endMs = input.endMs, culprits } = errors;
  const isTogether = (bad: BadAnswers): boolean =>
    (bad.service !== undefined || !errors.nodes.includes(bad.node)) &&
    Math.abs(bad.startMs - startMs) <= TOGETHER_MS &&
    Math.abs(bad.endMs - endMs) <= TOGETHER_MS &&
    bad.count >= count * SHARE;
  const answers =
    culprits.length > 0 ? rejectionsOf(input, culprits, { startMs, endMs }, isTogether) : undefined;
  if (answers === undefined) return errors;
  const [servers, callers] = [listNames(answers.servers), listNames(culprits)];
  const move = `compare the calls from ${callers} with the routes of ${servers}, and find which side changed at <time>`;
  return {
    ...errors,
    culprits: distinct(answers.servers, culprits),
    nodes: distinct(answers.servers, errors.nodes),
    title: `requests on ${callers} fail, and those on ${servers} are rejected`,
    summary: `${errors.summary} ${answers.told}`,
    firstMove: { lasting: move, over: move },
    proofs: [...answers.proofs, ...errors.proofs],
  };
}
