/** The types of what the analyses of traces take from the input: the spans, and what log records say about traces. */

import type { LogFile } from '#formats/logs/event';
import type { Execution } from '../clocks/vector-clock.ts';
import type { SystemMap } from '../system/map.ts';
import type { LogMessages } from './readers/log-messages.ts';
import type { SpanFileReport } from './readers/read-json-spans.ts';
import type { SpanLayout } from './readers/span-layout.ts';
import type { WireSpans } from './readers/wire-spans.ts';
import type { SpanRecord, TraceRecord } from './span.ts';
import type { SpanStore } from './span-store.ts';

export interface LoadedSpans {
  readonly store: SpanStore;
  /** The files that were read as spans. */
  readonly spanFiles: ({ file: LogFile; layout: SpanLayout } & Pick<
    SpanFileReport,
    'isDamaged' | 'hasMetrics' | 'pages'
  >)[];
  /** The spans built from transcripts and MCP logs. No single place in a file has their attributes. */
  assembled: SpanRecord[];
  /** Span counts by format. `log` stands for spans built from log lines. */
  readonly formats: Map<string, number>;
  readonly warnings: string[];
  /** Files not read completely before the deadline. */
  readonly unread: LogFile[];
}

/** What the log records of an input say about its traces. */
export interface LoggedTraces {
  /** The log records that have trace ids. */
  readonly records: TraceRecord[];
  /** How many further such records were beyond the limit. */
  droppedRecords: number;
  readonly wire: WireSpans;
  /** The sends and receives, if flows were asked for. */
  readonly messages: LogMessages | undefined;
  /** The runs found in logs with vector clocks. */
  readonly executions: Execution[];
}

export interface LoadedTraces extends LoadedSpans, LoggedTraces {
  readonly root: string;
  readonly files: readonly LogFile[];
  readonly map: SystemMap;
  /**
   * The message template of each form (table/table.ts). A line has the same template in all inputs that are compared.
   */
  readonly templates: readonly string[];
}
