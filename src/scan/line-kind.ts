import type { RequestReader } from '../logs/requests/served-request.ts';
import type { Rule } from '../signals/phrase-index.ts';
import type { SignalMatch } from '../signals/signal.ts';
import type { Template } from '../templates/template-miner.ts';
import type { SpeakerScan } from './speaker-scan.ts';
import type { Tally } from './tally.ts';

/** What is known of a kind of line after its first sighting. */
export interface LineKind {
  template: Template;
  signals: readonly string[];
  /** Phrases of those whose wording holds values that differ from record to record. */
  capturing: readonly Rule[];
  /** The others, as the first record of the kind states them. */
  plain: readonly SignalMatch[];
  /** How many more lines of it are read for names, by speaker; all of them where a speaker is missing. */
  hintsLeft: Map<SpeakerScan, number>;
  /** Whether it says that the process ends. */
  ends: boolean;
  tally: Tally;
  readRequest: RequestReader | undefined;
}
