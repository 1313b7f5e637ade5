import type { Node } from '../../nodes/node-directory.ts';
import { observationsAbout, observationsBy, observationsOf } from '../case.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import { quotesServerError } from '../server-error.ts';
import type { BrokenLink } from './link-testimony.ts';
import type { Edge } from './reachability.ts';
import { isSlow, shareOfUsualWork } from './usual-rate.ts';

const AT_LEAST = 8;
const ANSWERS = 3;
const LEAST_MS = 5_000;
const WORKS_ON = 0.5;
const SURE = 0.72;
const UNANSWERED = new Set(['connection-timeout', 'request-timeout', 'no-route']);

/**
 * One instance of a service gets no answer from a server, and tells its own callers so, while its fellows work on without
 * a complaint: neither it nor the server is cut off, but the way between them.
 */
export function loneCaller(model: ClusterModel, edges: readonly Edge[]): BrokenLink | undefined {
  const [first] = edges;
  if (first === undefined || edges.length < AT_LEAST) return undefined;
  const { observer: caller, subject: server, timeMs: fromMs } = first;
  const toMs = edges.at(-1)?.timeMs ?? fromMs;
  const isOfPair = ({ observer, subject, seen }: Edge): boolean =>
    observer === caller && subject === server && UNANSWERED.has(seen.signal);
  if (caller.family === server.family || toMs - fromMs < LEAST_MS || !edges.every(isOfPair)) return undefined;
  const isThen = ({ timeMs }: { timeMs: number }): boolean => timeMs >= fromMs && timeMs <= toMs;
  const isContent = (node: Node): boolean =>
    (shareOfUsualWork(model, node, fromMs, toMs) ?? 0) >= WORKS_ON &&
    !observationsBy(model.input, node).some((seen) => seen.tone === 'bad' && isThen(seen));
  const seers = model.input.nodes.filter((node) => node !== caller && node.family === caller.family);
  if (seers.length === 0 || !seers.every(isContent) || isSlow(model, server, fromMs, toMs)) return undefined;
  const shown = distinct(
    observationsAbout(model.input, caller),
    observationsOf(model.input, ['request-failed'], { observer: caller }),
  ).filter((seen) => isThen(seen) && quotesServerError(seen));
  if (shown.length < ANSWERS) return undefined;
  return { ends: [caller, server], seers, kept: 'had no trouble', shown, strength: SURE };
}
