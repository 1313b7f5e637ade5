import { placeOf } from '../diagnosis/case.ts';
import type { Hypothesis, Proof } from '../diagnosis/hypothesis.ts';
import { shapeOf } from '../templates/shape.ts';

/** A line to quote, with the name of the node that wrote it. */
export type Quote = Omit<Proof, 'node'> & { stream: string };

const MAX_PROOFS = 12;
const MAX_CONTRASTS = 2;
/** Two lines of a kind, or of a node, may prove what one cannot: a gap, a value that came twice. */
const OF_A_KIND = 2;
/** What a line loses as one more of its kind, as one more of its node, and where that has been heard of the same moment. */
const REPEATED = 2.5;
const SAME_NODE = 1.2;
const SAME_BREATH = 1.5;
const BREATH_MS = 10;

/**
 * The most telling lines, each once, the most telling first: those that prove it two by two, then the others by their
 * weight, less what those before them have said. Of two the later stands first: its note names the other.
 */
export function chooseProofs({ proofs, contrasts = [] }: Pick<Hypothesis, 'proofs' | 'contrasts'>): Quote[] {
  const paired = contrasts.slice(0, MAX_CONTRASTS).flatMap(([earlier, later]) => [later, earlier]);
  const chosen = eachOnce(paired.map((said) => ({ ...said, weight: 0 })));
  const single = proofs
    .toSorted((a, b) => b.weight - a.weight)
    .slice(0, MAX_PROOFS * 4)
    .map((proof, _, all) => withError(proof, all))
    .map(({ node, ...proof }) => ({ ...proof, stream: node.name }));
  // One more of their kind says nothing without its counterpart, unless it has a note.
  let left = eachOnce([...chosen, ...single])
    .slice(chosen.length)
    .filter(({ shape, note }) => note !== undefined || !chosen.some((other) => other.shape === shape));
  while (left.length > 0 && chosen.length < MAX_PROOFS) {
    const best = left.reduce((a, b) => (worthOf(b, chosen) > worthOf(a, chosen) ? b : a));
    chosen.push(best);
    left = left.filter((other) => other !== best && !isEcho(other, best));
  }
  return chosen;
}

/** A later line of a record is quoted with the first: it stands for both. */
function withError(proof: Proof, all: readonly Proof[]): Proof {
  if (proof.note !== undefined) return proof;
  const inner = all.find(
    ({ file, timeMs, head }) => head === proof.text && file === proof.file && timeMs === proof.timeMs,
  );
  return inner ? { ...inner, weight: proof.weight } : proof;
}

type Shaped = Quote & { shape: number };

/** Without empty lines, and without those that have come before. */
function eachOnce(quotes: readonly Quote[]): Shaped[] {
  const once = new Map<string, Shaped>();
  for (const quote of quotes) {
    const known = once.get(placeOf(quote));
    if (known !== undefined) known.words ??= quote.words;
    else if (quote.text.trim() !== '') once.set(placeOf(quote), { ...quote, shape: shapeOf(quote.text) });
  }
  return [...once.values()];
}

function worthOf(quote: Shaped, chosen: readonly Shaped[]): number {
  const own = chosen.filter(({ stream }) => stream === quote.stream);
  const alike = own.filter(({ shape }) => shape === quote.shape);
  const isRepeated = alike.length >= OF_A_KIND || alike.some((other) => areTogether(quote, other));
  return (
    quote.weight -
    (isRepeated ? REPEATED : 0) -
    (own.length >= OF_A_KIND ? SAME_NODE : 0) -
    (own.some((other) => areTogether(quote, other)) ? SAME_BREATH : 0)
  );
}

/** Whether a node wrote the same again, and no time tells the two apart. */
function isEcho(a: Quote, b: Quote): boolean {
  const areUntimed = a.stream === b.stream && a.timeMs === undefined && b.timeMs === undefined;
  return a.text === b.text && (areUntimed || areTogether(a, b));
}

/** Whether one node wrote two lines in one moment. */
function areTogether(a: Quote, b: Quote): boolean {
  if (a.stream !== b.stream || a.timeMs === undefined || b.timeMs === undefined) return false;
  return Math.abs(a.timeMs - b.timeMs) <= BREATH_MS;
}
