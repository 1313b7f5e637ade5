/**
 * The catalog: the built-in knowledge about failures, which is written as YAML in `patterns/`. A *signal* is an
 * event that logs report, such as `peer-unreachable`, with the *phrases* that systems use for it. A *failure
 * pattern* describes a known failure, its signals and its remedies. A *slug* is a pattern's id. The build stores
 * the catalog as one JSON file, so that a start needs no YAML parser.
 */

import type { CoordinationEntry } from './coordination-schema.ts';
import type { PatternId, Signal } from './names.ts';
import type { PatternEntry } from './pattern-schema.ts';
import { type PhraseSummary, summarizePhrases } from './phrase-summary.ts';
import type { ProductsEntry } from './product-schema.ts';
import type { RunnerEntry } from './runner-schema.ts';
import type { SignalEntry } from './signal-schema.ts';
import type { OrdinaryEntry, WordsEntry } from './word-schema.ts';

/** The signals by ID, the failure patterns by slug, and the vocabulary of symptom descriptions. */
export interface Catalog {
  signals: ReadonlyMap<Signal, SignalEntry>;
  /** Derived from `signals`. Only a compiled catalog has it. */
  phraseSummary?: PhraseSummary;
  patterns: ReadonlyMap<PatternId, PatternEntry>;
  words: WordsEntry;
  products: ProductsEntry;
  coordination: CoordinationEntry;
  runners: readonly RunnerEntry[];
  /** Descriptions that are not failures. */
  ordinary: readonly OrdinaryEntry[];
}

/** Looks up a slug that comes from outside the code, and so may name no pattern. */
export function findPattern({ patterns }: Catalog, slug: string): PatternEntry | undefined {
  const bySlug: ReadonlyMap<string, PatternEntry> = patterns;
  return bySlug.get(slug);
}

/** The catalog as one JSON file. It is validated at build time, not at startup. */
interface CompiledCatalog extends Omit<Catalog, 'signals' | 'patterns'> {
  signals: SignalEntry[];
  patterns: PatternEntry[];
}

/** Serializes a catalog for `catalogFromJson`. */
export function catalogToJson(catalog: Catalog): string {
  const compiled: CompiledCatalog = {
    ...catalog,
    signals: [...catalog.signals.values()],
    phraseSummary: summarizePhrases(catalog.signals.values()),
    patterns: [...catalog.patterns.values()],
  };
  return JSON.stringify(compiled).replace(NON_ASCII, escapeChar);
}

/** One character outside ASCII makes decoding and parsing the whole file much slower. */
const NON_ASCII = /[\u0080-\uffff]/g;

function escapeChar(char: string): string {
  return `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** Parses the output of `catalogToJson`. The same build writes the file and this code, so it is not checked. */
export function catalogFromJson(json: string): Catalog {
  const { signals, patterns, ...parts }: CompiledCatalog = JSON.parse(json);
  return {
    ...parts,
    signals: new Map(signals.map((entry) => [entry.signal, entry])),
    patterns: new Map(patterns.map((entry) => [entry.id, entry])),
  };
}
