import { quoteMessage } from '../diagnosis/describe-lines.ts';
import { type Hypothesis, listNames } from '../diagnosis/hypothesis.ts';
import type { Ranked } from '../diagnosis/ranking/rank.ts';
import { counted } from '../logs/plural.ts';
import { addressesIn } from '../nodes/address.ts';
import { givenNames } from '../nodes/given-names.ts';
import { OPAQUE_IDS } from '../nodes/opaque-ids.ts';
import type { Catalogue } from '../patterns/catalogue.ts';
import type { PatternEntry } from '../patterns/pattern-schema.ts';
import { MAX_QUOTE_CHARS, quoteEvidence } from '../safety/quote-line.ts';
import { groupBy } from '../statistics/group-by.ts';
import { adviceOf } from './advice-of.ts';
import { chooseProofs, type Quote } from './choose-proofs.ts';
import type { AnalyzeRequest, Evidence, Finding, Severity } from './finding.ts';
import { SEVERITIES } from './finding.ts';
import { iso } from './iso.ts';
import { nextSteps, type StepContext, withoutRepeatedSteps } from './next-steps.ts';
import { withoutHeader } from './render/without-header.ts';

/** What findings need to know of the logs beside the hypotheses. */
export interface LogContext {
  /** The name of the only node that wrote a file; undefined where several did. */
  writerOf?: (file: string) => string | undefined;
}

/** Turns ranked hypotheses into findings, root causes first, ids F1, F2, ... */
export function buildFindings(
  ranked: readonly Ranked[],
  catalogue: Catalogue,
  request: AnalyzeRequest,
  analysisId: string,
  { writerOf = () => undefined }: LogContext = {},
): Finding[] {
  const wanted = ranked.filter((one) => isWanted(one, catalogue, request));
  const ids = new Map(wanted.map((one, i) => [one, `F${i + 1}`]));
  const steps: StepContext = { analysisId, paths: request.paths };
  return withoutRepeatedSteps(
    wanted.map((one) => {
      const pattern = catalogue.patterns.get(one.hypothesis.pattern);
      return findingOf(one, pattern, ids, steps, writerOf);
    }),
  );
}

/** The first root cause, where it is serious and `check` or `nodes` keep it off the list. */
export function causeOutside(
  ranked: readonly Ranked[],
  catalogue: Catalogue,
  request: AnalyzeRequest,
  analysisId: string,
  context: LogContext,
): Finding | undefined {
  const [first] = ranked;
  if (first === undefined || isWanted(first, catalogue, request)) return undefined;
  const { check, nodes, ...unfiltered } = request;
  return buildFindings([first], catalogue, unfiltered, analysisId, context).find(
    ({ role }) => role === 'root-cause',
  );
}

function isWanted(one: Ranked, catalogue: Catalogue, request: AnalyzeRequest): boolean {
  const category = catalogue.patterns.get(one.hypothesis.pattern)?.category ?? 'node';
  if (request.check && !request.check.includes(category)) return false;
  if (!request.nodes) return true;
  return one.hypothesis.nodes.some((node) => request.nodes?.includes(node.name));
}

function findingOf(
  one: Ranked,
  pattern: PatternEntry | undefined,
  ids: ReadonlyMap<Ranked, string>,
  steps: StepContext,
  writerOf: NonNullable<LogContext['writerOf']>,
): Finding {
  const { hypothesis } = one;
  const cause = one.causedBy && ids.get(one.causedBy);
  const quotes = chooseProofs(hypothesis);
  const lines = evidenceOf(quotes, writerOf);
  const evidence = lines.map(quoted);
  const severity = severityOf(one, pattern);
  const minor = !one.causedBy && SEVERITIES.indexOf(severity) >= SEVERITIES.indexOf('low');
  const role = hypothesis.background || minor ? 'background' : cause ? 'consequence' : 'root-cause';
  const timed = hypothesis.proofs.some((proof) => proof.timeMs !== undefined);
  return {
    id: ids.get(one) ?? '',
    pattern: hypothesis.pattern,
    category: pattern?.category ?? 'node',
    severity,
    confidence: Math.round(one.confidence * 100) / 100,
    title: hypothesis.title,
    summary:
      (timed ? hypothesis.summary : untimedSummary(hypothesis)) +
      aliasesTold(hypothesis, evidence) +
      guessesTold(quotes),
    role,
    ...(cause && { caused_by: [cause] }),
    culprits: givenNames(hypothesis.culprits),
    nodes: hypothesis.nodes.map((node) => node.name),
    ...(timed && timesOf(hypothesis)),
    ...(timed &&
      hypothesis.endUnconfirmed &&
      SEVERITIES.indexOf(severity) < SEVERITIES.indexOf('low') && { end_unconfirmed: true }),
    ...(timed && hypothesis.occurrences && { occurrences: hypothesis.occurrences.map(timesOf) }),
    evidence,
    evidence_count: Math.max(hypothesis.support, evidence.length),
    ...remediesOf(hypothesis, pattern, role, severity),
    next_steps: nextSteps(timed ? hypothesis : undefined, lines, steps),
  };
}

/** What follows from its cause mends with it; it needs advice of its own only where it is grave. */
function remediesOf(
  hypothesis: Hypothesis,
  pattern: PatternEntry | undefined,
  role: Finding['role'],
  severity: Severity,
): Pick<Finding, 'recommendations' | 'verify'> {
  if (pattern === undefined) return {};
  const recommendations = adviceOf(hypothesis, pattern);
  if (role === 'root-cause')
    return { recommendations, verify: [...(hypothesis.reason?.verify ?? pattern.verify)] };
  return SEVERITIES.indexOf(severity) <= SEVERITIES.indexOf('high') ? { recommendations } : {};
}

/** So much of a record's first line tells what record it is. */
const MAX_RECORD_CHARS = 160;

function timesOf({ startMs, endMs }: Pick<Hypothesis, 'startMs' | 'endMs'>) {
  return { start: iso(startMs), end: endMs === undefined ? null : iso(endMs) };
}

function evidenceOf(proofs: readonly Quote[], writerOf: NonNullable<LogContext['writerOf']>): Evidence[] {
  return proofs.map((proof) => ({
    file: proof.file,
    line: proof.line,
    ...(proof.timeMs !== undefined && { time: iso(proof.timeMs) }),
    node: writerOf(proof.file) ?? proof.stream,
    text: proof.text,
    ...(proof.note !== undefined && { note: proof.note }),
    ...(proof.words && { words: proof.words }),
    ...(proof.head !== undefined && { record: quoteEvidence(proof.head, MAX_RECORD_CHARS) }),
  }));
}

/** So many lines an answer mostly shows. */
const SHOWN = 5;

/** A sentence on whom the first lines of evidence are taken to mean, where they name nobody. */
function guessesTold(quotes: readonly Quote[]): string {
  const meant = quotes.slice(0, SHOWN).flatMap(({ inferredSubject }) => inferredSubject ?? []);
  return meant.length === 0 ? '' : ` Lines naming no node are assumed to mean ${listNames(meant)}.`;
}

/** A sentence on whose addresses or ids the first lines of evidence give, where they call a culprit by no name. */
function aliasesTold({ culprits }: Hypothesis, evidence: readonly Evidence[]): string {
  const told = culprits.slice(0, SHOWN).flatMap(({ name, hosts, ids }) => {
    const alias = evidence
      .slice(0, SHOWN)
      .filter(({ node, text }) => node !== name && !text.includes(name))
      .flatMap(({ text }) => [
        ...addressesIn(text).map(({ host }) => host),
        ...(text.match(OPAQUE_IDS) ?? []),
      ])
      .find((word) => hosts.has(word) || ids?.has(word));
    return alias === undefined ? [] : { alias, name };
  });
  const said = [...groupBy(told, ({ alias }) => alias)].map(
    ([alias, same]) => `${alias} is ${same.map(({ name }) => name).join(' and ')}`,
  );
  return said.length === 0 ? '' : ` In the evidence, ${said.join(', ')}.`;
}

/** Cleaned, masked and cut. Words that did not come through that unchanged may be a secret. */
function quoted({ words, ...line }: Evidence): Evidence {
  const text = quoteEvidence(withoutHeader(line.text), MAX_QUOTE_CHARS, words);
  return { ...line, text, ...(words !== undefined && text.includes(words) && { words }) };
}

/** Findings less often right than this are at most of medium severity, and then of low. */
const SELDOM_RIGHT = 0.5;
const RARELY_RIGHT = 0.25;
/** A cause so often right is more than background. */
const MOSTLY_RIGHT = 0.6;

/**
 * What its rule states weakly, what is guessed, may be benign or is seldom right, is never grave; a consequence is one
 * step less grave than the same thing as a cause.
 */
function severityOf(
  { hypothesis, causedBy, confidence, mostSeverity }: Ranked,
  pattern: PatternEntry | undefined,
): Severity {
  if (hypothesis.background) return 'info';
  if (hypothesis.overshadowed) return 'low';
  const full = SEVERITIES.indexOf(pattern?.severity ?? 'medium');
  const weak = hypothesis.strength < 0.5 ? 3 : hypothesis.strength < 0.6 ? 1 : 0;
  const gravest = SEVERITIES.indexOf(
    confidence < RARELY_RIGHT
      ? 'low'
      : confidence < SELDOM_RIGHT || hypothesis.guessed || hypothesis.mayBeBenign
        ? 'medium'
        : 'critical',
  );
  const isLikely = causedBy === undefined && confidence >= MOSTLY_RIGHT && hypothesis.strength >= 0.5;
  const mildest = SEVERITIES.indexOf(isLikely ? 'medium' : 'low');
  const index = Math.min(mildest, Math.max(gravest, full + (causedBy ? 1 : 0) + weak));
  return SEVERITIES[Math.max(index, SEVERITIES.indexOf(mostSeverity ?? 'critical'))] ?? 'low';
}

/** The summaries of the rules tell times; where no record bears one there is none to tell. */
function untimedSummary({ support, proofs, nodes }: Hypothesis): string {
  const count = Math.max(support, proofs.length);
  const [first] = proofs;
  const example = first === undefined ? '' : `, such as ${quoteMessage(first)}`;
  return `The evidence is ${counted(count, 'line')} about ${listNames(nodes)}${example}. Without timestamps, the start time and the order of events are unknown.`;
}
