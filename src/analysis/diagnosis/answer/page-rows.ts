/**
 * Defines the sections of the page (a diagnosis as plain text) and `PageRow`, a candidate for a row. The text
 * of a row is written only when `page.ts` tries to fit the row.
 */

import type { KindLog } from '../run/run.ts';
import { TOPICS } from './sentences/describe-fact.ts';

export const SECTIONS = [
  'verification',
  'injected',
  'memories',
  'suspects',
  'findings',
  ...TOPICS,
  'named',
  'all',
  'complaints',
  'preceding',
  'before',
  'last',
  'other',
  'background',
  'traffic',
  'operations',
  'notes',
] as const;

export type Section = (typeof SECTIONS)[number];

export interface PageRow {
  readonly section: Section;
  /** The position of the row in its section. */
  readonly order: number;
  /** For a fact: whether the row gets room before the records. */
  readonly isEssential?: boolean;
  /** What a fact or a note is counted as if it is left out. */
  readonly noun?: 'span' | 'fact' | 'note' | undefined;
  /** The kinds whose records the row counts. */
  readonly kinds?: readonly KindLog[];
  /** The record that the row quotes. */
  readonly quoted?: number;
  text(): string;
}
