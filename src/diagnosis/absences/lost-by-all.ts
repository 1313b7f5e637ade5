import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsAbout, observationsOf } from '../case.ts';
import { LINKED } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { episodesOf } from '../stated-fault.ts';

const SAME_TROUBLE_MS = 15_000;
const BACK_WITHIN_MS = 60_000;

/**
 * Times when all who hear each other through a server had lost each other, until the first of them were back: the server
 * passed nothing on, and has no word of it.
 */
export function lostByAll(input: Case, server: Node): Span[] {
  const told = observationsAbout(input, server).filter(({ heardThrough }) => heardThrough === server);
  return episodesOf(told, SAME_TROUBLE_MS).flatMap((episode) => {
    const [first] = episode;
    const last = episode.at(-1);
    if (first === undefined || last === undefined) return [];
    const clients = new Set(episode.map(({ observer }) => observer));
    const [back] = observationsOf(input, LINKED, {
      fromMs: last.timeMs,
      toMs: last.timeMs + BACK_WITHIN_MS,
    }).filter(({ observer }) => clients.has(observer));
    return back === undefined ? [] : [{ fromMs: first.timeMs, toMs: back.timeMs }];
  });
}
