/**
 * Applies a caller's fields to a *memory* (a stored note from an investigation), cleaned and masked. Invalid fields
 * throw a `UserError`. From a linked analysis, a memory can also take a *fingerprint* (the log templates that marked
 * the incident) and a *baseline* (what is normal for the system).
 */

import { randomBytes } from 'node:crypto';
import { iso } from '#common/iso';
import { UserError } from '#common/user-error';
import { timedFaultSchema } from '#experiments/faults/actions';
import { parseFault } from '#experiments/faults/check';
import { baselineSchema, fingerprintSchema } from '#formats/logs/templates/fingerprint';
import { parseTime } from '#formats/logs/times/parse-time';
import { type MemoryContent, readContent, safeStrings } from './content.ts';
import {
  distinctLinks,
  type MemoryFields,
  modulePath,
  readEvidence,
  readExpected,
  readFaults,
  readLink,
  readPhrases,
  readTags,
  readTitle,
  readWord,
} from './fields.ts';
import { type MemoryOutcome, type MemoryStatus, type NewRecord, OUTCOMES } from './store/record.ts';

/** What a memory takes from the analysis that it is linked to. */
export type Learned = Partial<Pick<NewRecord, 'fingerprint' | 'baseline'>>;
type Edit = MemoryFields & { learned?: Learned };

const HOUR_MS = 3_600_000;
/** Default lifetime of a working memory. */
const WORKING_MS = 24 * HOUR_MS;

/** A new memory: the fields, and what its content implies, applied to an empty one. */
export function draftMemory({ content: given, ...fields }: Edit, nowMs: number): NewRecord {
  const content = readContent(given);
  const tags = readTags(fields.tags ?? []);
  const outcome = fields.outcome ?? OUTCOMES.find((word) => tags.includes(word)) ?? content.outcome;
  const empty: NewRecord = {
    // One in 500 stores of a million memories has a collision of these 48 bits, and then the second insert fails.
    id: `mem-${randomBytes(6).toString('hex')}`,
    type: content.type ?? 'episodic',
    title: fields.title ?? deriveTitle(content),
    content: content.text,
    is_json: content.isJson,
    importance: 0.5,
    status: 'hypothesis',
    // With a start time, `editMemory` sets the outcome, so that a resolved incident also gets its end time.
    outcome: fields.started_at === undefined ? outcome : undefined,
    project: undefined,
    system: undefined,
    symptoms: [],
    ruled_out: [],
    evidence: [],
    created_ms: nowMs,
    updated_ms: nowMs,
    started_ms: undefined,
    ended_ms: undefined,
    expires_ms: undefined,
    superseded_by: undefined,
    helped: 0,
    misled: 0,
    expected: [],
    fingerprint: undefined,
    baseline: undefined,
    fault: [],
    tags,
    links: [],
  };
  const memory = editMemory(empty, { ...fields, outcome }, nowMs);
  if (content.module === undefined) return memory;
  const moduleLink = { rel: 'module', kind: 'module', target: modulePath(content.module) } as const;
  return { ...memory, links: distinctLinks([...memory.links, moduleLink]) };
}

/** A copy of a memory with the given fields. Evidence, links and ruled-out explanations are appended. */
export function editMemory<Memory extends NewRecord>(before: Memory, edit: Edit, nowMs: number): Memory {
  const memory = { ...before };
  if (edit.content !== undefined) {
    const content = readContent(edit.content);
    memory.content = content.text;
    memory.is_json = content.isJson;
    // A title that was derived from the old content is derived again.
    if (before.title === deriveTitle(readContent(before.content))) memory.title = deriveTitle(content);
  }
  if (edit.title !== undefined) memory.title = readTitle(edit.title);
  if (edit.importance !== undefined) memory.importance = edit.importance;
  if (edit.tags) memory.tags = readTags(edit.tags);
  if (edit.symptoms) memory.symptoms = readPhrases(edit.symptoms);
  if (edit.project !== undefined) memory.project = readWord(edit.project);
  if (edit.system !== undefined) memory.system = readWord(edit.system);
  if (edit.ruled_out) memory.ruled_out = readPhrases([...before.ruled_out, ...edit.ruled_out]);
  if (edit.evidence) memory.evidence = [...before.evidence, ...readEvidence(edit.evidence)];
  if (edit.links) memory.links = distinctLinks([...before.links, ...edit.links.map(readLink)]);
  if (edit.expected) memory.expected = readExpected(edit.expected);
  if (edit.fault)
    memory.fault = readFaults(
      edit.fault.flatMap((text) => (text === '' ? [] : parseFault(text, '"fault"', timedFaultSchema))),
    );
  if (edit.baseline === false) memory.baseline = undefined;
  if (edit.type !== undefined) memory.type = edit.type;
  if (edit.outcome !== undefined) memory.outcome = edit.outcome;
  if (edit.status !== undefined) memory.status = edit.status;
  else if (edit.outcome !== undefined || edit.evidence) memory.status = inferStatus(memory);
  learn(memory, edit.learned);
  editExpiry(memory, before, edit, nowMs);
  editIncidentTimes(memory, before, edit, nowMs);
  return memory;
}

function deriveTitle({ title, text }: MemoryContent): string {
  return readTitle(title ?? text);
}

/** A wrong lead is refuted, a resolved incident with evidence is confirmed, and an unresolved one is a hypothesis again. */
function inferStatus({ outcome, evidence, status }: NewRecord): MemoryStatus {
  if (outcome === 'wrong-lead') return 'refuted';
  if (outcome === 'resolved' && evidence.length > 0) return 'confirmed';
  return outcome === 'unresolved' ? 'hypothesis' : status;
}

/** Stores what was learned, masked like all other text. A baseline keeps the fingerprint of its own system. */
function learn(memory: NewRecord, { fingerprint, baseline }: Learned = {}): void {
  if (baseline) memory.baseline = baselineSchema.parse(safeStrings(baseline));
  if (fingerprint && (baseline || !memory.baseline))
    memory.fingerprint = fingerprintSchema.parse(safeStrings(fingerprint));
}

/**
 * Unless an expiry is given, changing the type to `working` sets the default expiry, and any other change of type
 * removes the expiry.
 */
function editExpiry(memory: NewRecord, before: NewRecord, edit: Edit, nowMs: number): void {
  if (edit.expires_at !== undefined && edit.ttl_hours !== undefined)
    throw new UserError('give either "expires_at" or "ttl_hours"; only one of the two is allowed');
  const givenMs = edit.ttl_hours ? nowMs + Math.ceil(edit.ttl_hours * HOUR_MS) : timeOf(edit, 'expires_at');
  if (givenMs !== undefined && givenMs <= nowMs)
    throw new UserError(`"expires_at" is in the past (${iso(givenMs)}); expected a later time, or ttl_hours`);
  if (givenMs !== undefined) memory.expires_ms = givenMs;
  else if (memory.type !== before.type)
    memory.expires_ms = memory.type === 'working' ? nowMs + WORKING_MS : undefined;
}

/** Unless an end is given, an incident ends when it is resolved or mitigated, and has no end while it is unresolved. */
function editIncidentTimes(memory: NewRecord, before: NewRecord, edit: Edit, nowMs: number): void {
  memory.started_ms = timeOf(edit, 'started_at') ?? before.started_ms;
  if (edit.ended_at !== undefined) memory.ended_ms = timeOf(edit, 'ended_at');
  else if (endsIncident(memory.outcome) && !endsIncident(before.outcome)) memory.ended_ms = nowMs;
  else if (memory.outcome === 'unresolved') memory.ended_ms = undefined;
  if ((memory.ended_ms ?? Infinity) < (memory.started_ms ?? -Infinity))
    throw new UserError('"ended_at" is before "started_at"; swap them');
}

function timeOf(edit: Edit, name: 'started_at' | 'ended_at' | 'expires_at'): number | undefined {
  return edit[name] === undefined ? undefined : Math.floor(parseTime(edit[name], name, 'start'));
}

export function endsIncident(outcome: MemoryOutcome | undefined): boolean {
  return outcome === 'resolved' || outcome === 'mitigated';
}
