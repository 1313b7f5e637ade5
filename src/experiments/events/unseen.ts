/** What a run did out of our sight. */
export type Unseen = UnseenConnection | UnseenProgram;

/** A connection to a port of this machine that passed neither a tap nor a preload. */
export interface UnseenConnection {
  readonly from: string;
  readonly port: number;
  /** The port of the tap that it went around, if one leads to `port`. */
  readonly tap?: number;
}

/** A Node.js or Python program that ran without its preload, or a test binary of Go without its gate. */
export interface UnseenProgram {
  readonly from: string;
  /** The one that loads its preload. */
  readonly variable: string;
  /** By default `replaced`: the variable was set to another value. */
  readonly cause?: 'replaced' | 'removed' | 'isolated' | 'permission' | 'user' | 'version' | 'failed' | 'go';
  /** The runtime for `version`, and the error for `failed`. */
  readonly detail?: string;
}
