import { protocolCalledIn } from '../../nodes/client-libraries.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsAbout, observationsOf, placesOf } from '../case.ts';
import { FAILED } from '../complaints.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { passedOn } from '../links/passed-on.ts';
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
  return model.outages.flatMap((outage) => {
    const passed = new Set(passedOn(outage.edges));
    const edges = outage.edges.filter((edge) => !passed.has(edge));
    return distinct(edges.map(({ observer }) => observer)).flatMap((caller) => {
      // Its own callers wait because it does.
      const below = edges.filter(({ subject }) => subject !== caller);
      const own = below.filter(
        ({ observer, seen }) => observer === caller && WAITED_OR_UNROUTED.includes(seen.signal),
      );
      const pair = own.filter(({ subject }) => subject === own[own.length >> 1]?.subject);
      const strays = below.filter(
        ({ observer, subject }) => observer !== caller || subject !== pair[0]?.subject,
      );
      return pair.length >= AT_LEAST && strays.length <= pair.length * STRAY
        ? brokenWay(model, pair, [...passed])
        : [];
    });
  });
}

/** `passed`: what others quote of the caller's errors. */
function brokenWay(model: ClusterModel, edges: readonly Edge[], passed: readonly Edge[]): Hypothesis[] {
  const { input } = model;
  const [first] = edges;
  if (first === undefined) return [];
  const { observer: caller, subject: server, timeMs: fromMs } = first;
  const toMs = edges.at(-1)?.timeMs ?? fromMs;
  if (caller.cluster === server.cluster || toMs - fromMs < LEAST_MS) return [];
  const isContent = (observer: Node): boolean =>
    (shareOfUsualWork(model, observer, fromMs, toMs) ?? 0) >= WORKS_ON &&
    placesOf(observationsOf(input, FAILED, { observer, fromMs, toMs })).size <= edges.length * STRAY;
  const fellows = input.nodes.filter((node) => node !== caller && node.cluster === caller.cluster);
  if (fellows.length === 0 || !fellows.every(isContent) || isSlow(model, server, fromMs, toMs)) return [];
  const answers = [
    ...observationsAbout(input, caller),
    ...observationsOf(input, ['request-failed'], { observer: caller }),
  ]
    .filter((seen) => seen.timeMs >= fromMs && seen.timeMs <= toMs && quotesServerError(seen))
    .concat(
      passed.map(({ seen }) => seen),
      failedInFront(model, edges),
    );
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
      title: `only ${caller.name} gets no response from ${server.name}`,
      summary: `From ${clock(fromMs)} to ${clock(toMs)}, ${caller.name} timed out on ${server.name} but still served its own callers, while ${listNames(fellows)} kept working. If the same server is used there, the network path from ${caller.name} is broken.`,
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

/** An access log has its times to the second. */
const SAME_REQUEST_MS = 1_000;
/** The status that a service answers with; a proxy that gets no answer has others (RFC 9110, 15.6). */
const OWN_ERROR = / 500 /;

/** The errors that a proxy got for an answer just when the caller gave up, where its lines do not say from whom. */
function failedInFront({ input }: ClusterModel, edges: readonly Edge[]): Observation[] {
  // A request that timed out may have waited for the caller's own pool, and not for the link; a driver's command has not.
  const unconnected = edges.filter(
    ({ seen }) => seen.signal !== 'request-timeout' || protocolCalledIn(seen) !== undefined,
  );
  return unconnected.flatMap(({ observer, timeMs }) =>
    observationsOf(input, ['request-failed'], {
      fromMs: timeMs - SAME_REQUEST_MS,
      toMs: timeMs + SAME_REQUEST_MS,
    })
      .filter((seen) => seen.observer !== observer && seen.subjects.length === 0 && OWN_ERROR.test(seen.text))
      .slice(0, 1),
  );
}
