import { groupBy } from '../../../common/collections.ts';
import type { Interval } from '../../../common/interval.ts';
import { iso } from '../../../common/iso.ts';
import { MAX_QUOTE_CHARS, quoteEvidence } from '../../../common/safety/quote-line.ts';
import { isTraceName } from '../../../logs/fields/attributes.ts';
import { roleOfKey } from '../../../logs/formats/json/keys.ts';
import { addressesIn } from '../../../system/address.ts';
import { OPAQUE_IDS } from '../../../system/names.ts';
import { givenNames, listNames, type Node } from '../../../system/node.ts';
import type { Conclusion } from '../../causes/ranking/conclusions.ts';
import type { Ranked } from '../../causes/ranking/ranked.ts';
import { parseSample, quoteRecord } from '../../changes/record-text.ts';
import type { Evidence, Finding } from '../types.ts';
import { type ExitErrors, explain } from './explain.ts';
import { ANCHOR_CHARS } from './format.ts';
import { nextSteps, type StepContext, unsuggested } from './next-steps.ts';
import type { Quote } from './quotes.ts';

/** What findings need besides the conclusions. */
export interface FindingContext extends StepContext {
  /** The name of the only node that wrote a file; undefined if several did. */
  writerOf?: (file: string) => string | undefined;
  exitErrors?: ReadonlyMap<Ranked, ExitErrors>;
  /** A typical trace of each finding about bad requests. */
  traces?: ReadonlyMap<Ranked, string>;
}

/** The number of evidence lines that an answer usually shows. */
const SHOWN_LINES = 5;
/** The length to which the first line of a quoted line's record is shortened. */
const MAX_RECORD_CHARS = 160;

/** Conclusions in words. No call is suggested twice. */
export function buildFindings(conclusions: readonly Conclusion[], context: FindingContext): Finding[] {
  const suggested = new Set<string>();
  return conclusions.map((one) => toFinding(one, context, suggested));
}

function toFinding(conclusion: Conclusion, context: FindingContext, suggested: Set<string>): Finding {
  const { ranked, id, role, causeId, confidence, culprits, nodes, interval, isEndUnconfirmed } = conclusion;
  const { lead, group, severity } = ranked;
  const { candidate, pattern, isTimed } = lead;
  const text = explain(conclusion, context.exitErrors?.get(ranked));
  const lines = text.quotes.map((quote) => toEvidence(quote, context));
  const evidence = lines.map((line, i) => ({
    ...sanitized(line),
    ...(i < SHOWN_LINES && briefOf(line)),
  }));
  const sentences = [
    ...text.summary,
    ...describeAliases(culprits, evidence),
    ...describeInferences(text.quotes),
  ];
  // A consequence ends with its cause, and needs advice of its own only if it is severe.
  const needsAdvice =
    role === 'root-cause' || role === 'risk' || severity === 'critical' || severity === 'high';
  const began = isTimed ? { startMs: interval.startMs, onset: candidate.onset } : undefined;
  const steps = unsuggested(nextSteps(began, lines, context, context.traces?.get(ranked)), role, suggested);
  return {
    id,
    pattern: pattern.id,
    category: pattern.category,
    severity,
    confidence,
    title: text.title,
    summary: sentences.join(' '),
    role,
    ...(role === 'root-cause' && ranked.isConfirmed && !ranked.cause && { confirmed: true }),
    ...(causeId && { caused_by: [causeId] }),
    culprits: givenNames(culprits),
    nodes: nodes.map(({ name }) => name),
    ...(isTimed && formatInterval(interval)),
    ...(isTimed && isEndUnconfirmed && { end_unconfirmed: true }),
    ...(isTimed &&
      group.kind === 'recurring' && {
        occurrences: group.members.map((one) => formatInterval(one.candidate.interval)),
      }),
    evidence,
    evidence_count: Math.max(text.support, evidence.length),
    ...(needsAdvice && { recommendations: text.advice }),
    ...(role === 'root-cause' && { verify: text.verify }),
    ...(steps.length > 0 && { next_steps: steps }),
  };
}

function formatInterval({ startMs, endMs }: Interval): { start: string; end: string | null } {
  return { start: iso(startMs), end: endMs === undefined ? null : iso(Math.max(startMs, endMs)) };
}

function toEvidence(
  { file, line, timeMs, writer, text, note, words, head }: Quote,
  { writerOf }: FindingContext,
): Evidence {
  return {
    file,
    line,
    ...(timeMs !== undefined && { time: iso(timeMs) }),
    node: writerOf?.(file) ?? writer,
    text,
    ...(note !== undefined && { note }),
    ...(words && { words }),
    ...(head !== undefined && { record: quoteEvidence(head, MAX_RECORD_CHARS) }),
  };
}

const BRIEF_CHARS = 180;

/** An evidence line without its header, unless the matched words would go too. */
function briefOf({ file, line, text, words = '' }: Evidence): Pick<Evidence, 'brief'> {
  const brief = quoteRecord(parseSample({ file, line, text, timeMs: undefined }), BRIEF_CHARS);
  return brief !== '' && brief.includes(words.slice(-ANCHOR_CHARS).trim()) ? { brief } : {};
}

/** Cleans, masks and shortens an evidence line. Matched words that this changes may be a secret, and are dropped. */
function sanitized({ words, ...line }: Evidence): Evidence {
  const text = quoteEvidence(stripJsonHeader(line.text), MAX_QUOTE_CHARS, words);
  return { ...line, text, ...(words !== undefined && text.includes(words) && { words }) };
}

/** Says which node the first evidence lines are assumed to mean, if they name none. */
function describeInferences(quotes: readonly Quote[]): string[] {
  const subjects = quotes.slice(0, SHOWN_LINES).flatMap(({ inferredSubject }) => inferredSubject ?? []);
  return subjects.length === 0 ? [] : [`Lines naming no node are assumed to mean ${listNames(subjects)}.`];
}

/** Says whose address or id the first evidence lines use, if they do not name a culprit. */
function describeAliases(culprits: readonly Node[], evidence: readonly Evidence[]): string[] {
  const aliases = culprits.slice(0, SHOWN_LINES).flatMap(({ name, hosts, ids }) => {
    const alias = evidence
      .slice(0, SHOWN_LINES)
      .filter(({ node, text }) => node !== name && !text.includes(name))
      .flatMap(({ text }) => [
        ...addressesIn(text).map(({ host }) => host),
        ...(text.match(OPAQUE_IDS) ?? []),
      ])
      .find((word) => hosts.has(word) || ids?.has(word));
    return alias === undefined ? [] : { alias, name };
  });
  const phrases = [...groupBy(aliases, ({ alias }) => alias)].map(
    ([alias, same]) => `${alias} is ${same.map(({ name }) => name).join(' and ')}`,
  );
  return phrases.length === 0 ? [] : [`In the evidence, ${phrases.join(', ')}.`];
}

export const CONFIDENT = 0.8;

/** Whether a root cause has a confidence of 0.8 or more. If none has, the answer shows more of the logs. */
export function hasConfidentCause(findings: readonly Finding[]): boolean {
  return findings.some(({ confirmed, confidence }) => confirmed && confidence >= CONFIDENT);
}

/** Records up to this length are quoted unchanged. */
const MAX_SHORT_CHARS = 160;
/** A JSON member with a short string or a number, followed by another member. */
const MEMBER = /^\s?"([\w@.-]{1,40})":\s?(?:"[^"\\]{0,80}"|[\d.]{1,30}),\s?/;
/** The highest rank of a header key. Keys above it, such as `status` or `member`, may be part of the message. */
const MAX_HEADER_RANK = 13;

/**
 * Removes the leading header members of a long JSON record. Time and node are shown next to a quote anyway, and
 * level, logger and trace ids would fill half of it.
 */
export function stripJsonHeader(line: string): string {
  if (line.length <= MAX_SHORT_CHARS || !line.startsWith('{')) return line;
  let rest = line.slice(1);
  for (let member = MEMBER.exec(rest); member && isHeader(member[1] ?? ''); member = MEMBER.exec(rest))
    rest = rest.slice(member[0].length);
  return rest.length === line.length - 1 ? line : rest;
}

function isHeader(key: string): boolean {
  const known = roleOfKey(key);
  return known === undefined ? isTraceName(key) : known.role !== 'message' && known.rank <= MAX_HEADER_RANK;
}
