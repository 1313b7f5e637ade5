import type { Node } from '../../nodes/node-directory.ts';
import { observationsAbout, observationsOf, placesOf } from '../case.ts';
import { FAILED } from '../complaints.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import type { Edge } from '../links/reachability.ts';
import { isSlow, shareOfUsualWork } from '../links/usual-rate.ts';
import { quotesServerError } from '../server-error.ts';
import { WAITED_OR_UNROUTED } from '../signal-groups.ts';
import { clock } from '../wording.ts';

const AT_LEAST = 8;
const ANSWERS = 3;
const LEAST_MS = 5_000;
const WORKS_ON = 0.5;
/** Beside the complaints of the pair, such a share is of everyday timeouts. */
const STRAY = 0.1;

/**
 * One instance of a service gets no answer from a server, and tells its own callers so, while its fellows work on without
 * complaint: neither it nor the server is cut off, but the way between them.
 */
export function loneCaller(model: ClusterModel): Hypothesis[] {
  return model.outages.flatMap(({ edges }) =>
    distinct(edges.map(({ observer }) => observer)).flatMap((caller) => {
      // Its own callers wait because it does.
      const below = edges.filter(({ subject }) => subject !== caller);
      const own = below.filter(
        ({ observer, seen }) => observer === caller && WAITED_OR_UNROUTED.includes(seen.signal),
      );
      const pair = own.filter(({ subject }) => subject === own[own.length >> 1]?.subject);
      return pair.length >= AT_LEAST && below.length <= pair.length * (1 + STRAY)
        ? brokenWay(model, pair)
        : [];
    }),
  );
}

function brokenWay(model: ClusterModel, edges: readonly Edge[]): Hypothesis[] {
  const { input } = model;
  const [first] = edges;
  if (first === undefined) return [];
  const { observer: caller, subject: server, timeMs: fromMs } = first;
  const toMs = edges.at(-1)?.timeMs ?? fromMs;
  if (caller.family === server.family || toMs - fromMs < LEAST_MS) return [];
  const isContent = (observer: Node): boolean =>
    (shareOfUsualWork(model, observer, fromMs, toMs) ?? 0) >= WORKS_ON &&
    placesOf(observationsOf(input, FAILED, { observer, fromMs, toMs })).size <= edges.length * STRAY;
  const fellows = input.nodes.filter((node) => node !== caller && node.family === caller.family);
  if (fellows.length === 0 || !fellows.every(isContent) || isSlow(model, server, fromMs, toMs)) return [];
  const answers = [
    ...observationsAbout(input, caller),
    ...observationsOf(input, ['request-failed'], { observer: caller }),
  ].filter((seen) => seen.timeMs >= fromMs && seen.timeMs <= toMs && quotesServerError(seen));
  if (answers.length < ANSWERS) return [];
  return [
    {
      pattern: 'asymmetric-partition',
      culprits: [caller, server],
      nodes: distinct(
        [caller, server],
        answers.map(({ observer }) => observer),
      ),
      startMs: fromMs,
      endMs: endOfTrouble(input, edges),
      title: `${caller.name} alone gets no answer from ${server.name}`,
      summary: `From ${clock(fromMs)} to ${clock(toMs)} ${caller.name} waited for ${server.name} in vain and still answered its own callers, while ${listNames(fellows)} worked on. If they call the same server, the way from ${caller.name} is broken.`,
      proofs: [
        ...edges.slice(0, 4).map(({ seen }) => proofOf(seen, 4)),
        ...answers.slice(0, 2).map((seen) => proofOf(seen, 3)),
      ],
      support: edges.length,
      strength: 0.72,
      partial: true,
    },
  ];
}
