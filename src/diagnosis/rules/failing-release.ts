import { counted, plural } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, observationsOf } from '../case.ts';
import { firstOfEach, onePerRecord } from '../complaints.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import type { Life } from '../lives/lives.ts';
import { beginsJustBefore } from '../lives/lone-restart.ts';
import { podReleases } from '../lives/pod-releases.ts';
import { plannedStarts, versionsTold } from '../lives/rollouts.ts';
import { goBackMove } from '../services/go-back-move.ts';
import { isNewTrouble } from '../services/is-new-trouble.ts';
import { countOf } from '../stated-fault.ts';
import { clock } from '../wording.ts';

/** A release that meets another version, or data of one, may be whole. */
const MISMATCHES = ['schema-mismatch', 'version-mismatch'];
/** What a server says of requests that it fails by itself. */
const FAILS = ['request-failed', 'program-error', ...MISMATCHES];
/** Of requests that merely fail every service has a handful. */
const LEAST_FAILURES = { worded: 5, plain: 8 };
/** Whatever starts has some trouble at first. */
const LASTS_MS = 10_000;
const STEPS = 2;
const BEFORE_MS = 60_000;
/** Failures that are there without the start as well: of its own before it, of a fellow meanwhile. */
const USUAL = 0.2;
const STRENGTH = 0.62;
const WORDED = 0.15;

/**
 * Instances that were stopped and started in an orderly way, and fail requests from then on: what came with that start, a
 * release or a setting, is at fault.
 */
export function failingRelease(model: ClusterModel): Hypothesis[] {
  const families = [...groupBy(model.input.nodes, ({ cluster: family }) => family).values()];
  const restarted = families.flatMap((members) => {
    const rollout = failingRollout(model, members);
    if (rollout && rollout.culprits.length > 1) return rollout;
    const single = members.flatMap((node) => failingAlone(model, node, members));
    return single.length > 0 ? single : (rollout ?? []);
  });
  return [...restarted, ...failingTemplates(model)];
}

/** One of several that do the same work, while the others do not fail. */
function failingAlone(model: ClusterModel, node: Node, members: readonly Node[]): Hypothesis[] {
  const fellows = members.filter((other) => other !== node);
  if (fellows.length === 0) return [];
  return plannedStarts(model.lives, node).flatMap((life) => {
    const failures = failuresSince(model, life, fellows);
    return failures.length === 0 ? [] : release(model, life, fellows, failures);
  });
}

/** A release that goes to several instances, or to the only one: each fails from its own start on, and none did before. */
function failingRollout(model: ClusterModel, members: readonly Node[]): Hypothesis | undefined {
  const failing = members
    .flatMap((node) => plannedStarts(model.lives, node))
    .map((life) => ({ life, failures: failuresSince(model, life, []) }))
    .filter(
      ({ life, failures }) => failures.length > 0 && isNewTrouble(model.input, FAILS, failures, life.startMs),
    )
    .sort((a, b) => a.life.startMs - b.life.startMs);
  const [earliest] = failing;
  if (earliest === undefined) return undefined;
  const { startMs } = earliest.life;
  const failures = failing.flatMap((one) => one.failures).sort((a, b) => a.timeMs - b.timeMs);
  const span = { fromMs: startMs, toMs: failures.at(-1)?.timeMs ?? startMs };
  const all = members.flatMap((observer) =>
    onePerRecord(observationsOf(model.input, FAILS, { observer, ...span })),
  );
  if (all.length - failures.length > failures.length * USUAL) return undefined;
  const culprits = distinct(failing.map(({ life }) => life.node));
  const who = listNames(culprits);
  return {
    ...release(model, earliest.life, [], failures),
    culprits,
    nodes: culprits,
    title: `${who} ${plural(culprits.length, 'has', 'have')} been failing since a restart`,
    summary: `Since a planned restart at ${clock(startMs)}${versionsTold(failing.map(({ life }) => life))}, ${who} logged ${counted(countOf(failures), 'failure')}${culprits.length > 1 ? ', each from its own restart on' : ''}; there were none like these before. Check what changed (release, configuration).`,
    firstMove: goBackMove(who, startMs),
  };
}

/** The pods of a new template, beside those of the templates before it. */
function failingTemplates(model: ClusterModel): Hypothesis[] {
  return podReleases(model.lives).flatMap(({ workload, pods, older }) => {
    const failing = pods
      .map((life) => ({ life, failures: failuresSince(model, life, older) }))
      .filter(({ failures }) => failures.length > 0);
    const [earliest] = failing;
    if (earliest === undefined) return [];
    const failures = failing.flatMap((pod) => pod.failures).sort((a, b) => a.timeMs - b.timeMs);
    const culprits = failing.map(({ life }) => life.node);
    return {
      ...release(model, earliest.life, older, failures),
      culprits,
      nodes: culprits,
      unspecific: false,
      firstMove: goBackMove(workload, earliest.life.startMs),
      title: `the new release of ${workload} fails requests`,
      summary: `Since its rollout at ${clock(earliest.life.startMs)}${versionsTold(pods)}, ${listNames(culprits)} logged ${counted(countOf(failures), 'failed request')}; pods of the previous release had no such errors.`,
      strength: STRENGTH + WORDED,
    };
  });
}

/** What a node fails in a life, where it is much more than before and than its fellows do. */
function failuresSince({ input }: ClusterModel, life: Life, fellows: readonly Node[]): Observation[] {
  const { node, startMs, endMs } = life;
  const failed = (observer: Node, fromMs: number, toMs: number): Observation[] =>
    onePerRecord(observationsOf(input, FAILS, { observer, fromMs, toMs }));
  const own = failed(node, startMs, endMs);
  const firstMs = own[0]?.timeMs ?? 0;
  const lastMs = own.at(-1)?.timeMs ?? 0;
  // What fails for few requests may be long in showing.
  const dueMs = Math.max(startMs, firstMs - (STEPS * (lastMs - firstMs)) / own.length);
  const isPlain = own.every(({ signal }) => signal === 'request-failed');
  const isFew = own.length < (isPlain ? LEAST_FAILURES.plain : LEAST_FAILURES.worded);
  if (isFew || lastMs - firstMs < LASTS_MS || !beginsJustBefore(life, dueMs)) return [];
  const isUsual =
    failed(node, startMs - BEFORE_MS, startMs - 1).length > own.length * USUAL ||
    fellows.some((fellow) => failed(fellow, startMs, endMs).length > own.length * USUAL);
  return isUsual ? [] : own;
}

function release(
  { input }: ClusterModel,
  life: Life,
  fellows: readonly Node[],
  failures: readonly Observation[],
): Hypothesis {
  const { node, startMs, startBy, ending } = life;
  // A mismatch that its fellows tell too, at their own starts, did not come with this one.
  const usual = fellows.flatMap((observer) => observationsOf(input, FAILS, { observer }));
  const worded = failures.filter(
    ({ signal, templateId }) =>
      signal !== 'request-failed' && !usual.some((seen) => seen.templateId === templateId),
  );
  const common = ofCommonKinds(failures);
  const isMismatch = ofCommonKinds(worded).some(({ signal }) => MISMATCHES.includes(signal));
  return {
    pattern: isMismatch ? 'version-skew' : 'faulty-release',
    culprits: [node],
    nodes: [node],
    startMs,
    endMs: ending === 'running' ? endOfTrouble(input, failures) : failures.at(-1)?.timeMs,
    title: `${node.name} has been failing since a restart`,
    summary: `Since it started at ${clock(startMs)}${versionsTold([life])}, ${node.name} logged ${counted(countOf(failures), 'failed request')}; ${listNames(fellows)}, which ${fellows.length > 1 ? 'do' : 'does'} the same work, had no such errors. A change in that restart (release, configuration) is incompatible with the rest.`,
    firstMove: goBackMove(node.name, startMs),
    proofs: [
      ...(startBy === undefined ? [] : [proofOf(startBy, 5)]),
      ...distinct(firstOfEach(ofCommonKinds(worded)), firstOfEach(common), common.slice(-1)).map((seen) =>
        proofOf(seen, 4),
      ),
    ],
    support: countOf(failures),
    tellsChange: true,
    ...(worded.length === 0 && { unspecific: true }),
    strength: STRENGTH + (worded.length > 0 ? WORDED : 0),
  };
}

/** Without the kinds of records that are rare beside the commonest: the everyday errors go on amid a trouble. */
function ofCommonKinds(failures: readonly Observation[]): Observation[] {
  const counts = new Map(
    [...groupBy(failures, ({ templateId }) => templateId)].map(([id, own]) => [id, countOf(own)]),
  );
  const most = Math.max(...counts.values());
  return failures.filter(({ templateId }) => (counts.get(templateId) ?? 0) >= most * USUAL);
}
