/** A row that a page may have. It is only worded when its turn for room comes. */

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
  /** Its position in the section. */
  readonly order: number;
  /** For a fact: whether it gets room before the records. */
  readonly isEssential?: boolean;
  /** What a fact or a note is counted as if it is left out. */
  readonly noun?: 'span' | 'fact' | 'note' | undefined;
  /** The kinds whose records it counts. */
  readonly kinds?: readonly KindLog[];
  /** The record that it quotes. */
  readonly quoted?: number;
  text(): string;
}
