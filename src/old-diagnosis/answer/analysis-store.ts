import type { AnalysisStore, AnalyzedFiles } from '../../analyses/analysis-store.ts';
import type { RunContext } from '../../common/run-context.ts';
import type { KnownNormal, Recognition, StoredBaseline } from '../../logs/templates/fingerprint.ts';
import type { ChartData } from './chart-data.ts';
import type { Analysis, Finding } from './types.ts';

/** What later calls need from an analysis: its findings, and enough to read the same records again. */
export interface StoredAnalysis extends AnalyzedFiles {
  /** The most likely root cause first. */
  findings?: readonly Finding[];
  /** For a rebuilt analysis: how it may differ from the original. Every answer that uses it repeats them. */
  warnings?: readonly string[];
}

/** A stored analysis and its result. It must not refer to the scan, which is far larger. */
export interface KeptAnalysis extends StoredAnalysis {
  analysis: Analysis;
  charts: ChartData;
  /** What a memory that is linked to it can store. */
  recognition: Recognition;
  asBaseline: StoredBaseline;
  /** The arguments of `analyze_logs`, from which follow-up calls are built. */
  call: Record<string, unknown>;
  /** Identifies the request and the versions of its files. Set if the result may answer the same request again. */
  key?: string;
}

/** The context of a call that makes or uses analyses. */
export interface AnalysisContext extends RunContext {
  analyses: AnalysisStore<KeptAnalysis>;
  /** Reads what memories say is normal. */
  recallNormals?: () => Promise<readonly KnownNormal[]>;
}
