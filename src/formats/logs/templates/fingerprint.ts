/**
 * Defines what a memory (a note that is stored between sessions) keeps of an analysis, and how that is
 * compared with a later run. A fingerprint identifies an incident, and a baseline describes a healthy run.
 * Both are made of templates, which are messages with their variable parts masked, so they also match a run
 * on other hosts. The `MAX_` limits bound the size of a stored memory.
 */

import { z } from 'zod';
import { memoize, tally } from '#common/collections';

import { REDACTED } from '#common/safety/secrets/redaction';

export const MAX_INCIDENT_LINES = 24;
export const MAX_OTHER_ERRORS = 12;
export const MAX_CODES = 4;
export const MAX_SYSTEM_LINES = 40;
export const MAX_NODES = 1_000;
export const MAX_BASELINE_LINES = 3_000;
export const MAX_BASELINE_DURATIONS = 200;
export const MAX_DURATION_VALUES = 50;
/** Longer templates are cut. */
const MAX_TEMPLATE_CHARS = 1_000;

const template = z.string().transform((text) => text.slice(0, MAX_TEMPLATE_CHARS));
const name = template;
const count = z.number().nonnegative();

/** The first suspect: its service, its operation if the fault has one, and its pattern or the measure that differs. */
const placeSchema = z.object({ component: name, operation: name.optional(), kind: name });
export type IncidentPlace = z.infer<typeof placeSchema>;

/** A component or an operation without the ports of its addresses, which differ from run to run. */
export function withoutPorts(text: string): string {
  return text.replace(/:\d{2,5}\b/g, '');
}

/** Identifies an incident, and the system that had it. */
export const fingerprintSchema = z.object({
  /**
   * The incident's changes, the most telling first. `logged` means new or more frequent. `weight` is relative
   * to the other changes.
   */
  incident: z
    .array(
      z.object({
        change: z.enum(['logged', 'stopped', 'value']),
        template,
        weight: count,
        /** The exit codes, error numbers and statuses of its records. Earlier releases did not store them, and ignore them. */
        codes: z.array(name).max(MAX_CODES).optional(),
      }),
    )
    .max(MAX_INCIDENT_LINES),
  /** The templates of the analysis's errors outside the incident, for the search. Earlier releases did not store them, and ignore them. */
  errors: z.array(template).max(MAX_OTHER_ERRORS).optional(),
  /** The pattern of its root cause, if the analysis named one. */
  cause: name.optional(),
  /** The first suspect. Earlier releases did not store it, and ignore it. */
  place: placeSchema.optional(),
  /** The system's usual templates, the most frequent first. */
  system: z.array(template).max(MAX_SYSTEM_LINES),
  /** A digest of the name of each node that had a log. Earlier releases did not store them, and ignore them. */
  nodes: z.array(name).max(MAX_NODES).optional(),
});
export type Fingerprint = z.infer<typeof fingerprintSchema>;

/** A healthy run, reduced to what a comparison needs. */
export const baselineSchema = z.object({
  /** One entry for each kind of line, with the place of its first record. */
  lines: z
    .array(
      z.object({
        template,
        level: name.optional(),
        /** The template of its error, and its status code. */
        detail: template.optional(),
        count,
        file: template,
        line: count,
        /** How it changed during the healthy run. `startup` is new only while its node started. */
        changes: z
          .array(z.object({ change: z.enum(['new', 'surge', 'stopped', 'value', 'startup']), count }))
          .max(5)
          .optional(),
      }),
    )
    .max(MAX_BASELINE_LINES),
  /** Evenly spaced quantiles of each logged duration, in milliseconds. */
  durations: z
    .array(z.object({ template, field: name, values: z.array(z.number()).max(MAX_DURATION_VALUES) }))
    .max(MAX_BASELINE_DURATIONS),
  /** The patterns that the healthy run shows too, each with one node that it blames. */
  faults: z.array(z.object({ pattern: name, node: name })).max(MAX_BASELINE_DURATIONS),
});
export type StoredBaseline = z.infer<typeof baselineSchema>;

const WORD = /[\p{L}\p{N}]+/gu;
const DIGIT = /\p{N}/u;

/** The words that stay the same from run to run: those without a digit, in lower case. */
export function constantWords(text: string): string[] {
  return (text.replaceAll(REDACTED, ' ').toLowerCase().match(WORD) ?? []).filter((word) => !DIGIT.test(word));
}

/**
 * The share of their words that two templates must have in common to count as the same line: 9 of 10 if a
 * word was replaced, and 7 of 10 if one template only lacks words, since a word that is constant in one run
 * may vary in the other.
 */
const MIN_LIKENESS = { replaced: 0.82, lacking: 0.7 };

/** Returns a search for the items whose template is the same line as another template. */
export function templateFinder<Item>(
  items: readonly Item[],
  templateOf: (item: Item) => string,
): (template: string) => Item[] {
  const entries = items.flatMap((item) => {
    const words = new Set(constantWords(templateOf(item)));
    const holder = { item, size: words.size };
    return [...words].map((word) => ({ word, holder }));
  });
  const byWord = Map.groupBy(entries, ({ word }) => word);
  return memoize((template: string): Item[] => {
    const words = new Set(constantWords(template));
    const common = tally([...words].flatMap((word) => byWord.get(word) ?? []).map(({ holder }) => holder));
    return [...common].flatMap(([{ item, size }, count]) => {
      const least = count === Math.min(size, words.size) ? MIN_LIKENESS.lacking : MIN_LIKENESS.replaced;
      return count >= least * Math.max(size, words.size) ? [item] : [];
    });
  });
}

/** Returns a test of whether one of `templates` is the same line as another template. */
export function templateTest(templates: readonly string[]): (template: string) => boolean {
  const find = templateFinder(templates, (template) => template);
  return (template) => find(template).length > 0;
}

/** The share of a system's usual templates that every run of it has, and the share that other software may have. */
const SAME_SYSTEM = 0.6;
const OTHER_SYSTEM = 0.2;

/**
 * Whether a run is of the same system as a memory. Undefined if the logs cannot tell, as when they are an
 * excerpt.
 * @param system the usual templates that the memory stores
 * @param has whether the run has a template
 * @param usual the run's own usual templates
 */
export function isSameSystem(
  system: readonly string[],
  has: (template: string) => boolean,
  usual: readonly string[],
): boolean | undefined {
  if (system.length === 0) return undefined;
  const share = system.filter(has).length / system.length;
  if (share >= SAME_SYSTEM) return true;
  if (usual.length === 0) return undefined;
  // The run may be of a part of the system.
  const ownShare = usual.filter(templateTest(system)).length / usual.length;
  if (ownShare >= SAME_SYSTEM) return true;
  return Math.max(share, ownShare) <= OTHER_SYSTEM ? false : undefined;
}

/** What an analysis offers to the memory. */
export interface Recognition {
  /**
   * The changes that a fingerprint would store as the incident, then other groups of changes that a stored
   * incident may match.
   */
  incidents: Fingerprint['incident'][];
  /** The patterns of the root causes that the analysis names, the first one first. */
  causes: string[];
  place: IncidentPlace | undefined;
  /** The first incident shows mostly in spans, metrics or objects, whose changes read alike wherever they are. */
  isKnownByPlace: boolean;
  /** All that differs from normal. */
  changes: Fingerprint['incident'];
  /** The usual templates, and all others that a comparison of systems needs. */
  system: string[];
  templates: string[];
  /** The digests of the nodes' names, as a fingerprint stores them. */
  nodes: string[];
  /** The messages of the key errors, as they were logged. */
  errors: string[];
  /** The templates of the errors that the first incident lacks. */
  otherErrors: string[];
  /** Records that are not routine, at any level. */
  lines: (LineRole & { text: string })[];
}

/** What a record says of a failure. */
export interface LineRole {
  isComplaint: boolean;
  /** Whether the record states only what nearly any fault leads to, such as a timeout. */
  isEffect: boolean;
}

/** A record to look for in the logs. */
export interface WantedRecord {
  /** Words that its file must have at its place, in upper or lower case. They only make the search faster. */
  writtenWords: readonly string[];
  /** Whether two records that differ only in their numbers can differ in the test. */
  dependsOnValues: boolean;
  /** Gets all the text of a record. */
  test(text: string): boolean;
}

/** Looks for records in the logs of an analysis. One is `unknown` if it was not found in the part that could be searched. */
export type RecordFinder = (wanted: readonly WantedRecord[]) => Promise<(LineRole | 'absent' | 'unknown')[]>;

/** What one memory says is normal. */
export interface KnownNormal {
  id: string;
  /** Whether the memory was shared through a git repository. */
  isShared: boolean;
  /** Empty if the memory is linked to no analysis. */
  system: readonly string[];
  /** Undefined if the memory does not say which nodes it is about. */
  nodes: readonly string[] | undefined;
  expected: readonly string[];
  baseline: StoredBaseline | undefined;
}
