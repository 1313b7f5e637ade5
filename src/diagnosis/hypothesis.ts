import type { Contrast, Excerpt } from '../facts/excerpt.ts';
import type { Node } from '../nodes/node-directory.ts';
import type { Reason } from '../patterns/pattern-schema.ts';
import type { Absence } from './absences/absences.ts';
import type { Case, Observation } from './case.ts';
import type { NeverReached } from './forming/never-reached.ts';
import type { Handover } from './leaders/handovers.ts';
import type { Leadership } from './leaders/leadership.ts';
import type { Outage } from './links/reachability.ts';
import type { Life } from './lives/lives.ts';

/** A line that speaks for a hypothesis, with the node that wrote it. */
export interface Proof extends Excerpt {
  node: Node;
  /** How telling it is; the most telling are quoted. */
  weight: number;
  /** First line of the record, where the proof is a later one of it. */
  head?: string | undefined;
  /** The end of the words for which it is quoted: a line that has to be cut keeps them. */
  words?: string | undefined;
  /** Whom it is taken to mean, where it names nobody. */
  inferredSubject?: Node | undefined;
}

/** Between which times a fault began, where its first sign tells only that it had begun by then. */
export interface Onset {
  /** When all was last seen to be well; undefined where no line tells. */
  earliestMs: number | undefined;
  latestMs: number;
}

/** A pattern of the catalogue put on nodes and an interval. */
export interface Hypothesis {
  pattern: string;
  culprits: Node[];
  /** Everyone it touches, the culprits included. */
  nodes: Node[];
  startMs: number;
  /** Where `startMs` is only the best guess. */
  onset?: Onset | undefined;
  /** Undefined while it lasts at the end of the logs. */
  endMs: number | undefined;
  /** `endMs` is only when it was last told of: it is of a kind that stays, and nothing says that it was mended. */
  endUnconfirmed?: boolean;
  /** `endMs` is an event that its rule has seen, whatever its pattern. */
  isSeenToEnd?: boolean;
  /** When it was last told of, where that is too near the end of the logs to be its `endMs`. */
  lastToldMs?: number;
  title: string;
  summary: string;
  /** What to do before the advice of its pattern, where more is known than the pattern: while it lasts, and afterwards. It may hold `<time>`, as that does. */
  firstMove?: { lasting?: string; over?: string } | undefined;
  /** The way in which it came about, where that has advice of its own. */
  reason?: Reason | undefined;
  proofs: Proof[];
  /** Lines that prove it two by two, each with a note of its part. */
  contrasts?: Contrast[];
  /** Records that support it in all. */
  support: number;
  /** 0..1 before the other explanations are weighed. */
  strength: number;
  /** Each time of a fault that repeats, the first being the one that is told. */
  occurrences?: Pick<Hypothesis, 'startMs' | 'endMs'>[];
  /** Hypotheses it tells the whole of: they are not told again. */
  absorbs?: readonly Hypothesis[];
  /** The node that the last words of a process which died could not reach. */
  wanted?: Node;
  /** Its machine booted afterwards, and was not shut down: all that ran there went with it. */
  lostMachine?: boolean;
  /** Some members still reach all: a partition that cuts nobody off wholly. */
  partial?: boolean;
  /** The groups that a partition left, the largest first. */
  sides?: readonly Node[][];
  /** A fault in its own right whatever set it off: two leaders mean that fencing is missing. */
  standsAlone?: boolean;
  /** Several of its culprits were away, one after the other: no fault of one of them is the whole of it. */
  inTurn?: boolean;
  /** Any fault that lasts may look so: the same work is tried again and again. */
  unspecific?: boolean;
  /** Times and numbers speak for it, though not those of a culprit. */
  structural?: boolean;
  /** Its summary says with which change it came. */
  tellsChange?: boolean;
  /** The one route that it is about. */
  route?: string | undefined;
  /** It rests on records whose wording is not known: worth reading, and no alarm. */
  guessed?: boolean;
  /** Its own words leave open which of several it is: a cut or a standstill, a crash or a restart. */
  undecided?: boolean;
  /** It is over, and a restart on purpose or an idle process looks the same: worth a question, and no alarm. */
  mayBeBenign?: boolean;
  /** The log that would tell whether somebody wanted it is not at hand. */
  lacksLastWords?: boolean;
  /** It may be no more than how a surer fault looked from another node. */
  overshadowed?: boolean;
  /** `background`: true, but nothing to act upon. */
  background?: boolean;
  /** It is older than the logs, and explains nothing that begins in them. */
  isOld?: boolean;
}

/** What the hypotheses are built from: the case and the model of the cluster over time. */
export interface ClusterModel {
  input: Case;
  lives: ReadonlyMap<Node, readonly Life[]>;
  leadership: Leadership;
  /** Changes of leader that no loss came before. */
  handovers: readonly Handover[];
  crashes: readonly Absence[];
  pauses: readonly Absence[];
  /** Times when nodes could not be reached, already explained ones left out. */
  outages: readonly Outage[];
  /** One that has been out of reach from the start. */
  unreached: NeverReached | undefined;
  /** Whether a node was starting for the first time: the cluster forms. */
  isForming: (node: Node, timeMs: number) => boolean;
  /** Whether a node was away for a benign reason at a time. */
  isExcused: (node: Node, timeMs: number) => boolean;
}

/** One rule: proposes hypotheses of its patterns. Rules never read files or log; one may build on what another proposes. */
export type Rule = (model: ClusterModel) => Hypothesis[];

/** So many characters are found once in a line. */
const WORDS_CHARS = 32;

/** A proof from an observation. */
export function proofOf(seen: Observation, weight = 1): Proof {
  const { wordsEnd } = seen;
  return {
    file: seen.file,
    line: (seen.quoted ?? seen).line,
    timeMs: seen.untimed ? undefined : (seen.writtenMs ?? seen.timeMs),
    text: (seen.quoted ?? seen).text,
    node: seen.observer,
    weight,
    head: seen.head,
    inferredSubject: seen.inferredSubject,
    words:
      wordsEnd === undefined ? undefined : seen.text.slice(Math.max(0, wordsEnd - WORDS_CHARS), wordsEnd),
  };
}

/** `a`, `a and b`, `a, b and c`. */
export function listNames(nodes: readonly Node[], most = 4): string {
  const names = [...new Set(nodes.map((node) => node.name))];
  if (names.length > most)
    return `${names.slice(0, most - 1).join(', ')} and ${names.length - most + 1} others`;
  return names.length < 2 ? (names[0] ?? '') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** The distinct nodes of some lists, in order. */
export function distinct<T>(...lists: readonly (readonly T[])[]): T[] {
  return [...new Set(lists.flat())];
}

/** Whether a time lies between a node's last record before a crash and its return. */
export function isDead({ crashes }: ClusterModel, node: Node, timeMs: number): boolean {
  return crashes.some(
    (crash) => crash.node === node && timeMs >= crash.fromMs && timeMs <= (crash.toMs ?? timeMs),
  );
}

/** Whether the logs show that it has ended. */
export function isOver({ endMs, endUnconfirmed }: Hypothesis): boolean {
  return endMs !== undefined && !endUnconfirmed;
}

/** What a node looks like that others miss: it was out of reach, or it stood still. */
export const AWAY: ReadonlySet<string> = new Set(['network-partition', 'process-pause']);

/** A call is given up so long after the other end is back. */
export const CALL_TIMEOUT_MS = 10_000;
/** Libraries wait so long for a connection before they tell that they got none. */
export const CONNECT_TIMEOUT_MS = 35_000;

type Interval = Pick<Hypothesis, 'startMs' | 'endMs'>;

/** Whether two share some time, or lie at most `slackMs` apart. */
export function overlap(a: Interval, b: Interval, slackMs: number): boolean {
  const endA = a.endMs ?? Number.POSITIVE_INFINITY;
  const endB = b.endMs ?? Number.POSITIVE_INFINITY;
  return a.startMs <= endB + slackMs && b.startMs <= endA + slackMs;
}
