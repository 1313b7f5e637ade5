/** The connections and programs of a run that `dsdebug` could not record, and in which a search can find no race. */
export type Unseen = UnseenConnection | UnseenProgram;

/** A connection to a port of this machine that passed neither a tap nor a preload. */
export interface UnseenConnection {
  readonly from: string;
  readonly port: number;
  /** The port of the tap that the connection bypassed, if a tap leads to `port`. */
  readonly tap?: number;
}

/** A Node.js or Python program that ran without its preload, or a test binary of Go without its gate. */
export interface UnseenProgram {
  readonly from: string;
  /** The environment variable that loads the program's preload. */
  readonly variable: string;
  /** By default `replaced`: the variable was set to another value. */
  readonly cause?: 'replaced' | 'removed' | 'isolated' | 'permission' | 'user' | 'version' | 'failed' | 'go';
  /** The runtime for `version`, and the error for `failed`. */
  readonly detail?: string;
}
