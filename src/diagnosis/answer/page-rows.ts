/** A row that a page may have. It is only worded when its turn for room comes. */

import type { Change } from '../changes/change.ts';
import { TOPICS } from '../run/statement.ts';

export const SECTIONS = [
  'verification',
  'memories',
  'suspects',
  'findings',
  ...TOPICS,
  'all',
  'complaints',
  'before',
  'other',
  'background',
  'notes',
] as const;

export type Section = (typeof SECTIONS)[number];

export interface PageRow {
  readonly section: Section;
  /** Its position in the section. */
  readonly order: number;
  /** Whether it may take the page beyond its usual size. */
  readonly isEssential: boolean;
  /** Whether it is left out even if there is room, unless the caller chose the size. */
  readonly isCountedOnly?: boolean;
  /** What it is counted as if it is left out. */
  readonly noun?: 'error' | 'warning' | 'fact' | 'note' | undefined;
  readonly change?: Change;
  /** @param maxChars for a quoted line */
  text(maxChars: number): string;
}
