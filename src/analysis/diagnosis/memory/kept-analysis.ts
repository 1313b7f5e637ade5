/**
 * What later calls need of an analysis. After `settle`, a kept analysis must not refer to the table of log
 * records, which is far larger. A memory is a stored note on an investigation.
 */

import type { Severity } from '#catalog/patterns/categories';
import type { RecalledMemory } from '#common/answer-fields';
import type {
  KnownNormal,
  Recognition,
  RecordFinder,
  StoredBaseline,
} from '#formats/logs/templates/fingerprint';
import type { LoadedTable } from '#telemetry/table/load-table';
import type { TableContext } from '#telemetry/with-table';
import type { AnalysisStore, AnalyzedFiles } from '../../query/analysis-store.ts';
import type { FindingRow } from '../answer-schema.ts';

export interface KeptAnalysis extends AnalyzedFiles {
  readonly verdict: string;
  readonly page: string;
  /** All findings, the likeliest root cause first. */
  readonly findings: readonly FindingRow[];
  /** The worst harm that the analysis shows. Compared with an earlier run, the worst that is new. */
  readonly severity: Severity | undefined;
  /** Whether the analysis is of a recording whose command failed or was killed. */
  readonly hasFailedCommand: boolean;
  /** Whether the analysis read nothing that could show a failure. */
  readonly isEmpty: boolean;
  readonly hasIncident: boolean;
  /** Why the result is partial, as clauses. */
  readonly gaps: readonly string[];
  /** Whether the problem of an earlier run is `gone` or `not seen again`. */
  readonly isProblemAbsent: boolean;
  /**
   * The fingerprint that a memory linked to this analysis can store. If a fix left no incident, it is the
   * earlier run's.
   */
  readonly recognition: () => Recognition;
  readonly asBaseline: () => StoredBaseline;
  /** For a rebuilt analysis: how it may differ from the original. */
  readonly warnings?: readonly string[];
}

/** Computes what a memory may store of an analysis while its records are there. A fix may overwrite them at any time. */
export function settle({ recognition, asBaseline }: KeptAnalysis): void {
  recognition();
  asBaseline();
}

/** The context of a call that makes or uses analyses. */
export interface AnalysisContext extends TableContext {
  /** Called with the records and the id of an analysis, before they are analyzed. */
  onRead?: (loaded: LoadedTable, id: string) => void;
  analyses: AnalysisStore<KeptAnalysis>;
  /** Whether the process ends after this call, so that nothing need be prepared for later ones. */
  isLastCall?: boolean;
  /** Reads what memories say is normal. */
  recallNormals?: () => Promise<readonly KnownNormal[]>;
  /** Finds the memories of an incident, within their share of an answer of `maxBytes`. Absent if there are none. */
  recallMemories?: (
    query: {
      recognition: Recognition;
      phrasings: readonly string[];
      logs: { find: RecordFinder; otherFiles: readonly string[] };
    },
    maxBytes: number,
  ) => Promise<RecalledMemory[]>;
}
