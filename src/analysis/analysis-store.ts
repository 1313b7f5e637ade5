import type { LogEvent, LogFile } from '../logs/event.ts';
import { UserError } from '../logs/user-error.ts';
import type { Finding } from './types.ts';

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
  /** The most likely root cause first. */
  findings?: readonly Finding[];
}

/** A stored analysis and its report, which is rendered on demand. */
interface AnalysisWithReport extends StoredAnalysis {
  verdict: string;
  /** The full answer as Markdown. */
  report: () => string;
}

/** The analyses of this process. */
export interface AnalysisStore {
  put(analysis: AnalysisWithReport): void;
  /** @throws UserError that lists the known ids. */
  get(id: string): AnalysisWithReport;
  /** Newest first. */
  list(): AnalysisWithReport[];
}

/** Keeps the newest `limit` analyses. They stay in memory because they depend on this process and its files. */
export function createAnalysisStore(limit: number = 16): AnalysisStore {
  const byId = new Map<string, AnalysisWithReport>();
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
    get(id) {
      const found = byId.get(id);
      if (found !== undefined) return found;
      const known = [...byId.keys()].reverse().slice(0, 5).join(', ');
      throw new UserError(
        `unknown analysis_id "${id.slice(0, 60)}": ${known === '' ? 'no analysis has run since the server started' : `this session has ${known}`}. ` +
          'Call analyze_logs to create one, or pass "paths" instead.',
      );
    },
  };
}
