import type { RunContext } from '../../common/run-context.ts';
import type { LogEvent, LogFile } from '../../logs/event.ts';
import type { KnownNormal, Recognition, StoredBaseline } from '../../logs/templates/fingerprint.ts';
import type { DateOrder } from '../../logs/times/numeric-date.ts';
import type { SystemMap } from '../../system/map.ts';
import type { ChartData } from './chart-data.ts';
import type { Analysis, Finding } from './types.ts';

/** The state of a file on disk. */
export interface FileStamp {
  /** Changes when the file is replaced or modified. */
  version: string;
  inode: number;
  bytes: number;
  /** The fingerprint of its last bytes. */
  tail?: string | undefined;
}

/** What an analysis was given, and the state of those files when it began. */
export interface AnalysisInputs {
  /** The requested paths, made absolute. */
  paths: readonly string[];
  dateOrder: DateOrder | undefined;
  /** By path. */
  stamps: ReadonlyMap<string, FileStamp>;
}

/** What later calls need from an analysis: its findings, and enough to read the same records again. */
export interface StoredAnalysis {
  id: string;
  /** The folder that file names are relative to. */
  root: string;
  files: LogFile[];
  timezone?: string;
  /** The name that the analysis gave to the node that wrote a record. */
  resolveNode?: (file: LogFile, event: LogEvent) => string | undefined;
  /** Resolves a host, id or address to node names. Empty if it is unknown. */
  nodesNamed?: (name: string) => string[];
  /** The names of the components at the addresses in spans and metrics. */
  map?: SystemMap;
  /** The most likely root cause first. */
  findings?: readonly Finding[];
  /** For a rebuilt analysis: how it may differ from the original. Every answer that uses it repeats them. */
  warnings?: readonly string[];
  /** Sentences that go at the start of a query's answer. */
  notices?: readonly string[];
  /** The paths and file stamps, by which later calls detect changes. Absent for pasted text and pipes. */
  inputs?: AnalysisInputs | undefined;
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

/** The latest analyses of this process. Others are rebuilt by `restoreAnalysis`. */
export interface AnalysisStore {
  put(analysis: KeptAnalysis): void;
  get(id: string): KeptAnalysis | undefined;
  /** Newest first. */
  list(): KeptAnalysis[];
  /** The rebuilds in progress by id, which parallel calls share. */
  readonly rebuilds: Map<string, Promise<KeptAnalysis>>;
}

/** The context of a call that makes or uses analyses. */
export interface AnalysisContext extends RunContext {
  analyses: AnalysisStore;
  /** Reads what memories say is normal. */
  recallNormals?: () => Promise<readonly KnownNormal[]>;
}

/** Keeps the newest `limit` analyses. */
export function createAnalysisStore(limit: number = 16): AnalysisStore {
  const byId = new Map<string, KeptAnalysis>();
  return {
    put(analysis) {
      byId.delete(analysis.id);
      byId.set(analysis.id, analysis);
      for (const id of byId.keys()) {
        if (byId.size <= limit) break;
        byId.delete(id);
      }
    },
    list: () => [...byId.values()].reverse(),
    get: (id) => byId.get(id),
    rebuilds: new Map(),
  };
}
