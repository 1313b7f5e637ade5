/**
 * Converts a *memory* (a stored note from an investigation) to and from JSON. This is a line of an export and, with
 * fewer fields, a file that is shared through git. Such input is untrusted, so it is validated and masked again.
 */

import { extname } from 'node:path';
import { z } from 'zod';
import { errorMessage } from '#common/errors';
import { formatTime, iso } from '#common/iso';
import { isObject } from '#common/json';
import { timedFaultSchema } from '#experiments/faults/actions';
import { baselineSchema, fingerprintSchema } from '#formats/logs/templates/fingerprint';
import { readContent, safeJson, safeLine, safeStrings } from './content.ts';
import {
  distinctLinks,
  readEvidence,
  readExpected,
  readFaults,
  readLink,
  readPhrases,
  readTags,
  readTitle,
  readWord,
} from './fields.ts';
import type { HistoryEntry } from './store/memories.ts';
import { evidenceLine, MEMORY_TYPES, type NewRecord, OUTCOMES, STATUSES } from './store/record.ts';

const time = z.iso.datetime({ offset: true }).transform((text) => Date.parse(text));
const texts = z.array(z.string()).default([]);

const historyEntry = z.strictObject({
  at: time,
  action: z.string().regex(/^[a-z-]{1,40}$/, 'must be a word such as created or updated'),
  details: z.unknown().refine(hasValidTimes, 'contains a time that is out of range').optional(),
});

/** Former times are kept as epoch milliseconds and must be printable as dates. */
function hasValidTimes(details: unknown): boolean {
  const was = isObject(details) && isObject(details.was) ? details.was : {};
  return Object.entries(was).every(
    ([name, value]) =>
      !name.endsWith('_ms') || typeof value !== 'number' || !Number.isNaN(new Date(value).getTime()),
  );
}

/**
 * Accepts all earlier formats. Format 1 lacks `history`; 2 lacks `expected`, `fingerprint` and `baseline`; 3 lacks
 * `fault`; and 4 lacks `until` in a fault.
 */
const serialized = z.strictObject({
  id: z.string().regex(/^mem-[0-9a-f]{12}$/, 'must look like mem-0123456789ab'),
  type: z.enum(MEMORY_TYPES),
  title: z.string(),
  content: z.unknown(),
  importance: z.number().min(0).max(1).default(0.5),
  status: z.enum(STATUSES).default('hypothesis'),
  outcome: z.enum(OUTCOMES).optional(),
  project: z.string().optional(),
  system: z.string().optional(),
  tags: texts,
  symptoms: texts,
  ruled_out: texts,
  expected: texts,
  fault: z.array(timedFaultSchema).default([]),
  evidence: z.array(evidenceLine).default([]),
  links: z.array(z.object({ rel: z.string(), to: z.string() })).default([]),
  created_at: time,
  updated_at: time,
  started_at: time.optional(),
  ended_at: time.optional(),
  expires_at: time.optional(),
  superseded_by: z.string().optional(),
  helped: z.int().min(0).default(0),
  misled: z.int().min(0).default(0),
  history: z.array(historyEntry).default([]),
  fingerprint: fingerprintSchema.optional(),
  baseline: baselineSchema.optional(),
});

/** The history is oldest first. */
export interface MemoryWithHistory {
  record: NewRecord;
  history: HistoryEntry[];
}

/** A memory as JSON data, with its keys in a fixed order. */
export function serialize({ record, history }: MemoryWithHistory): z.input<typeof serialized> {
  return {
    id: record.id,
    type: record.type,
    title: record.title,
    content: record.is_json ? JSON.parse(record.content) : record.content,
    importance: record.importance,
    status: record.status,
    outcome: record.outcome,
    project: record.project,
    system: record.system,
    tags: record.tags,
    symptoms: record.symptoms,
    ruled_out: record.ruled_out,
    expected: record.expected,
    fault: record.fault,
    evidence: record.evidence,
    // A bare word would not be read back as a module.
    links: record.links.map(({ rel, kind, target }) => ({
      rel,
      to: kind === 'module' && !target.includes('/') && !extname(target) ? `./${target}` : target,
    })),
    created_at: iso(record.created_ms),
    updated_at: iso(record.updated_ms),
    started_at: formatTime(record.started_ms),
    ended_at: formatTime(record.ended_ms),
    expires_at: formatTime(record.expires_ms),
    superseded_by: record.superseded_by,
    helped: record.helped,
    misled: record.misled,
    history: history.map(({ at_ms, action, details }) => ({ at: iso(at_ms), action, details })),
    fingerprint: record.fingerprint,
    baseline: record.baseline,
  };
}

/** Validates JSON data, then cleans and masks it again. Throws if it is invalid; see `describeFault`. */
export function deserialize(data: unknown): MemoryWithHistory {
  const { created_at, updated_at, started_at, ended_at, expires_at, history, ...parsed } =
    serialized.parse(data);
  const content = readContent(parsed.content);
  const record: NewRecord = {
    ...parsed,
    title: readTitle(parsed.title),
    content: content.text,
    is_json: content.isJson,
    outcome: parsed.outcome,
    project: readWord(parsed.project),
    system: readWord(parsed.system),
    symptoms: readPhrases(parsed.symptoms),
    // These two can grow beyond what one call may give, so they are read item by item.
    ruled_out: [...new Set(parsed.ruled_out.flatMap((phrase) => readPhrases([phrase])))],
    evidence: parsed.evidence.flatMap((item) => readEvidence([item])),
    created_ms: created_at,
    updated_ms: updated_at,
    started_ms: started_at,
    ended_ms: ended_at,
    expires_ms: expires_at,
    superseded_by: parsed.superseded_by === undefined ? undefined : safeLine(parsed.superseded_by),
    expected: readExpected(parsed.expected),
    fault: readFaults(parsed.fault),
    // Masking can make a text longer, so the limits are checked again.
    fingerprint: parsed.fingerprint && fingerprintSchema.parse(safeStrings(parsed.fingerprint)),
    baseline: parsed.baseline && baselineSchema.parse(safeStrings(parsed.baseline)),
    tags: readTags(parsed.tags),
    links: distinctLinks(parsed.links.map(readLink)),
  };
  return {
    record,
    history: history.map(({ at, action, details }) => ({ at_ms: at, action, details: safeJson(details) })),
  };
}

/** Why parsing failed. */
export function describeFault(error: unknown): string {
  if (!(error instanceof z.ZodError)) return error instanceof SyntaxError ? 'not JSON' : errorMessage(error);
  const [issue] = error.issues;
  if (issue?.code === 'unrecognized_keys')
    return `the field ${issue.keys[0]?.slice(0, 40)} is unknown to this version of dsdebug`;
  const field = issue?.path.join('.');
  return field ? `the field ${field} is missing or invalid` : 'not a JSON object';
}
