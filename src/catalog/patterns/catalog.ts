import { isObject, membersOf } from '../../common/json.ts';
import type { CoordinationEntry } from './coordination-schema.ts';
import type { PatternId, Signal } from './names.ts';
import type { PatternEntry } from './pattern-schema.ts';
import { type PhraseSummary, summarizePhrases } from './phrase-summary.ts';
import type { ProductsEntry } from './product-schema.ts';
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
  format: typeof FORMAT;
  signals: SignalEntry[];
  patterns: PatternEntry[];
}

const FORMAT = 'dsdebug catalog 7';

/** Serializes a catalog for `catalogFromJson`. */
export function catalogToJson(catalog: Catalog): string {
  const compiled: CompiledCatalog = {
    ...catalog,
    format: FORMAT,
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

/** Parses the output of `catalogToJson`. @throws Error for any other input */
export function catalogFromJson(json: string): Catalog {
  const compiled: unknown = JSON.parse(json);
  if (!isCompiledCatalog(compiled)) {
    throw new Error(`The compiled catalog is not in format "${FORMAT}". Rebuild the project: npm run build.`);
  }
  const { format: _, signals, patterns, ...parts } = compiled;
  return {
    ...parts,
    signals: new Map(signals.map((entry) => [entry.signal, entry])),
    patterns: new Map(patterns.map((entry) => [entry.id, entry])),
  };
}

function isCompiledCatalog(value: unknown): value is CompiledCatalog {
  const { format, signals, patterns, ordinary, words, products, coordination } = membersOf(value);
  const hasLists = [signals, patterns, ordinary].every(Array.isArray);
  return format === FORMAT && hasLists && [words, products, coordination].every(isObject);
}
