import { SYSTEMD } from '../../scan/programs.ts';
import { observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, overlap } from '../hypothesis.ts';
import { type StatedFault, statedFaults } from '../stated-fault.ts';
import { clock } from '../wording.ts';
import { networkPartition } from './network-partition.ts';
import { nodeCrash } from './node-crash.ts';

const RESTARTS: StatedFault = {
  pattern: 'crash-loop',
  signals: ['crash-loop-noted'],
  atLeast: 3,
  strength: [0.9, 0.93],
  always: true,
  calmMs: 60_000,
  place: ({ observer }) => observer,
  unless: ({ program }) => program !== SYSTEMD,
  title: (who) => `${who} crashes on every start`,
};

/** A large server may also be slow to stop: that alone is worth a look, and no alarm. */
const HANGS: StatedFault = {
  pattern: 'process-pause',
  signals: ['unit-hung'],
  atLeast: 1,
  strength: [0.55, 0.7],
  always: true,
  place: ({ observer }) => observer,
  move: (who) =>
    `find what ${who} was waiting for (its last lines, its disk; a stack dump next time): systemd only reacted to that`,
  title: (who) => `${who} did not respond to systemd in time and was killed`,
};

/** Its count proves the loop, and does not tell why. */
const AS_WITNESS = 4.5;
/** Others miss it, and systemd on its own machine gets no answer either. */
const BOTH = 0.88;
/** The last death of a loop and the start that ends it are so close to systemd's words. */
const NEAR_MS = 5_000;

/** What systemd tells of the unit of a server: that it restarts it again and again, or ends one that hangs. */
export function supervisedUnits(model: ClusterModel): Hypothesis[] {
  return [
    ...statedFaults(model, RESTARTS).flatMap((loop) => withDeaths(model, loop)),
    ...statedFaults(model, HANGS).map((hang) => withSilence(model, hang)),
  ];
}

/** systemd restarts within a tenth of a second: the server's own lines show one death of many, and why. */
function withDeaths(model: ClusterModel, loop: Hypothesis): Hypothesis[] {
  const [observer] = loop.culprits;
  const deaths = nodeCrash(model).filter(
    ({ culprits, ...death }) => culprits[0] === observer && overlap(death, loop, NEAR_MS),
  );
  if (observer === undefined || deaths.some(({ pattern }) => pattern === 'crash-loop')) return [];
  const startMs = Math.min(loop.startMs, ...deaths.map((death) => death.startMs));
  const lastMs = Math.max(...loop.proofs.map(({ timeMs = startMs }) => timeMs));
  const [ready] = observationsOf(model.input, ['process-ready'], { observer, fromMs: lastMs });
  const then = ready ? `it was ready again at ${clock(ready.timeMs)}` : 'it never reported being ready again';
  return [
    {
      ...loop,
      startMs,
      endMs: ready?.timeMs,
      nodes: [...new Set([observer, ...deaths.flatMap(({ nodes }) => nodes)])],
      summary: `From ${clock(startMs)} to ${clock(lastMs)}, systemd restarted ${observer.name} repeatedly; ${then}.`,
      proofs: [
        ...loop.proofs.map((proof) => ({ ...proof, weight: AS_WITNESS })),
        ...deaths.flatMap(({ proofs }) => proofs),
      ],
      absorbs: deaths,
    },
  ];
}

/** A silence that might have been a cut was a standstill where systemd waited in vain too. */
function withSilence(model: ClusterModel, hang: Hypothesis): Hypothesis {
  const [node] = hang.culprits;
  const silence = networkPartition(model).find(
    (one) => one.undecided && one.culprits.length === 1 && one.culprits[0] === node && overlap(one, hang, 0),
  );
  if (node === undefined || silence === undefined) return hang;
  return {
    ...hang,
    startMs: Math.min(silence.startMs, hang.startMs),
    endMs: silence.endMs,
    nodes: silence.nodes,
    title: `${node.name} hung until systemd killed it`,
    summary: `From ${clock(silence.startMs)} on, calls to ${node.name} timed out, and at ${clock(hang.startMs)} systemd on its own host timed out too, so the network was not the cause.`,
    proofs: [...hang.proofs, ...silence.proofs],
    absorbs: [silence],
    strength: BOTH,
  };
}
