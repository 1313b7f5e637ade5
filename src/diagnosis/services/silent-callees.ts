import type { SilenceFact } from '../../facts/fact.ts';
import { protocolCalledIn } from '../../nodes/client-libraries.ts';
import { familyOf } from '../../nodes/family-of.ts';
import { KNOWN_SERVERS } from '../../nodes/known-servers.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf, type NodeFact } from '../case.ts';
import { distinct, type Hypothesis, listNames, type Proof } from '../hypothesis.ts';
import { proofsOfSilence } from '../plain-proofs.ts';
import { during } from '../wording.ts';

/** The first caller gives up so soon after its callee's last record, and the last one about its next. */
const PATIENCE_MS = 30_000;
/** An instance may finish what it had begun. */
const LAST_WORDS_MS = 3_000;
/** Fewer records than this are no talk that a silence interrupts. */
const EXPECTED = 20;

type Silence = NodeFact & SilenceFact;

/** The instances of a service that were silent, when all of them were, and their lines around that. */
interface Silent {
  nodes: Node[];
  fromMs: number;
  toMs: number;
  proofs: Proof[];
}

/**
 * The instances of a service that some nodes are known to call, and that wrote nothing just while a trouble of these lasted. Of
 * several such services it is the one that is called first: the others get no calls any more.
 */
export function silentCallees(
  input: Case,
  callers: readonly Node[],
  trouble: Hypothesis,
): Silent | undefined {
  const silences = silencesDuring(input, trouble);
  const first = callers
    .flatMap((caller) => input.callGraph?.get(caller) ?? [])
    .find((callee) => silences.some(({ node }) => node === callee));
  return silentOf(silences.filter(({ node }) => node.cluster === first?.cluster));
}

/** The same where nobody knows whom they call: the only service that serves requests and was silent just then. */
export function silentServer(input: Case, callers: readonly Node[], trouble: Hypothesis): Silent | undefined {
  const silences = silencesDuring(input, trouble).filter(
    ({ node }) => input.serving?.has(node) === true && !callers.includes(node),
  );
  return distinct(silences.map(({ node }) => familyOf(node.name))).length === 1
    ? silentOf(silences)
    : undefined;
}

function silencesDuring(input: Case, { startMs, endMs = input.endMs, proofs }: Hypothesis): Silence[] {
  if (proofs.some(isOfStore)) return [];
  return factsOf(input, 'silence').filter(
    (silence) =>
      silence.expected >= EXPECTED &&
      silence.startMs <= startMs + LAST_WORDS_MS &&
      silence.startMs >= startMs - PATIENCE_MS &&
      Math.abs(silence.endMs - endMs) <= PATIENCE_MS,
  );
}

function silentOf(own: readonly Silence[]): Silent | undefined {
  if (own.length === 0) return undefined;
  return {
    nodes: distinct(own.map(({ node }) => node)),
    fromMs: Math.max(...own.map((silence) => silence.startMs)),
    toMs: Math.min(...own.map((silence) => silence.endMs)),
    proofs: own.flatMap((silence) => proofsOfSilence(silence, silence.node, 4.5)),
  };
}

const PORT = /(?<=[\w\]]:|port[ =])\d{4,5}\b/g;

/** Whether a line is of a call to a database or a broker: whoever is called after that gets no calls, and is silent too. */
function isOfStore(proof: Proof): boolean {
  const ports = proof.text.match(PORT)?.map(Number) ?? [];
  return (
    protocolCalledIn(proof) !== undefined ||
    KNOWN_SERVERS.some((server) => server.ports.some((port) => ports.includes(port)))
  );
}

/** The sentence that tells of such a silence. */
export function toldOf({ nodes, fromMs, toMs }: Silent, callers: readonly Node[]): string {
  return `${listNames(nodes)} logged nothing ${during(fromMs, toMs)}, and access logs show that calls from ${listNames(callers)} go there.`;
}
