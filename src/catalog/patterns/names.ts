// The names that the catalog defines, as types. A misspelled name in code fails the type check.
import type { CatalogSignal, PatternSlug } from './generated-names.ts';

/** The slug of a failure pattern. */
export type PatternId = PatternSlug;

/** What a record states: a signal of `patterns/signals`. */
export type Signal = CatalogSignal;
