/**
 * Defines a memory as the store keeps it. The schema `memoryRow` validates a database row and converts it to the
 * `MemoryRecord` that the code in `src/memory` works with.
 */

import { z } from 'zod';
import { timedFaultSchema } from '#experiments/faults/actions';
import { baselineSchema, fingerprintSchema } from '#formats/logs/templates/fingerprint';

export const MEMORY_TYPES = ['procedural', 'episodic', 'semantic', 'working'] as const;
export type MemoryType = (typeof MEMORY_TYPES)[number];

export const STATUSES = ['hypothesis', 'confirmed', 'refuted'] as const;
export type MemoryStatus = (typeof STATUSES)[number];

export const OUTCOMES = ['resolved', 'unresolved', 'mitigated', 'wrong-lead'] as const;
export type MemoryOutcome = (typeof OUTCOMES)[number];

/** The fields that say what a memory claims. `JUDGMENT` lists the fields that say whether the claim held. */
export const CLAIM = ['title', 'content'];
export const JUDGMENT = ['status', 'outcome'];

export function isRefuted({ status, outcome }: Record<string, unknown>): boolean {
  return status === 'refuted' || outcome === 'wrong-lead';
}

const LINK_KINDS = ['pattern', 'memory', 'analysis', 'module', 'url'] as const;

const link = z.object({ rel: z.string(), kind: z.enum(LINK_KINDS), target: z.string() });
/** What a memory points to. */
export type MemoryLink = z.infer<typeof link>;

export const evidenceLine = z.object({
  file: z.string(),
  line: z.number().optional(),
  text: z.string().optional(),
});
/** A line that supports a memory. */
export type MemoryEvidence = z.infer<typeof evidenceLine>;

/** A column that holds JSON. */
const json = <T extends z.ZodType>(value: T) =>
  z
    .string()
    .transform((text): unknown => JSON.parse(text))
    .pipe(value);
const list = <T extends z.ZodType>(item: T) => json(z.array(item));
const optional = <T extends z.ZodType>(value: T) => value.nullish().transform((given) => given ?? undefined);

/**
 * A row of `memories` with its tags and links. Times are epoch milliseconds. Older schema versions lack some columns.
 */
export const memoryRow = z.object({
  seq: z.number(),
  id: z.string(),
  type: z.enum(MEMORY_TYPES),
  title: z.string(),
  content: z.string(),
  is_json: z.number().transform((value) => value === 1),
  importance: z.number(),
  status: z.enum(STATUSES),
  outcome: optional(z.enum(OUTCOMES)),
  project: optional(z.string()),
  system: optional(z.string()),
  symptoms: list(z.string()),
  ruled_out: list(z.string()),
  evidence: list(evidenceLine),
  created_ms: z.number(),
  updated_ms: z.number(),
  started_ms: optional(z.number()),
  ended_ms: optional(z.number()),
  expires_ms: optional(z.number()),
  superseded_by: optional(z.string()),
  helped: z.number(),
  misled: z.number(),
  /** Log messages that are harmless. */
  expected: list(z.string()).prefault('[]'),
  fingerprint: optional(json(fingerprintSchema)),
  baseline: optional(json(baselineSchema)),
  /** The faults that together reproduce the memory's bug. */
  fault: list(timedFaultSchema).prefault('[]'),
  tags: list(z.string()),
  links: list(link),
  /** Whether the memory has a file in a repository. */
  shared: z
    .number()
    .transform((value) => value === 1)
    .optional(),
});
/** A memory as the store keeps it. */
export type MemoryRecord = z.infer<typeof memoryRow>;

/** A memory that has no row yet. */
export type NewRecord = Omit<MemoryRecord, 'seq' | 'shared'>;
