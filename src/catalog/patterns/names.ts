// The names that the catalog defines, as types. A misspelled name in code fails the type check.
import type { CatalogSignal, PatternSlug, WeightedFeatures } from './generated-names.ts';

/** The slug of a failure pattern. */
export type PatternId = PatternSlug;

/** Each entry under `findings` in a pattern's file: the pattern, the message id and the features that have a weight. */
export type FindingKind = {
  [Name in keyof WeightedFeatures]: Name extends `${infer Pattern}/${infer Message}`
    ? { pattern: Pattern; message: Message; feature: WeightedFeatures[Name] }
    : never;
}[keyof WeightedFeatures];

/** The patterns that have a finding with some message id. */
export type PatternWith<Message extends FindingKind['message']> = Extract<
  FindingKind,
  { message: Message }
>['pattern'];

/** The features that the findings with some message id weigh. */
export type FeatureOf<Message extends FindingKind['message']> = Extract<
  FindingKind,
  { message: Message }
>['feature'];

/** A feature that has a weight in any finding. */
export type Feature = FindingKind['feature'];

/** What a record states: a signal of `patterns/signals`, or one that the scan derives. */
export type Signal = CatalogSignal | DerivedSignal;

type DerivedSignal =
  /** One of the records that open a log. */
  | 'first-lines'
  /** A template that opened the log appears again, which suggests a restart. */
  | 'first-lines-again'
  /** The PID changes after an exit line, or after one process was the only writer for a long time. */
  | 'new-process'
  /** A runtime's report of an unhandled error. */
  | 'crash-report';
