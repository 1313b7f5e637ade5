/** What later calls need of an analysis. Once it is settled, it must not refer to the table, which is far larger. */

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
  /** All of them, the likeliest root cause first. */
  readonly findings: readonly FindingRow[];
  /** The worst harm that it shows. Compared with an earlier run, the worst that is new. */
  readonly severity: Severity | undefined;
  /** Whether it is of a recording whose command failed or was killed. */
  readonly hasFailedCommand: boolean;
  /** Whether it read nothing that could show a failure. */
  readonly isEmpty: boolean;
  readonly hasIncident: boolean;
  /** Why the result is partial, as clauses. */
  readonly gaps: readonly string[];
  /** Whether the problem of an earlier run is `gone` or `not seen again`. */
  readonly isProblemAbsent: boolean;
  /** What a memory that is linked to it can store. If a fix left no incident, it is that of the earlier run. */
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
