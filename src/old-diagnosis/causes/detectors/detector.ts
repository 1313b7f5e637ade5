import type { Feature, FindingKind, PatternId } from '../../../catalog/patterns/names.ts';
import type { Interval } from '../../../common/interval.ts';
import type { Node } from '../../../system/node.ts';
import type { Contrast, Excerpt } from '../../read/excerpt.ts';
import type { Observation } from '../../records/observations/observation.ts';
import type { ClusterTimeline, NodeFact } from '../timeline/timeline.ts';
import type { Note, PairKind } from './note.ts';

/** Proposes explanations of one pattern or family. It is pure, and does not know what other detectors propose. */
export interface Detector {
  readonly id: string;
  readonly patterns: readonly PatternId[];
  /** Its candidates for the same node and time are alternatives: at most one of them is true. */
  readonly exclusive?: boolean;
  detect(timeline: ClusterTimeline): Candidate[];
}

/** A possible explanation: a pattern on some nodes during an interval. */
export type Candidate = Claim & Occurrence;

/**
 * What a candidate claims. The message must be one of the pattern's, and each feature that it weighs must be given.
 * Either the pattern or the message may be a choice among findings that these features suffice for.
 */
export type Claim<Kind = FindingKind> = Kind extends FindingKind
  ?
      | ClaimOf<Alike<Kind, 'pattern'>, Kind['message'], Kind['feature']>
      | ClaimOf<Kind['pattern'], Alike<Kind, 'message'>, Kind['feature']>
  : never;

/** The values of one field in the findings that are otherwise like `Kind`. */
type Alike<Kind, Field extends keyof FindingKind> = Extract<FindingKind, Omit<Kind, Field>>[Field];

interface ClaimOf<Pattern, Message, Weighted extends Feature> {
  readonly pattern: Pattern;
  /** `id` is a key under `findings` in the pattern's YAML, which holds the sentences and the feature weights. */
  readonly message: { readonly id: Message; readonly data?: MessageData };
  readonly features: Features<Weighted>;
}

/** What was observed for and against a candidate: booleans, or numbers from 0 to 1. */
export type Features<Weighted extends Feature = never> = {
  readonly [Name in Weighted]: number | boolean;
} & { readonly [Name in Feature]?: number | boolean };

/** Where and when a candidate happened, and the lines that show it. */
export interface Occurrence {
  /** Where the fault is; empty if the logs do not show it. */
  readonly culprits: readonly Node[];
  /** The other nodes that it affects. Culprits and duplicates are ignored. */
  readonly affected: readonly Node[];
  readonly interval: Interval;
  /** The range in which the fault began, if `interval.startMs` is an estimate. */
  readonly onset?: Onset | undefined;
  /** All lines that it explains. Those with the highest weight are quoted. */
  readonly evidence: readonly EvidenceLine[];
  readonly pairs?: readonly Pair[] | undefined;
  /** The number of supporting records, if it is higher than the evidence shows. */
  readonly support?: number | undefined;
  /** The evidence itself shows work that was not done, so no error has to confirm an effect. */
  readonly showsHarm?: boolean;
  readonly caveats?: Caveats | undefined;
}

/** What the evidence leaves open. */
interface Caveats {
  /** A planned action or an idle process would look the same. */
  readonly mayBePlanned?: boolean;
  /** Another pattern fits about equally well. */
  readonly ambiguous?: boolean;
  /** Any lasting fault can look like this, so any fault at the same time explains it. */
  readonly nonspecific?: boolean;
  /** The symptoms stopped at `interval.endMs`, but nothing shows a recovery. */
  readonly endUnconfirmed?: boolean;
  /** Nothing has failed yet: the lines warn of a fault to come. */
  readonly isRisk?: boolean;
}

/** The bounds of an estimated start. */
export interface Onset {
  /** When the node was last seen healthy; undefined if no line shows that. */
  readonly earliestMs: number | undefined;
  readonly latestMs: number;
}

/** Values for a message's placeholders. A sentence is left out if one of its values is undefined, false or empty. */
export type MessageData = Readonly<
  Record<string, string | number | boolean | Node | readonly Node[] | Excerpt | Phrase | undefined>
>;

/** A value that `answer/explain/phrases.ts` puts into words. Plain strings are only for text from a log. */
export type Phrase =
  | { readonly phrase: 'term'; readonly term: Term }
  /** `otherwise` stands in if none of the ids can be shown. */
  | { readonly phrase: 'ids'; readonly ids: readonly string[]; readonly otherwise?: Term };

export type Term =
  | 'tls-handshakes'
  | 'logins'
  | 'reload'
  | 'restart'
  | 'rollout'
  | 'version'
  | 'progress'
  | 'unnamed-server'
  | 'unnamed-field';

/** Two lines that are evidence only together, such as an id and its repetition. */
export interface Pair {
  readonly kind: PairKind;
  readonly lines: Contrast;
}

/** A line that supports a candidate. */
export interface EvidenceLine extends Excerpt {
  readonly node: Node;
  readonly note?: Note | undefined;
  /** One of `WEIGHT`. */
  readonly weight: number;
  /** The first line of its record, for a later line that matches no signal. */
  readonly head?: string | undefined;
  /** Undefined for a line that matches no signal. */
  readonly observation?: Observation | undefined;
}

/** How much a line is worth quoting. */
export const WEIGHT = {
  /** It states the cause. */
  cause: 7,
  /** It shows the fault itself. */
  key: 5,
  supporting: 3,
  /** More of the same. */
  context: 1,
} as const;

/** An observation as evidence. */
export function cite(observation: Observation, weight: number, note?: Note): EvidenceLine {
  const { file, quoted = observation, untimed, writtenMs, timeMs, observer } = observation;
  return {
    file,
    line: quoted.line,
    text: quoted.text,
    ...(observation.content && { content: observation.content }),
    timeMs: untimed ? undefined : (writtenMs ?? timeMs),
    node: observer,
    weight,
    observation,
    ...(note !== undefined && { note }),
  };
}

/** Observations as evidence. The first of each observer and signal gets `weight`, and the others are context. */
export function citeAll(observations: readonly Observation[], weight: number): EvidenceLine[] {
  const cited = new Set<string>();
  return observations.map((observation) => {
    const key = `${observation.observer.name} ${observation.signal}`;
    const isFirst = !cited.has(key);
    cited.add(key);
    return cite(observation, isFirst ? weight : WEIGHT.context);
  });
}

/** A line that matches no signal as evidence; none if it is undefined. */
export function citeLine(
  excerpt: Excerpt | undefined,
  node: Node,
  weight: number,
  note?: Note,
): EvidenceLine[] {
  return excerpt === undefined ? [] : [{ ...excerpt, node, weight, ...(note !== undefined && { note }) }];
}

/** The sample lines of a structural fact as evidence. */
export function citeFact({ excerpts, node }: NodeFact, weight: number): EvidenceLine[] {
  return excerpts.flatMap((excerpt) => citeLine(excerpt, node, weight));
}

/** A fixed term as message data. */
export function term(id: Term): Phrase {
  return { phrase: 'term', term: id };
}

/** Ids from a log as message data. */
export function idList(ids: readonly string[]): Phrase {
  return { phrase: 'ids', ids };
}

/** Replaces the values for the placeholders of a claim's message. */
export function withData<Some extends Claim>(claim: Some, data: MessageData): Some {
  return { ...claim, message: { ...claim.message, data } };
}

/** Marks a candidate as one that any other fault at the same time explains. */
export function asNonspecific(candidate: Candidate): Candidate {
  return { ...candidate, caveats: { ...candidate.caveats, nonspecific: true } };
}

/** A feature for a count or a duration: 0 at or below `low`, 1 at or above `high`, and logarithmic in between. */
export function ramp(value: number, low: number, high: number): number {
  return value <= low ? 0 : Math.min(1, Math.log(value / low) / Math.log(high / low));
}
