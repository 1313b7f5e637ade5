import { counted } from '../../logs/plural.ts';
import { familyOf } from '../../nodes/family-of.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, observationsOf, recordOf } from '../case.ts';
import { firstOfEach, onePerRecord } from '../complaints.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import {
  type ClusterModel,
  distinct,
  type Hypothesis,
  isDead,
  listNames,
  overlap,
  proofOf,
} from '../hypothesis.ts';
import { rolloutBefore, versionsTold } from '../lives/rollouts.ts';
import { proofOfStart } from '../plain-proofs.ts';
import { NAMED_ERRORS } from '../services/endless-tries.ts';
import { isNewTrouble } from '../services/is-new-trouble.ts';
import { UNFIT_INPUT } from '../signal-groups.ts';
import { countOf, isNews, troublesOf } from '../stated-fault.ts';
import { withReason } from '../with-reason.ts';
import { clock, during } from '../wording.ts';
import { failingRelease } from './failing-release.ts';

const AT_LEAST = 8;
const LASTS_MS = 10_000;
const CALM_MS = 30_000;
const STRENGTH = { alone: 0.56, afterRelease: 0.7 };

/**
 * Code that worked begins to throw (a null, a missing key, a form that it cannot read), again and again, and was not itself
 * started anew: what it is given has changed. Where another application was released just then, that is where it comes from.
 */
export function programErrors(model: ClusterModel): Hypothesis[] {
  const { input } = model;
  // A trace of a call that failed may hold what was thrown on the way.
  const explained = new Set(observationsOf(input, NAMED_ERRORS).map(recordOf));
  // What a process cannot read as it starts are its own files.
  const isOfStart = ({ signal, observer, timeMs }: Observation): boolean =>
    signal === 'unreadable-data' && isDead(model, observer, timeMs);
  const thrown = onePerRecord(observationsOf(input, UNFIT_INPUT)).filter(
    (seen) =>
      seen.placedMs !== undefined && !isNews(seen) && !isOfStart(seen) && !explained.has(recordOf(seen)),
  );
  return [...groupBy(thrown, ({ observer, signal }) => `${observer.cluster} ${signal}`).values()]
    .flatMap((own) => troublesOf(own, CALM_MS))
    .flatMap((errors) => {
      const [firstMs, lastMs] = [errors[0]?.timeMs ?? 0, errors.at(-1)?.timeMs ?? 0];
      const isMuch = countOf(errors) >= AT_LEAST && lastMs - firstMs >= LASTS_MS;
      if (!isMuch || !isNewTrouble(input, distinct(errors.map(({ signal }) => signal)), errors, firstMs))
        return [];
      const found = failsAtInput(model, errors, during(firstMs, lastMs));
      const isOwnRelease = failingRelease(model).some(
        (release) =>
          overlap(release, found, 0) && found.nodes.every((node) => release.culprits.includes(node)),
      );
      return isOwnRelease ? [] : (afterRelease(model, found) ?? found);
    });
}

function failsAtInput({ input }: ClusterModel, errors: readonly Observation[], when: string): Hypothesis {
  const nodes = distinct(errors.map(({ observer }) => observer));
  const who = listNames(nodes);
  const found: Hypothesis = {
    pattern: 'poison-message',
    culprits: nodes,
    nodes,
    startMs: errors[0]?.timeMs ?? 0,
    endMs: endOfTrouble(input, errors),
    title: `code on ${who} throws exceptions on unexpected input`,
    summary: `${who} logged ${counted(countOf(errors), 'error')} ${when} about a value that the code did not expect; it worked before.`,
    proofs: distinct(firstOfEach(errors), errors.slice(-1)).map((seen) => proofOf(seen, 4)),
    support: countOf(errors),
    unspecific: true,
    strength: STRENGTH.alone,
  };
  return withReason(input, found, errors);
}

/** A database or a broker that is restarted sends nothing new. */
function afterRelease({ lives }: ClusterModel, found: Hypothesis): Hypothesis | undefined {
  const all = rolloutBefore(lives, found.startMs)?.starts ?? [];
  const [start] = all;
  // Services that write through one library pass for one software.
  const starts = all.filter(({ node }) => familyOf(node.name) === familyOf(start?.node.name ?? ''));
  const nodes = starts.map(({ node }) => node);
  if (
    start === undefined ||
    start.node.kind !== undefined ||
    nodes.some((node) => found.nodes.includes(node))
  )
    return undefined;
  const name = listNames(nodes);
  const move = `compare what ${name} sends since the restart with what ${listNames(found.nodes)} tried to read in the first stack trace`;
  return {
    ...found,
    pattern: 'version-skew',
    reason: undefined,
    culprits: nodes,
    nodes: [...nodes, ...found.nodes],
    title: `code on ${listNames(found.nodes)} throws exceptions since a restart of ${name}`,
    summary: `${found.summary} It began with a planned restart of ${name} at ${clock(start.startMs)}${versionsTold(starts)}, the only one around then. No line shows that the value came from there.`,
    firstMove: { lasting: move, over: move },
    proofs: [...proofOfStart(start, 4.5), ...found.proofs],
    unspecific: false,
    tellsChange: true,
    strength: STRENGTH.afterRelease,
  };
}
