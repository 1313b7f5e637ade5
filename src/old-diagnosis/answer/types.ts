import type { RowOf } from '../../common/answer-fields.ts';
import type { IncidentPlace } from '../../logs/templates/fingerprint.ts';
import type { AnalysisAnswer, ChangeRow, EpisodeRow, ShownFinding } from './answer-schema.ts';

export type { NextStep } from '../../common/answer-fields.ts';
export type * from './answer-schema.ts';

/** A line that supports a claim. */
export interface Evidence extends Readonly<RowOf<ShownFinding['evidence']>> {
  /** The part of `text` to keep when it is shortened. Answers do not have it. */
  readonly words?: string;
  /** The record without its header, for the page. Answers do not have it either. */
  readonly brief?: string;
}

/** A finding before it is shortened. All answers of an analysis share it, so it cannot be edited. */
export interface Finding extends Frozen<Omit<ShownFinding, 'evidence'>> {
  readonly evidence: readonly Evidence[];
}

type Frozen<Fields> = { readonly [Key in keyof Fields]: Readonly<Fields[Key]> };

/** A change, with what decides whether and how an answer shows it. */
export interface ChangeEntry {
  row: ChangeRow;
  /** Its text for a concise answer. */
  brief: string;
  /** The same without the logger. */
  body: string;
  /** The places of the lines of its record that a finding may quote. */
  places: string[];
  /** Its place in time order. */
  order: number;
  /** Whether other rows or its episode already say the same, or it is a stray error. */
  isRedundant: boolean;
  isMinor: boolean;
  /** Its rank among what came just before the onset. */
  precursor?: number;
  /** Whether its row has numbers and attributes that a quote of its line lacks. */
  isMeasured?: boolean;
}

export interface EpisodeEntry {
  row: EpisodeRow;
  /** Its summary, if other parts of the answer quote its lines. */
  brief: string;
  /** The place of the line that its summary quotes. */
  place: string;
  isSerious: boolean;
}

/** The result of `analyze_logs` before the size limit is applied. */
export interface Analysis
  extends Omit<AnalysisAnswer, 'findings' | 'episodes' | 'changes' | 'other_lines' | 'memories' | 'report'> {
  readonly findings: readonly Finding[];
  /** `episodes`, `changes` and `steady` have the most important first. */
  episodes: EpisodeEntry[];
  changes: ChangeEntry[];
  steady: string[];
  /** The steady rows of lines that a memory calls harmless. */
  expected?: string[];
  /** When the first episode or finding began. */
  onset?: string;
  /** How many changes and steady errors there are. The lists may have fewer. */
  totals: { changes: number; steady: number };
  /** One line of every other template. Undefined if there are too many. */
  otherLines: string[] | undefined;
  /** The nodes that fell silent, paused, exited or restarted, those of the first episode first. */
  interrupted: string[];
  /** The ids of the findings that a short answer keeps even at the cost of changes. */
  incidents: string[];
  /** With `before_paths`: the severities of what got worse, and of the findings that the earlier run lacks. */
  novel?: Finding['severity'][];
  /** The first suspect, as a memory keeps it. */
  place?: IncidentPlace;
  /** Why the result is partial. The verdict starts with it. */
  unread?: string;
  /** Whether a recorded command failed or was killed. The verdict says so. */
  hasFailedCommand?: boolean;
}
