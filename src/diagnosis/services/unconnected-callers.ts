import { counted, plural } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsOf, placesOf } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import { countOf, episodesOf } from '../stated-fault.ts';
import { clock } from '../wording.ts';
import { silentCallees, silentServer } from './silent-callees.ts';

const SEVERAL = 3;
const CALM_MS = 15_000;
const AT_LEAST = 8;
const STRENGTH = 0.58;
const WITH_SILENCE = 0.68;

/**
 * Callers that get no connection and never say to whom, while no other trouble between nodes is known. Where several do so
 * at once, it is of what they call.
 */
export function unconnectedCallers(model: ClusterModel): Hypothesis[] {
  const together: Hypothesis[][] = [];
  for (const one of model.input.nodes.flatMap((node) => attemptsInVain(model, node))) {
    const group = together.find(([first]) => first && Math.abs(first.startMs - one.startMs) <= CALM_MS);
    if (group) group.push(one);
    else together.push([one]);
  }
  return together.flatMap(([first, ...more]) =>
    first && more.length > 0 ? ofCallee(model.input, first, [first, ...more]) : (first ?? []),
  );
}

function attemptsInVain(
  { input, outages, crashes, pauses, isExcused }: ClusterModel,
  observer: Node,
): Hypothesis[] {
  const known = [
    ...[...crashes, ...pauses].map(({ fromMs, toMs }) => ({ startMs: fromMs, endMs: toMs })),
    ...outages,
  ];
  const failed = observationsOf(input, ['connect-unanswered', 'request-timeout'], { observer }).filter(
    ({ subjects, untimed, timeMs }) => subjects.length === 0 && !untimed && !isExcused(observer, timeMs),
  );
  return episodesOf(failed, CALM_MS).flatMap((all) => {
    const episode = all.filter(({ signal }) => signal === 'connect-unanswered');
    const count = countOf(episode);
    // A pool that makes no connection lets its users wait, and they tell of that alone.
    const told =
      count >= AT_LEAST ? episode : all.filter(({ timeMs }) => timeMs >= (episode[0]?.timeMs ?? 0));
    const span = { startMs: episode[0]?.timeMs ?? 0, endMs: endOfTrouble(input, told) };
    const isMuch = count >= AT_LEAST || (count >= SEVERAL && placesOf(told).size >= AT_LEAST);
    if (!isMuch || known.some((other) => overlap(other, span, 0))) return [];
    return {
      ...span,
      pattern: 'network-partition',
      culprits: [observer],
      nodes: [observer],
      title: `${observer.name} cannot connect to a dependency`,
      summary: `From ${clock(span.startMs)} on, ${counted(count, 'connection attempt')} by ${observer.name} ${plural(count, 'was', 'were')} neither answered nor refused, as when packets are dropped. Its log does not name the target.`,
      proofs: episode.slice(0, 6).map((seen) => proofOf(seen, 4)),
      support: count,
      strength: STRENGTH,
    };
  });
}

function ofCallee(input: Case, first: Hypothesis, all: readonly Hypothesis[]): Hypothesis {
  const callers = distinct(all.flatMap(({ culprits }) => culprits));
  const who = listNames(callers);
  const ends = all.flatMap(({ endMs }) => endMs ?? []);
  const support = all.reduce((sum, one) => sum + one.support, 0);
  const startMs = Math.min(...all.map((one) => one.startMs));
  const move = `find the dependency that ${who} share (see their configuration), and test the connection from there`;
  const shared: Hypothesis = {
    ...first,
    culprits: [],
    nodes: callers,
    startMs,
    endMs: ends.length === all.length ? Math.max(...ends) : undefined,
    title: `${who} cannot connect to a dependency`,
    summary: `From ${clock(startMs)} on, ${counted(support, 'connection attempt')} by ${who} ${plural(support, 'was', 'were')} neither answered nor refused, as when packets are dropped. Their logs do not name the target.`,
    proofs: all.flatMap(({ proofs }) => proofs.slice(0, 2)),
    support,
    firstMove: { lasting: move, over: move },
  };
  const silent = silentCallees(input, callers, shared) ?? silentServer(input, callers, shared);
  if (silent === undefined) return shared;
  const callee = listNames(silent.nodes);
  return {
    ...shared,
    culprits: silent.nodes,
    nodes: distinct(silent.nodes, callers),
    startMs: Math.min(startMs, silent.fromMs),
    title: `${callee} received no requests, and ${who} could not connect`,
    summary: `${shared.summary} ${callee} served requests until ${clock(silent.fromMs)} and logged nothing during the failures.`,
    proofs: [...silent.proofs, ...shared.proofs],
    firstMove: {
      lasting: `test the connection to ${callee} from ${who}; if it works, they call another server: see their configuration`,
      over: `check whether ${callee} or its link was down at <time>; if not, ${who} call another server: see their configuration`,
    },
    strength: WITH_SILENCE,
  };
}
