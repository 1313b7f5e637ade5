import { groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Change } from '../changes/change.ts';
import { inTimeOrder } from '../changes/digest.ts';
import { isErrorBurst, isNewError } from '../changes/new-errors.ts';
import { quoteRecord, shorten } from '../changes/record-text.ts';
import { type Candidate, type EvidenceLine, WEIGHT } from '../detectors/detector.ts';
import { AFTERMATH_MS, CLOCK_TOLERANCE_MS, MAX_BACKOFF_MS, TIMEOUT_MS } from '../evidence/time.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Node } from '../topology/node.ts';
import { type Scored, scoreCandidate } from './score.ts';

/** A finding that may account for errors. A widespread one accounts for any error at its time. */
export interface Explanation {
  readonly scored: Scored;
  readonly isWidespread: boolean;
}

const MAX_FINDINGS = 3;
const MAX_QUOTED = 5;
const TITLE_CHARS = 140;
const FRAME_CHARS = 100;

/** The new errors that no finding accounts for, in the order given. */
export function unexplainedErrors(
  changes: readonly Change[],
  explanations: readonly Explanation[],
): Change[] {
  return changes.filter(
    (change) =>
      isNewError(change) &&
      !change.isStray &&
      !explanations.some(
        ({ scored, isWidespread }) =>
          isDuring(change, scored) &&
          ((isWidespread && !isLaterBurst(change, scored)) || isAbout(change, scored)),
      ),
  );
}

/** Whether an error begins during a fault or the recovery from it. Without timestamps it is assumed to. */
function isDuring({ startMs }: Change, { candidate: { interval, onset }, isTimed }: Scored): boolean {
  if (startMs === undefined || !isTimed) return true;
  const fromMs = Math.min(interval.startMs, onset?.earliestMs ?? Infinity) - TIMEOUT_MS;
  return startMs >= fromMs && startMs <= (interval.endMs ?? Infinity) + AFTERMATH_MS;
}

/** Whether a burst begins long after a fault did, and not at its end. Its time alone then does not tie it to the fault. */
function isLaterBurst(change: Change, { candidate: { interval } }: Scored): boolean {
  const { startMs = interval.startMs } = change;
  return (
    isErrorBurst(change) &&
    startMs > interval.startMs + MAX_BACKOFF_MS &&
    startMs < (interval.endMs ?? Infinity) - AFTERMATH_MS
  );
}

/** Whether a finding quotes an error, lists one of its signals, or begins with it. */
function isAbout({ sample, signals = [], startMs }: Change, { candidate, pattern }: Scored): boolean {
  return (
    candidate.evidence.some(
      ({ file, line }) => file === sample.file && (line === sample.line || line === sample.quote.line),
    ) ||
    pattern.signals.some(({ signal }) => signals.includes(signal)) ||
    (startMs !== undefined && Math.abs(startMs - candidate.interval.startMs) <= CLOCK_TOLERANCE_MS)
  );
}

/**
 * A `program-error` candidate for each incident among some errors.
 * @param errors the most important first.
 */
export function programErrors(errors: readonly Change[], timelines: readonly ClusterTimeline[]): Scored[] {
  const incidentOf = new Map<Change, number>();
  let [incident, previousMs] = [0, Infinity];
  for (const error of errors.toSorted(inTimeOrder)) {
    if ((error.startMs ?? previousMs) - previousMs > MAX_BACKOFF_MS) incident++;
    previousMs = error.startMs ?? previousMs;
    incidentOf.set(error, incident);
  }
  const nodes = new Map(timelines.flatMap((timeline) => timeline.nodes.map((node) => [node.name, node])));
  return [...groupBy(errors, (error) => incidentOf.get(error)).values()]
    .slice(0, MAX_FINDINGS)
    .flatMap((group) => {
      const [lead] = group;
      const writer = nodes.get(lead?.nodes[0] ?? '');
      const timeline = timelines.find((one) => writer && one.nodes.includes(writer));
      if (!lead || !writer || !timeline) return [];
      return scoreCandidate(
        candidateOf(lead, group, writer, nodes, timeline.startMs),
        { id: 'unexplained' },
        timeline,
      );
    });
}

function candidateOf(
  lead: Change,
  errors: readonly Change[],
  writer: Node,
  nodes: ReadonlyMap<string, Node>,
  logStartMs: number,
): Candidate {
  const nodesOf = (names: readonly string[]): Node[] => names.flatMap((name) => nodes.get(name) ?? []);
  const { startMs = logStartMs, endMs = startMs, sample } = lead;
  const evidence = errors.slice(0, MAX_QUOTED).map(
    ({ sample: { quote, line, message }, nodes: names }, i): EvidenceLine => ({
      ...quote,
      node: nodesOf(names)[0] ?? writer,
      weight: WEIGHT.cause + 2 * (MAX_QUOTED - i),
      head: quote.line === line ? undefined : message,
    }),
  );
  const data = {
    error: quoteRecord(sample, TITLE_CHARS),
    writers: nodesOf(lead.nodes),
    count: lead.count,
    frame: sample.trace?.frame && shorten(sample.trace.frame, FRAME_CHARS),
    others: errors.length > 1 ? errors.length - 1 : undefined,
  };
  return {
    pattern: 'program-error',
    message: { id: 'unexplained', data },
    culprits: [writer],
    affected: nodesOf(errors.flatMap(({ nodes: names }) => names)),
    interval: { startMs, endMs },
    evidence,
    support: sumBy(errors, ({ count }) => count),
    features: { fatal: lead.severity === 'fatal' },
    caveats: { endUnconfirmed: true },
  };
}
