import { isAddress } from '../../nodes/address.ts';
import type { Node } from '../../nodes/node-directory.ts';
import {
  type Case,
  factsOf,
  type Observation,
  observationsAbout,
  observationsOf,
  placesOf,
} from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { HAS_RUN } from '../lives/has-run.ts';
import { isOnlyOfStart, startWordsOf } from '../lives/start-words.ts';
import { BACK, UNREACHABLE } from '../signal-groups.ts';
import { withOwners } from './with-owners.ts';

const WITNESSES = 2;
const AWAY_MS = 5_000;
const MOMENT_MS = 1_500;

/**
 * An address that several miss, and have back in the moment in which one node ends a silence that was as long, with the words
 * of one that wakes or starts, is that node's; so is one that nobody has back, where one node is silent just while it is missed.
 * Most programs tell their own address at their start alone.
 */
export function nameSleeper(input: Case): Case {
  const missed = distinct(observationsOf(input, UNREACHABLE).flatMap(({ subjects }) => subjects));
  const pairs = missed
    .filter(({ streams, name }) => streams.length === 0 && isAddress(name))
    .flatMap((address) => {
      const [node, ...more] = sleepersOf(input, address);
      return node && more.length === 0 ? [[address, node] as const] : [];
    });
  const sure = pairs.filter(([, node]) => pairs.filter(([, other]) => other === node).length === 1);
  return withOwners(input, new Map(sure));
}

function sleepersOf(input: Case, address: Node): Node[] {
  const told = observationsAbout(input, address);
  const losses = told.filter(
    ({ signal, subjects }) => UNREACHABLE.includes(signal) && subjects[0] === address,
  );
  const lostMs = losses[0]?.timeMs ?? input.endMs;
  const back = told.find(({ signal, timeMs }) => BACK.includes(signal) && timeMs > lostMs);
  if (!back || distinct(losses.map(({ observer }) => observer)).length < WITNESSES)
    return told.some(({ signal }) => signal === 'connection-refused') ? [] : silentThrough(input, losses);
  if (back.timeMs - lostMs < AWAY_MS) return [];
  return input.nodes.filter(
    (node) =>
      [...node.hosts].every((host) => address.hosts.has(host)) &&
      input.activity.get(node)?.count(lostMs, back.timeMs - MOMENT_MS) === 0 &&
      !told.some(({ observer }) => observer === node) &&
      comesBack(input, node, back.timeMs),
  );
}

const PORT = /(?<=\d:|port )\d{2,5}/g;
const LOSSES = 3;
const SURPRISING = 3;
/** The first call is given up so soon. */
const NOTICED_MS = 15_000;
/** A proxy leaves a server that has failed alone for so long. */
const SPARED_MS = 30_000;

/** Where nobody tells of its return, as proxies do not: those without an address that are silent against all habit just while it is missed. One that refuses is known by its crash. */
function silentThrough(input: Case, losses: readonly Observation[]): Node[] {
  const [firstMs, lastMs] = [losses[0]?.timeMs ?? 0, losses.at(-1)?.timeMs ?? 0];
  if (placesOf(losses).size < LOSSES || lastMs - firstMs < AWAY_MS) return [];
  const isJustThen = ({ startMs, endMs }: { startMs: number; endMs: number }): boolean =>
    startMs <= firstMs + MOMENT_MS &&
    startMs >= firstMs - NOTICED_MS &&
    endMs >= lastMs - MOMENT_MS &&
    endMs <= lastMs + SPARED_MS;
  // Whoever waits for the one that is missed is silent too.
  const numbers = new Set(losses[0]?.text.match(PORT)?.map(Number));
  const servers = input.nodes.filter(({ ports }) => [...ports].some((port) => numbers.has(port)));
  const silent = factsOf(input, 'silence')
    .filter((silence) => silence.after !== undefined && silence.surprise >= SURPRISING && isJustThen(silence))
    .filter(({ node }) => node.hosts.size === 0 && !losses.some(({ observer }) => observer === node))
    .filter(({ node }) => servers.length === 0 || servers.includes(node));
  // Those whom it calls only had no work, and find no connection broken afterwards.
  const hurt = silent.filter(({ node: observer, endMs }) => {
    const waking = { observer, fromMs: endMs, toMs: endMs + MOMENT_MS };
    return observationsOf(input, ['connection-reset'], waking).length > 0;
  });
  return (hurt.length > 0 ? hurt : silent).map(({ node }) => node);
}

function comesBack(input: Case, observer: Node, timeMs: number): boolean {
  const moment = { observer, fromMs: timeMs - MOMENT_MS, toMs: timeMs + MOMENT_MS };
  return (
    observationsOf(input, HAS_RUN, moment).length > 0 ||
    startWordsOf(input, observer).some(
      (word) => isOnlyOfStart(word) && word.timeMs >= moment.fromMs && word.timeMs <= timeMs,
    )
  );
}
