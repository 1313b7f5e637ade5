import { mayBeCalled } from '../../nodes/client-libraries.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf, placesOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { isKnownNotToCall } from '../dependencies.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import { episodesOf } from '../stated-fault.ts';
import { clock } from '../wording.ts';

/** How connections fail, and what that says of the other end; the most telling first. */
const WAYS = [
  {
    signals: ['connection-refused'],
    pattern: 'node-crash',
    how: 'were refused, as when a process has exited',
  },
  {
    signals: ['no-route', 'connect-unanswered'],
    pattern: 'network-partition',
    how: 'could not be established, as when packets are dropped',
  },
  {
    signals: ['connection-timeout', 'request-timeout'],
    pattern: 'process-pause',
    how: 'timed out, as when the other end is paused or partitioned',
  },
  {
    signals: ['connection-reset'],
    pattern: 'node-crash',
    how: 'were closed, as when a process exits',
  },
];
const LOSSES = WAYS.flatMap(({ signals }) => signals);
const CALM_MS = 15_000;
const LASTING_MS = 8_000;
const RECORDS = 4;
/** The last complaints may come just after the other end is back. */
const BACK_MS = 2_000;
const STRENGTH = 0.5;
/** A quiet log of which nothing says that its node serves anybody is hardly more than a bystander's. */
const BYSTANDER = 0.35;

/**
 * Several nodes lose connections at one time and never say to whom, while no other trouble between nodes is known and nobody waits for locks. By
 * elimination it is the one node that wrote nothing meanwhile.
 */
export function unnamedLoss(model: ClusterModel): Hypothesis[] {
  const losses = observationsOf(model.input, LOSSES).filter(
    ({ subjects, untimed }) => subjects.length === 0 && !untimed,
  );
  return episodesOf(losses, CALM_MS).flatMap((episode) => {
    const span = { startMs: episode[0]?.timeMs ?? 0, endMs: episode.at(-1)?.timeMs ?? 0 };
    const witnesses = distinct(episode.map(({ observer }) => observer));
    const isTrouble =
      witnesses.length > 1 && placesOf(episode).size >= RECORDS && span.endMs - span.startMs >= LASTING_MS;
    if (!isTrouble || isExplained(model, span)) return [];
    const silent = model.input.nodes.filter((node) => {
      const activity = model.input.activity.get(node);
      return (
        activity !== undefined &&
        mayBeCalled(node, episode) &&
        !witnesses.every((caller) => isKnownNotToCall(model.input, caller, node)) &&
        activity.firstMs < span.startMs &&
        activity.count(span.startMs, span.endMs - BACK_MS) === 0
      );
    });
    // Fellows of those who complain may wait for the same server without a word.
    const waits = (node: Node): boolean => witnesses.some(({ cluster: family }) => family === node.cluster);
    const isServed = silent.some((node) => node.kind !== undefined && !waits(node));
    const [mute, ...more] = isServed ? silent.filter((node) => !waits(node)) : silent;
    return mute === undefined || more.length > 0 || witnesses.includes(mute)
      ? []
      : lossOf(model, episode, witnesses, mute);
  });
}

function isExplained(
  { input, outages, crashes, pauses, isExcused }: ClusterModel,
  span: { startMs: number; endMs: number },
): boolean {
  const absences = [...crashes, ...pauses].map(({ fromMs, toMs }) => ({ startMs: fromMs, endMs: toMs }));
  return (
    span.startMs - input.startMs < LASTING_MS ||
    [...absences, ...outages].some((other) => overlap(other, span, 0)) ||
    input.nodes.some((node) => isExcused(node, span.startMs)) ||
    observationsOf(input, ['lock-wait'], { fromMs: span.startMs, toMs: span.endMs }).length >= RECORDS
  );
}

function lossOf(
  { input }: ClusterModel,
  episode: readonly Observation[],
  witnesses: readonly Node[],
  mute: Node,
): Hypothesis[] {
  const way = WAYS.find(({ signals }) => episode.some(({ signal }) => signals.includes(signal)));
  if (way === undefined) return [];
  // Servers of a known kind name a fellow that they lose: who hangs up unnamed is a client.
  if (
    way.signals.includes('connection-reset') &&
    witnesses.every(({ kind }) => kind !== undefined && kind === mute.kind)
  )
    return [];
  const mayServe =
    mute.kind !== undefined ||
    mute.ports.size > 0 ||
    witnesses.some(({ cluster: family }) => family === mute.cluster);
  const startMs = episode[0]?.timeMs ?? 0;
  return [
    {
      pattern: way.pattern,
      culprits: [mute],
      nodes: [mute, ...witnesses],
      startMs,
      endMs: endOfTrouble(input, episode),
      title: `${listNames(witnesses)} lost connections, most likely to ${mute.name}`,
      summary: `From ${clock(startMs)} on, connections ${way.how}. The lines do not name the peer. Only ${mute.name} logged nothing meanwhile, but it may be a node whose log was not provided.`,
      proofs: firstOfEach(episode).map((seen) => proofOf(seen, 4)),
      support: placesOf(episode).size,
      strength: mayServe ? STRENGTH : BYSTANDER,
    },
  ];
}
