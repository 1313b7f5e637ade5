import { counted } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { cutOffWords } from '../absences/absences.ts';
import { type NodeActivity, type Observation, observationsAbout, placeOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import type { Span } from '../span.ts';
import { clock, during } from '../wording.ts';

/** What the logs show of a culprit while its fault lasted. */
interface Conduct {
  name: string;
  /** Records that it wrote; undefined where it has no log. */
  wrote: number | undefined;
  /** Since and until when it wrote nothing, where that is half the time or more and it missed nobody before. */
  silence: Span | undefined;
  /** The first line of each start. */
  starts: Observation[];
  /** What it said as it died. */
  lastWords: Observation | undefined;
  /** Whether it wrote again once the fault was over. */
  isBack: boolean;
  /** The first record in which another found nothing listening at it, and no route to it. */
  refused: Observation | undefined;
  unrouted: Observation | undefined;
}

/** A fact that does not go with a pattern, in words; undefined where it does not hold. */
type Refutation = (conduct: Conduct) => string | undefined;

const LOOP_STARTS = 3;
const MOST_CULPRITS = 3;
const SLACK_MS = 5_000;
/** The last words before a silence and the first after it are not of its time. */
const BORDER_MS = 500;

const startedAnew: Refutation = ({ name, starts }) => {
  const [first] = starts;
  if (first === undefined) return undefined;
  const when = starts.length > 1 ? `${starts.length} times, first at` : 'at';
  return `${name} restarted ${when} ${clock(first.timeMs)} (${placeOf(first)})`;
};

const startedOften: Refutation = (conduct) =>
  conduct.starts.length >= LOOP_STARTS - 1 ? startedAnew(conduct) : undefined;

const startedSeldom: Refutation = ({ name, wrote, starts: { length } }) =>
  wrote === undefined || length >= LOOP_STARTS - 1
    ? undefined
    : `${name} ${length === 0 ? 'did not restart' : 'restarted only once'}`;

const wroteOn: Refutation = ({ name, wrote = 0, starts }) =>
  wrote > 0 && starts.length === 0
    ? `${name} logged ${counted(wrote, 'line')} meanwhile and did not restart`
    : undefined;

/** A fault is told of for some time after it is over: what a node writes as it wakes falls into that time. */
const wroteThroughout: Refutation = (conduct) => (conduct.silence ? undefined : wroteOn(conduct));

const wentOn: Refutation = ({ name, isBack, starts }) =>
  isBack && starts.length === 0 ? `${name} resumed afterward without restarting` : undefined;

const toldOfDeath: Refutation = ({ name, lastWords }) =>
  lastWords && `${name} logged its own crash (${placeOf(proofOf(lastWords))})`;

const wasRefused: Refutation = ({ name, refused }) =>
  refused && `the host of ${name} refused the connection (${placeOf(refused)})`;

const hadNoRoute: Refutation = ({ name, unrouted }) =>
  unrouted && `the host of ${name} was unreachable (${placeOf(unrouted)})`;

/** What does not go with a pattern, the most decisive first. */
const AGAINST: Readonly<Record<string, readonly Refutation[]>> = {
  'node-crash': [wroteOn, wentOn, startedOften],
  'crash-loop': [startedSeldom],
  'process-pause': [wroteThroughout, startedAnew, toldOfDeath, wasRefused, hadNoRoute],
  'membership-flapping': [startedOften],
};
/** A node may be started anew to mend anything; but where it was found missing, its start tells that from a cut. */
const DEATHS = new Set(['node-crash', 'crash-loop', 'quorum-loss']);
const AGAINST_CUT = [startedAnew, toldOfDeath, wasRefused];

/** What the culprits of a cause did meanwhile that does not go with a rival pattern: a sentence for each that did such. */
export function refutationsOf(model: ClusterModel, cause: Hypothesis, rival: string): string[] {
  const isCut = rival === 'network-partition' && DEATHS.has(cause.pattern);
  const refutations = isCut ? AGAINST_CUT : (AGAINST[rival] ?? []);
  return conductsOf(model, cause).flatMap((conduct) =>
    refutations.flatMap((refute) => refute(conduct) ?? []).slice(0, 1),
  );
}

/** What the silence of the culprits leaves open. */
export function leftOpen(model: ClusterModel, cause: Hypothesis, rival: string): string[] {
  if (cause.culprits.every((node) => node.streams.length === 0))
    return [`no log of ${listNames(cause.culprits)} was provided to confirm or refute it`];
  const silent = conductsOf(model, cause).filter(({ wrote }) => wrote === 0);
  if (rival === 'network-partition')
    return silent.map(
      ({ name }) => `${name} logged nothing meanwhile; if partitioned, it might have reported lost peers`,
    );
  if (rival === 'process-pause')
    return conductsOf(model, cause).flatMap(({ name, wrote, silence }) => {
      const when = wrote === 0 ? 'meanwhile' : silence && during(silence.fromMs, silence.toMs);
      return when ? `${name} logged nothing ${when}, which is consistent with it` : [];
    });
  return rival === 'node-crash'
    ? silent.map(({ name }) => `${name} logged nothing meanwhile, which is consistent with it`)
    : [];
}

function conductsOf(model: ClusterModel, cause: Hypothesis): Conduct[] {
  return cause.culprits.slice(0, MOST_CULPRITS).map((node) => conductOf(model, cause, node));
}

/** Shorter gaps lie between any records. */
const SILENCE_MS = 5_000;

function silenceAmid(activity: NodeActivity, startMs: number, endMs: number): Conduct['silence'] {
  const middleMs = (startMs + endMs) / 2;
  const fromMs = Math.max(startMs, activity.silentSince(middleMs));
  const toMs = Math.min(endMs, activity.firstAfter(middleMs) ?? endMs);
  return toMs - fromMs >= Math.max(SILENCE_MS, middleMs - startMs) ? { fromMs, toMs } : undefined;
}

function conductOf({ input, lives }: ClusterModel, { startMs, endMs }: Hypothesis, node: Node): Conduct {
  const activity = input.activity.get(node);
  const toMs = endMs ?? input.endMs;
  const untilMs = endMs === undefined ? toMs : toMs - BORDER_MS;
  const toldOf = (signal: string): Observation | undefined =>
    observationsAbout(input, node).find(
      (seen) => seen.signal === signal && seen.timeMs >= startMs && seen.timeMs <= toMs,
    );
  const missedOthers = cutOffWords(input, node, startMs, (startMs + toMs) / 2).length > 0;
  return {
    name: node.name,
    wrote: activity?.count(Math.min(startMs + BORDER_MS, untilMs), untilMs),
    silence: activity && !missedOthers ? silenceAmid(activity, startMs, toMs) : undefined,
    starts: (lives.get(node) ?? []).flatMap((life) =>
      life.startBy && life.startMs > startMs && life.startMs <= toMs + SLACK_MS ? life.startBy : [],
    ),
    lastWords: lives
      .get(node)
      ?.find((life) => life.ending === 'panic' && life.endMs >= startMs - SLACK_MS && life.endMs <= toMs)
      ?.endBy,
    isBack: endMs !== undefined && activity !== undefined && activity.lastMs >= toMs,
    refused: toldOf('connection-refused'),
    unrouted: toldOf('no-route'),
  };
}
