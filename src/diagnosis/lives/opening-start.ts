import type { Node } from '../../nodes/node-directory.ts';
import { FIRST_LINES, FIRST_LINES_AGAIN } from '../../scan/unworded-excerpt.ts';
import { STARTS } from '../../signals/starts.ts';
import { type Case, type Observation, observationsBy, observationsOf } from '../case.ts';
import { SURE_FIRST } from './first-lines-again.ts';
import { HAS_RUN } from './has-run.ts';
import { mayOpenWithStart, openingWordsOf, opensLate } from './openings.ts';
import { SURE_START, weightOfStart } from './start-words.ts';

/** What comes again more often than this is everyday talk. */
const FEW_RETURNS = 2;

/**
 * The first line of a log that begins with a start in words nobody knows: a later start of the same node begins with the
 * same lines, or the log of another node does. A log that is cut out of the middle begins anywhere.
 */
export function openingStart(
  input: Case,
  node: Node,
  laterStarts: readonly Observation[],
): Observation | undefined {
  const own = openingOf(input, node);
  const [first] = own;
  if (first === undefined) return undefined;
  const isAgain = ({ signal, templateId }: Observation): boolean =>
    signal === FIRST_LINES_AGAIN && templateId === first.templateId;
  if (laterStarts.some(isAgain)) return first;
  return beginsLikeFellows(input, node) ? first : undefined;
}

/** Whether the log of another node begins with the very same lines, which this one seldom says again. */
export function beginsLikeFellows(input: Case, node: Node): boolean {
  const own = openingOf(input, node);
  return (
    own.length > 0 &&
    !beginsAmid(input, node) &&
    input.nodes.some((other) => other !== node && isSame(own, openingOf(input, other))) &&
    isSaidOnce(input, node, own)
  );
}

/** The first lines of a node's log that bear a time; none where there are fewer than it takes to be sure. */
function openingOf(input: Case, observer: Node): Observation[] {
  const lines = observationsOf(input, [FIRST_LINES], { observer }).filter(({ untimed }) => !untimed);
  return lines.length < SURE_FIRST ? [] : lines;
}

function isSame(own: readonly Observation[], others: readonly Observation[]): boolean {
  return (
    own.length === others.length && own.every(({ templateId }, i) => templateId === others[i]?.templateId)
  );
}

/** Whether a log says so only where it begins, each time something else, and nothing bad. */
function isSaidOnce(input: Case, node: Node, lines: readonly Observation[]): boolean {
  const kinds = new Set(lines.map(({ templateId }) => templateId));
  const again = observationsOf(input, [FIRST_LINES_AGAIN], { observer: node });
  // The last of them may be said once for each peer or port.
  const isSeldom = ({ templateId }: Observation): boolean =>
    again.filter((seen) => seen.templateId === templateId).length <= FEW_RETURNS;
  return (
    kinds.size === lines.length &&
    (again.length <= lines.length * FEW_RETURNS || lines.slice(0, -1).every(isSeldom)) &&
    !observationsBy(input, node).some(
      ({ tone, signal, file, line }) =>
        (tone === 'bad' || signal === 'connection-probe' || HAS_RUN.includes(signal)) &&
        lines.some((own) => own.file === file && own.line === line),
    )
  );
}

const STARTING_MS = 20_000;

/** Whether a log is known to begin amid a life: it was cut, or opens without the words of a start though its system runs or its software has such. */
export function beginsAmid(input: Case, node: Node): boolean {
  const { firstMs = 0, isTailed } = input.activity.get(node) ?? {};
  // Quiet fellows have the same first words for what befalls them all.
  if (isTailed || (opensLate(input, node) && weightOfStart(openingWordsOf(input, node)) < SURE_START))
    return true;
  // A server that is known by its format has much to say at a start.
  if (node.protocol !== undefined && !mayOpenWithStart(input, node)) return true;
  return (
    observationsOf(input, STARTS, { observer: node, toMs: firstMs + STARTING_MS }).length === 0 &&
    observationsOf(input, ['process-started']).some(({ observer }) => observer.cluster === node.cluster)
  );
}
