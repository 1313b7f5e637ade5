import { familyOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import { WAITED } from '../signal-groups.ts';
import { episodesOf } from '../stated-fault.ts';
import { spellsOf } from './spells.ts';
import { unplannedTest } from './unplanned-test.ts';

/** A link times out once or twice; requests do again and again. */
const MOST_RECORDS = 2;
/** Timers of one length that began in one moment run out so close together. */
const TOGETHER_MS = 3_000;
/** One that stood still finds its own timer run out when it wakes. */
const WAKES_WITHIN_MS = 600_000;

/**
 * Members of one cluster that each, after a calm, give up waiting and do not say for whom, as testimony of whom they most
 * likely mean. All but one, at once and in the same words, mean that one; two alone mean each other.
 */
export function guessedEnds(model: ClusterModel, unworded: readonly Observation[]): Observation[] {
  const { input, pauses } = model;
  const nameless = observationsOf(input, WAITED).filter(
    ({ subjects, untimed }) => subjects.length === 0 && !untimed,
  );
  const rare = spellsOf(input, nameless, ({ templateId }) => `${templateId}`)
    .filter(({ records }) => distinct(records.map(({ line }) => line)).length <= MOST_RECORDS)
    .map(({ first }) => first)
    .filter(({ timeMs }) => !pauses.some(({ fromMs, toMs = timeMs }) => timeMs >= fromMs && timeMs <= toMs))
    .filter(unplannedTest(model, unworded))
    .sort((a, b) => a.timeMs - b.timeMs);
  return [...groupBy(rare, ({ observer }) => observer.cluster).values()]
    .flatMap((own) => episodesOf(own, WAKES_WITHIN_MS))
    .flatMap((episode) => withEnds(input, episode));
}

function withEnds(input: Case, episode: readonly Observation[]): Observation[] {
  const [one, other] = [episode[0], episode.find(({ observer }) => observer !== episode[0]?.observer)];
  if (one === undefined || other === undefined) return [];
  const streams = distinct(episode.map(({ observer }) => observer));
  const [rest, ...more] = fellowsOf(input, one.observer).filter((node) => !streams.includes(node));
  const isAtOnce = other.timeMs - one.timeMs <= TOGETHER_MS;
  const areAlike = one.templateId === other.templateId;
  if (areAlike && rest) return isAtOnce && more.length === 0 ? episode.map((seen) => about(seen, rest)) : [];
  const hasWoken =
    !areAlike && input.activity.get(other.observer)?.count(one.timeMs, other.timeMs - TOGETHER_MS) === 0;
  if (streams.length > 2 || !(isAtOnce || hasWoken)) return [];
  return [about(one, other.observer), about(other, one.observer)];
}

/** The members of a node's cluster. Fetched by time, the log of one that stood still may be empty. */
function fellowsOf({ nodes, directory, emptyLogs = [] }: Case, { name, cluster: family }: Node): Node[] {
  const mute = emptyLogs.filter(({ owner }) => familyOf(owner) === familyOf(name));
  return distinct(
    nodes.filter((node) => node.cluster === family),
    mute.map(({ owner }) => Object.assign(directory.byHostName(owner), { family })),
  );
}

function about(seen: Observation, end: Node): Observation {
  return { ...seen, signal: 'connection-timeout', subjects: [end], named: [end] };
}
