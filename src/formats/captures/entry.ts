/**
 * The types in which a source, such as Loki, hands its data to a capture, which is the folder of files that a
 * fetch stores.
 */

export type TelemetrySignal = 'logs' | 'traces' | 'metrics';

/** One record, to be appended to a file of the capture. */
export interface CaptureEntry {
  /**
   * The path of the file in the capture, as segments: `['etcd-0.log']`, `['shop', 'web-1', 'app.log']`. Segments may be
   * untrusted text; the capture makes them safe and keeps different ones apart.
   */
  file: readonly string[];
  /** One or more lines, without the last line feed. */
  text: string;
  /** How many records the text holds, such as the spans of a trace. Default 1; 0 for a header or a description. */
  records?: number;
}

/** Something that was asked for and did not come. */
export interface Missing {
  what: string;
  why: string;
}
