/**
 * *Recall*: finds the stored notes (*memories*) of earlier incidents that resemble the current one, and what memories
 * say is normal. A memory can match in four ways, each with a score from 0 to 1: by its fingerprint, by an error that
 * it quotes, by the log lines that it cites as *evidence*, or by the words of the symptom.
 *
 * A *fingerprint* lists the *changes* of an incident: log templates, each with a weight that is higher for errors. Its
 * *place* is the first suspect's component and operation. An *effect* is a line that nearly any fault causes, such as a
 * timeout.
 */

import type { RecalledMemory } from '#common/answer-fields';
import { firstOfEach } from '#common/collections';
import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import { truncateText } from '#common/shorten';
import {
  constantWords,
  type Fingerprint,
  type IncidentPlace,
  isSameSystem,
  type KnownNormal,
  type Recognition,
  templateFinder,
  templateTest,
  withoutPorts,
} from '#formats/logs/templates/fingerprint';
import { WILDCARD } from '#formats/logs/templates/message-form';
import { type Comparison, compareLines, type SearchedLogs } from './compare-lines.ts';
import { readMemory } from './connection.ts';
import { contentWords, lessonOf } from './content.ts';
import { LABELED } from './fingerprint-lines.ts';
import { isStopWord } from './search/words.ts';
import { searchMemory } from './search.ts';
import { findBySeq } from './store/memories.ts';
import type { Store } from './store/open.ts';
import { findByTemplates, findEvidence, findWithNormal } from './store/recall-index.ts';
import type { MemoryRecord } from './store/record.ts';
import { findCandidates, rarestWords } from './store/search-index.ts';
import { lineOfEvidence } from './stored-lines.ts';

/** What is known of the current incident. */
export interface RecallQuery {
  recognition?: Recognition | undefined;
  /** Symptoms in a person's words, or pasted lines. */
  phrasings: readonly string[];
  /** Given while the records of the analysis can be read. */
  logs?: SearchedLogs;
}

interface RecallHit {
  memory: MemoryRecord;
  score: number;
  why: string;
}

const MAX_RECALLED = 3;
const CANDIDATES = 20;
const MAX_NORMALS = 200;
const MAX_WITH_EVIDENCE = 10_000;
/** Two incidents count as the same from this score on, which is mainly the weighted share of their common changes. */
const MIN_OVERLAP = 0.6;
/**
 * The least `commonWeight` of a match, so that a few ordinary lines are not enough. One shared line of weight 2 reaches
 * it.
 */
const MIN_COMMON_WEIGHT = 4;
/** The weights of one line in two runs may differ by this factor. */
const WEIGHT_TOLERANCE = 2;
/**
 * Factors for the score if the two analyses name different causes, or only one names a cause. Different faults of one
 * system have many of the same effects.
 */
const AGREEMENT = { otherCause: 0.6, oneCause: 0.8 };
/**
 * The weight of a line that is only similar, as a share of that of an equal line. Two different failures of one check
 * may differ in only a word or two.
 */
const REWORDED = 0.7;
const MAX_REWORDED_SCORE = 0.95;
const MAX_FORMER_CHARS = 120;
const MIN_SCORE = 0.3;
/**
 * The score of each kind of match other than a fingerprint. Full evidence says most, then the same place, a quoted
 * error, and the symptom's words. A link to a pattern gets the lowest score that is still shown.
 */
const SCORE = { evidence: 0.8, place: 0.65, quote: 0.6, words: 0.55, someEvidence: 0.5, pattern: MIN_SCORE };
/** The factor for a memory that shares only an effect and lacks evidence, so that it ranks below one with evidence. */
const EFFECT_ONLY = 0.4;
/** The factors for a memory of another system, and for one whose explanation was refuted. */
const OTHER_SYSTEM = 0.7;
const REFUTED = 0.7;

/** Recall only supplements an answer, so it finds nothing if the database is missing or unreadable. */
async function quietly<T>(work: (store: Store) => T[]): Promise<T[]> {
  return (await readMemory(work, true).catch(() => undefined))?.value ?? [];
}

/** The expected lines and baselines of all current memories, the last changed first. */
export function recallNormals(nowMs: number = Date.now()): Promise<KnownNormal[]> {
  return quietly(({ db }) =>
    findBySeq(db, findWithNormal(db, nowMs, MAX_NORMALS))
      .filter(({ helped, misled }) => misled <= helped)
      .map((memory) => ({
        id: memory.id,
        isShared: Boolean(memory.shared),
        system: memory.fingerprint?.system ?? [],
        nodes: memory.fingerprint?.nodes,
        expected: memory.expected,
        baseline: memory.baseline,
      })),
  );
}

/** Finds the memories of this incident: by its fingerprint, by errors that they quote, by their evidence, and by the symptom. */
export async function recallMemories(
  { recognition, phrasings, logs }: RecallQuery,
  nowMs: number = Date.now(),
): Promise<RecalledMemory[]> {
  const hits = [
    ...(recognition ? await quietly((store) => byFingerprint(store, recognition, nowMs)) : []),
    ...(recognition ? await quietly((store) => byQuote(store, recognition.errors, nowMs)) : []),
    ...(recognition ? await quietly((store) => byEvidence(store, recognition.lines, nowMs)) : []),
    ...(await byWords(phrasings, nowMs)),
  ];
  if (hits.length === 0) return [];
  const has = templateTest(recognition?.templates ?? []);
  const rated = hits.map((hit) => {
    const system = hit.memory.fingerprint?.system ?? [];
    return { ...hit, row: toRow(hit, recognition && isSameSystem(system, has, recognition.system)) };
  });
  const best = firstOfEach(
    rated.filter(({ row }) => row.score >= MIN_SCORE).sort((a, b) => b.row.score - a.row.score),
    ({ row }) => row.id,
  ).slice(0, 2 * MAX_RECALLED);
  const memories = best.map(({ memory }) => memory);
  const comparisons = logs ? await compareLines(memories, logs) : [];
  return best
    .map(({ row, memory: { fingerprint } }, i) =>
      withComparison(row, comparisons[i], recognition?.causes.includes(fingerprint?.cause ?? '') === true),
    )
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_RECALLED);
}

/** @param isSameCause whether both analyses name the same root cause, which is more than an effect */
function withComparison(
  row: RecalledMemory,
  comparison: Comparison | undefined,
  isSameCause: boolean,
): RecalledMemory {
  if (comparison === undefined) return row;
  const { isEffectOnly, lacksEvidence, ...lines } = comparison;
  if (!isEffectOnly || isSameCause) return { ...row, ...lines };
  const score = lacksEvidence ? Math.round(100 * EFFECT_ONLY * row.score) / 100 : row.score;
  return { ...row, score, effect_only: true, ...lines };
}

/** Whether a memory records an incident, and not just what is normal. */
function isOfIncident({ baseline, expected, outcome }: MemoryRecord): boolean {
  return baseline === undefined && (expected.length === 0 || outcome !== undefined);
}

function byFingerprint(
  { db }: Store,
  { incidents, changes, causes, place, isKnownByPlace }: Recognition,
  nowMs: number,
): RecallHit[] {
  const templates = changes.map(({ template }) => template);
  const current = weightIn(changes);
  const wordings = Map.groupBy(changes, ({ template }) => wordingOf(template));
  return findBySeq(db, findByTemplates(db, templates, place, nowMs, CANDIDATES)).flatMap((memory) => {
    const { incident: stored = [], cause, place: former } = memory.fingerprint ?? {};
    const isPlaced = isKnownByPlace && place !== undefined && former !== undefined;
    const isMoved = isPlaced && isElsewhere(place, former);
    // Changes of measures look alike in every component, so an incident in another place must share logged lines.
    const logged = stored.filter(({ change }) => change === 'logged');
    if ((isMoved && commonWeight(logged, current) < MIN_COMMON_WEIGHT) || !isOfIncident(memory)) return [];
    const remembered = weightIn(stored);
    // The logs may hold other incidents too.
    const explained = Math.max(0, ...incidents.map((incident) => commonShare(incident, remembered)));
    const isAgreed = cause === undefined ? causes.length === 0 : causes.includes(cause);
    const agreement = isAgreed ? 1 : cause && causes.length > 0 ? AGREEMENT.otherCause : AGREEMENT.oneCause;
    const score = agreement * Math.sqrt(commonShare(stored, current) * explained);
    if (score < MIN_OVERLAP || commonWeight(stored, current) < MIN_COMMON_WEIGHT) {
      if (!isPlaced || isMoved || place.kind !== former.kind) return [];
      const where = [place.component, place.operation].filter(Boolean).join(' ');
      return { memory, score: SCORE.place, why: `it has the same first suspect: ${where} (${place.kind})` };
    }
    const recurring = stored.filter((line) => current(line) > 0);
    const reworded = recurring.filter(({ template }) => !wordings.has(wordingOf(template)));
    const recoded = recurring.filter((line) =>
      wordings.get(wordingOf(line.template))?.every((now) => hasOtherCodes(line, now)),
    );
    const alike = [...reworded, ...recoded];
    const doubt = (1 - REWORDED) * (commonWeight(alike, current) / commonWeight(stored, current));
    const found = `the logs have ${recurring.length} of its ${counted(stored.length, 'change')}`;
    if (alike.length === 0) return { memory, score, why: found };
    const example = truncateText(alike[0]?.template ?? '', MAX_FORMER_CHARS);
    const difference =
      reworded.length > 0
        ? `${reworded.length} in other words; it had`
        : `${recoded.length} with other codes; it had ${recoded[0]?.codes?.join(' or ')} in`;
    return {
      memory,
      score: Math.min(score * (1 - doubt), MAX_REWORDED_SCORE),
      why: `${found}, ${difference} "${example}"`,
    };
  });
}

function isElsewhere(now: IncidentPlace, former: IncidentPlace): boolean {
  const differ = (a?: string, b?: string): boolean =>
    a !== undefined && b !== undefined && withoutPorts(a) !== withoutPorts(b);
  return differ(now.component, former.component) || differ(now.operation, former.operation);
}

type IncidentLine = Fingerprint['incident'][number];

/** A line that was stored without codes may have had any. */
function hasOtherCodes({ codes: former = [] }: IncidentLine, { codes = [] }: IncidentLine): boolean {
  return former.length > 0 && codes.length > 0 && !former.some((code) => codes.includes(code));
}

/** A template is `error | message`, `label | message` or the message alone. */
function messageOf(template: string): string {
  return template.split(' | ').at(-1) ?? template;
}

/** The words and comparisons of a template in their order, with its status. */
function wordingOf(template: string): string {
  const marks = template.replaceAll(WILDCARD, '').match(/[<>!]|\bcode=\d{3}\b/g) ?? [];
  return [...constantWords(template), ...marks].join(' ');
}

/** Returns the weight that a change has among `lines`, or 0. If only one of two lines has an error, their messages decide. */
function weightIn(lines: readonly IncidentLine[]): (line: IncidentLine) => number {
  const find = templateFinder(lines, ({ template }) => template);
  const findMessage = templateFinder(lines, ({ template }) => messageOf(template));
  const isBare = (template: string): boolean => messageOf(template) === template;
  return ({ change, template }) => {
    const halfKnown = findMessage(messageOf(template)).filter(
      (other) => isBare(other.template) !== isBare(template),
    );
    const same = [...find(template), ...halfKnown].filter(
      (other) => other.change === change && LABELED.test(other.template) === LABELED.test(template),
    );
    return Math.max(0, ...same.map(({ weight }) => weight));
  };
}

/**
 * The weight that `lines` share with another incident. Weights are multiplied, so that an error outweighs the ordinary
 * lines around it. The other side's weight caps each term, so that a stray line does not match a burst.
 */
function commonWeight(lines: readonly IncidentLine[], theirs: (line: IncidentLine) => number): number {
  return sumBy(lines, (line) => line.weight * Math.min(line.weight, WEIGHT_TOLERANCE * theirs(line)));
}

function commonShare(lines: readonly IncidentLine[], theirs: (line: IncidentLine) => number): number {
  return commonWeight(lines, theirs) / (commonWeight(lines, ({ weight }) => weight) || 1);
}

/** Shorter phrases, such as "context deadline exceeded", are logged by all kinds of failures. */
const MIN_QUOTED_WORDS = 4;
/** A quote of this many words is enough, however long the error is. */
const LONG_QUOTE_WORDS = 8;
/**
 * The least that matching evidence must have: three words, or as many letters as "deadlock detected". That is less than
 * a quote needs, because the author chose these lines as evidence.
 */
const MIN_EVIDENCE = { words: 3, letters: 16 };
const PROBE_WORDS = 3;
const MAX_QUOTE_CHARS = 80;

/** The memories that have the rarest words of some phrases. */
function findQuoting({ db }: Store, phrases: readonly string[][], nowMs: number): MemoryRecord[] {
  const probes = phrases
    .flatMap((words) => rarestWords(db, new Set(words.filter((word) => !isStopWord(word))), PROBE_WORDS))
    .map(({ word }) => word);
  const { candidates } = findCandidates(db, [...new Set(probes)], { nowMs }, CANDIDATES);
  const seqs = candidates.map(({ seq }) => seq);
  return findBySeq(db, seqs);
}

/**
 * Finds the memories with an evidence line among the notable records of the analysis. Lines that are typical effects
 * count only if over half of the memory's evidence was found.
 */
function byEvidence({ db }: Store, records: Recognition['lines'], nowMs: number): RecallHit[] {
  if (records.length === 0) return [];
  const known = new Set(records.flatMap(({ text }) => constantWords(text)));
  const knownShare = (text = ''): number => {
    const words = constantWords(text);
    return words.filter((word) => known.has(word)).length / (words.length + 1);
  };
  // Parsing the evidence of all memories would take too long, so their words select the candidates.
  const candidates = findEvidence(db, nowMs, MAX_WITH_EVIDENCE)
    .map(({ seq, evidence }) => ({ seq, share: Math.max(...evidence.map(({ text }) => knownShare(text))) }))
    .filter(({ share }) => share > 0)
    .sort((a, b) => b.share - a.share)
    .slice(0, CANDIDATES)
    .map(({ seq }) => seq);
  return findBySeq(db, candidates).flatMap((memory) => {
    const lines = memory.evidence.flatMap((item) => lineOfEvidence(item) ?? []);
    const found = lines.flatMap((line) => {
      const hits = line.records.flatMap(({ test }) => records.find(({ text }) => test(text)) ?? []);
      return hits.length === line.records.length
        ? { ...line, isEffect: hits.every((hit) => hit.isEffect) }
        : [];
    });
    const counting = 2 * found.length > lines.length ? found : found.filter(({ isEffect }) => !isEffect);
    const words = [...new Set(counting.flatMap((line) => line.records.flatMap((record) => record.words)))];
    const isTelling = words.length >= MIN_EVIDENCE.words || words.join('').length >= MIN_EVIDENCE.letters;
    if (!isTelling || !isOfIncident(memory)) return [];
    return {
      memory,
      score: SCORE.someEvidence + ((SCORE.evidence - SCORE.someEvidence) * found.length) / lines.length,
      why: `the logs have ${found.length} of its ${counted(lines.length, 'evidence line')}`,
    };
  });
}

function byQuote(store: Store, errors: readonly string[], nowMs: number): RecallHit[] {
  const phrases = errors.map(constantWords).filter(({ length }) => length >= MIN_QUOTED_WORDS);
  return findQuoting(store, phrases, nowMs).flatMap((memory) => {
    const { title, symptoms, evidence, content, is_json } = memory;
    const texts = [
      title,
      ...symptoms,
      ...evidence.map(({ text = '' }) => text),
      contentWords(content, is_json),
    ];
    const wording = ` ${texts.map((text) => constantWords(text).join(' ')).join(' | ')} `;
    const [quote] = phrases.flatMap((words) => quotedPart(words, wording) ?? []);
    if (quote === undefined || !isOfIncident(memory)) return [];
    return { memory, score: SCORE.quote, why: `it quotes "${truncateText(quote, MAX_QUOTE_CHARS)}"` };
  });
}

/** A run of an error's words that a text also has. The run has half of the words, but at least 4 and at most 8. */
function quotedPart(words: readonly string[], text: string): string | undefined {
  const length = Math.min(LONG_QUOTE_WORDS, Math.max(MIN_QUOTED_WORDS, Math.ceil(words.length / 2)));
  for (let at = 0; at + length <= words.length; at++) {
    const part = words.slice(at, at + length).join(' ');
    if (text.includes(` ${part} `)) return part;
  }
  return undefined;
}

async function byWords(phrasings: readonly string[], nowMs: number): Promise<RecallHit[]> {
  const [query, ...alternatives] = phrasings.filter((phrasing) => phrasing.trim() !== '');
  if (query === undefined) return [];
  const request = { query, alternatives, limit: 2 * MAX_RECALLED };
  const found = await searchMemory(request, { nowMs, quietly: true }).catch(() => undefined);
  return (found?.hits ?? []).flatMap(({ memory, score = 0, weak, why }) =>
    weak !== true && score >= MIN_SCORE && isOfIncident(memory)
      ? { memory, score: MIN_SCORE + score * (SCORE.words - MIN_SCORE), why: `it has the words ${why}` }
      : [],
  );
}

function toRow({ memory, score, why }: RecallHit, isSame: boolean | undefined): RecalledMemory {
  const { id, title, status, outcome, helped, misled } = memory;
  // 1 without feedback. It approaches 0.5 for a memory that always misleads, and 1.5 for one that always helps.
  const trust = 0.5 + (helped + 1) / (helped + misled + 2);
  const factor = trust * (isSame === false ? OTHER_SYSTEM : 1) * (status === 'refuted' ? REFUTED : 1);
  // A factor above 1 moves the score toward 1 without exceeding it, so that feedback can still order equal matches.
  const weighted = factor <= 1 ? score * factor : score + (1 - score) * (factor - 1);
  return {
    id,
    title,
    score: Math.round(100 * weighted) / 100,
    status,
    outcome,
    why,
    same_system: isSame,
    ...lessonOf(memory),
    helped: helped || undefined,
    misled: misled || undefined,
    shared: memory.shared ? true : undefined,
  };
}

/** Memories for each of the first matched patterns: those of the incident under the first, then those linked to it. */
export async function recallForMatches(
  patterns: readonly string[],
  query: RecallQuery,
): Promise<ReadonlyMap<string, RecalledMemory[]>> {
  const recalled = new Map<string, RecalledMemory[]>();
  for (const [rank, pattern] of patterns.slice(0, MAX_RECALLED).entries()) {
    const ofQuery = rank === 0 ? await recallMemories(query) : [];
    const found = await searchMemory({ pattern, limit: MAX_RECALLED }, { quietly: true }).catch(
      () => undefined,
    );
    const linked = (found?.hits ?? [])
      .filter(({ memory }) => !ofQuery.some(({ id }) => id === memory.id))
      .map(({ memory }) =>
        toRow({ memory, score: SCORE.pattern, why: 'it is linked to the pattern' }, undefined),
      );
    const rows = [...ofQuery, ...linked].slice(0, rank === 0 ? MAX_RECALLED : 1);
    // The answer has room for one memory in full.
    const brief = rows.map((row, i) => (rank + i === 0 ? row : briefly(row)));
    if (rows.length > 0) recalled.set(pattern, brief);
  }
  return recalled;
}

/** A row without the memory's text. */
export function briefly(memory: RecalledMemory): RecalledMemory {
  const { cause, fix, snippet, why, present, absent, more_present, more_absent, ...row } = memory;
  return row;
}
