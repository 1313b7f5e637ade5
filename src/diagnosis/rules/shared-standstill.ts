import type { SilenceFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { settledWithFellows } from '../absences/settled-with-fellows.ts';
import { sharedServerOf } from '../absences/shared-server.ts';
import { factsOf, type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { onePerRecord } from '../complaints.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { proofsOfSilence } from '../plain-proofs.ts';
import type { Span } from '../span.ts';
import { countOf } from '../stated-fault.ts';
import { tellApartMove } from '../tell-apart-move.ts';
import { clock, duration } from '../wording.ts';

type Silence = SilenceFact & { node: Node };

const SURPRISING = 2;
const LEAST_MS = 8_000;
const CLIENTS = 3;
/** Whoever waits for one server goes on at the moment when it does. */
const TOGETHER_MS = 2_000;
/** Of the silence of each, so much is that of all. */
const SHARED = 0.6;
const BORDER_MS = 1_000;
/** After a rest, work comes at its usual rate; after a standstill, what has piled up comes first. */
const WAKING_MS = 2_000;
const PILED_UP = 3;

/**
 * Several nodes that talk much fall silent at one time, go on at one moment, and then work off what has piled up, and
 * nobody else has a word meanwhile, or none but an error: what they all depend on stood still. It is named where the logs know one such server.
 */
export function sharedStandstill(model: ClusterModel): Hypothesis[] {
  const silences = factsOf(model.input, 'silence').filter(
    ({ after, gapMs, surprise }) => after !== undefined && gapMs >= LEAST_MS && surprise >= SURPRISING,
  );
  return wakingTogether(silences).flatMap((group) => {
    const span = {
      fromMs: Math.max(...group.map(({ startMs }) => startMs)),
      toMs: Math.min(...group.map(({ endMs }) => endMs)),
    };
    const sharedMs = span.toMs - span.fromMs;
    const isShared = group.every(({ gapMs }) => sharedMs >= gapMs * SHARED);
    const nodes = distinct(group.map(({ node }) => node));
    if (nodes.length < CLIENTS || sharedMs < LEAST_MS || !isShared) return [];
    if (isOwnDoing(model, nodes, span)) return [];
    const errors = errorsIn(model, span);
    if (failsByItself(model, errors, span)) return [];
    const hadPiledUp = hasPiledUp(model, group);
    if (!isStillEverywhere(model, span, errors) || (errors.length === 0 && !hadPiledUp)) return [];
    const clients = nodes.filter(({ kind }) => kind === undefined);
    const server = sharedServerOf(
      model.input,
      errors.length > 0 && clients.length > 0 ? clients : nodes,
      within(span),
    );
    return [
      standstill(
        nodes.filter((node) => node !== server),
        group,
        span,
        server,
        errors,
      ),
    ];
  });
}

/** Silences that end at one moment. */
function wakingTogether(silences: readonly Silence[]): Silence[][] {
  const groups: Silence[][] = [];
  for (const silence of [...silences].sort((a, b) => a.endMs - b.endMs)) {
    const group = groups.at(-1);
    if (group?.[0] !== undefined && silence.endMs - group[0].endMs <= TOGETHER_MS) group.push(silence);
    else groups.push([silence]);
  }
  return groups;
}

function within({ fromMs, toMs }: Span): Span {
  return { fromMs: fromMs + BORDER_MS, toMs: toMs - BORDER_MS };
}

/** The errors of clients amid a silence, in whatever words: nobody fails at a rest. */
function errorsIn({ input }: ClusterModel, span: Span): Observation[] {
  const { fromMs, toMs } = within(span);
  return onePerRecord([...input.observations, ...(input.unworded?.() ?? [])]).filter(
    ({ level, observer, timeMs }) =>
      level === 'error' && observer.kind === undefined && timeMs >= fromMs && timeMs <= toMs,
  );
}

/** Whether most errors are of code that throws at what it got: that one has its answers, and brings the others no work. */
function failsByItself({ input }: ClusterModel, errors: readonly Observation[], span: Span): boolean {
  const thrown = placesOf(observationsOf(input, ['program-error', 'unreadable-data'], span));
  return errors.filter((seen) => thrown.has(placeOf(seen))).length > errors.length / 2;
}

/** Whether nobody wrote anything meanwhile but these errors, and nobody was started anew at its end. */
function isStillEverywhere(
  { input, lives }: ClusterModel,
  span: Span,
  errors: readonly Observation[],
): boolean {
  const { fromMs, toMs } = span;
  const amid = within(span);
  const wrote = input.nodes.some(
    (node) =>
      (input.activity.get(node)?.count(amid.fromMs, amid.toMs) ?? 0) >
      countOf(errors.filter(({ observer }) => observer === node)),
  );
  const started = [...lives.values()]
    .flat()
    .some(({ startBy, startMs }) => startBy && startMs > fromMs && startMs <= toMs + WAKING_MS);
  return !wrote && !started;
}

/** Whether members of one cluster had merely finished forming it, or speak again because one of them is stopped. */
function isOwnDoing(model: ClusterModel, nodes: readonly Node[], { fromMs, toMs }: Span): boolean {
  if (nodes.some(({ cluster: family }) => family !== nodes[0]?.cluster)) return false;
  return (
    nodes.every((node) => settledWithFellows(model, node, fromMs, toMs)) ||
    nodes.some((node) => model.isExcused(node, toMs + BORDER_MS))
  );
}

function hasPiledUp({ input }: ClusterModel, group: readonly Silence[]): boolean {
  let usual = 0;
  let wrote = 0;
  for (const { node, expected, gapMs, endMs } of group) {
    usual += (expected / gapMs) * WAKING_MS;
    wrote += input.activity.get(node)?.count(endMs - 1, endMs + WAKING_MS) ?? 0;
  }
  return wrote >= usual * PILED_UP;
}

function standstill(
  nodes: readonly Node[],
  group: readonly Silence[],
  { fromMs, toMs }: Span,
  server: Node | undefined,
  errors: readonly Observation[],
): Hypothesis {
  const who = server === undefined ? 'a shared dependency' : server.name;
  const lasted = duration(toMs - fromMs);
  const failed = listNames(distinct(errors.map(({ observer }) => observer)));
  const then =
    errors.length > 0
      ? `and resumed together ${lasted} later; ${failed} logged only errors meanwhile`
      : `resumed together ${lasted} later, and then cleared a backlog`;
  const shared = `find what ${listNames(nodes)} share (a server, a host, a network), and add its log or metrics for <time>`;
  return {
    pattern: 'process-pause',
    culprits: server === undefined ? [] : [server],
    nodes: distinct(server === undefined ? [] : [server], nodes),
    startMs: fromMs,
    endMs: toMs,
    title: `${who} was paused or unreachable for ${lasted}`,
    summary: `${listNames(nodes)} stopped logging together at ${clock(fromMs)}, ${then}. ${
      server === undefined
        ? 'No log shows what they waited for: a shared server, the network or their host.'
        : `${server.name}, their only shared server, logged nothing in that period.`
    }`,
    firstMove: server === undefined ? { lasting: shared, over: shared } : tellApartMove(server.name),
    proofs: [
      ...errors.slice(0, 1).map((seen) => proofOf(seen, 5)),
      ...group.flatMap((silence) => proofsOfSilence(silence, silence.node, 4)),
    ],
    support: group.length * 2,
    structural: true,
    ...(server === undefined && errors.length > 0 && { unspecific: true }),
    strength: server === undefined ? 0.62 : 0.7,
  };
}
