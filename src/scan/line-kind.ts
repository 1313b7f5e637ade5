import type { RequestReader } from '../logs/requests/served-request.ts';
import type { Rule } from '../signals/phrase-index.ts';
import type { SignalMatch } from '../signals/signal.ts';
import type { Template } from '../templates/template-miner.ts';
import type { StreamScan } from './stream-scan.ts';
import type { Tally } from './tally.ts';
import type { Variant } from './variants.ts';

/** What is known of a kind of line after its first excerpt. */
export interface LineKind {
  template: Template;
  signals: readonly string[];
  /** Phrases of those whose wording holds values that differ from record to record. */
  capturing: readonly Rule[];
  /** The others, as the first record of the kind states them. */
  plain: readonly SignalMatch[];
  /** How many more lines of it are read for names, by stream; all of them where a stream is missing. */
  hintsLeft: Map<StreamScan, number>;
  /** Whether it says that the process ends. */
  ends: boolean;
  tally: Tally;
  /**
   * By what the shape of a JSON record leaves out: its level and, with `hasTraceField`, the cause in its stack trace.
   * Undefined where the table of variants was full.
   */
  variants: Map<string | undefined, Variant | undefined>;
  hasTraceField: boolean;
  readRequest: RequestReader | undefined;
}
