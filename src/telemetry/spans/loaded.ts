/** What the analyses of traces take from the input. */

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
  /** Those with trace ids. */
  readonly records: TraceRecord[];
  /** How many more there are than the limit. */
  droppedRecords: number;
  readonly wire: WireSpans;
  /** The sends and receives, if flows were asked for. */
  readonly messages: LogMessages | undefined;
  /** Those of logs with vector clocks. */
  readonly executions: Execution[];
}

export interface LoadedTraces extends LoadedSpans, LoggedTraces {
  readonly root: string;
  readonly files: readonly LogFile[];
  readonly map: SystemMap;
  /** By the form of a record. A line has the same template in the inputs that are compared. */
  readonly templates: readonly string[];
}
