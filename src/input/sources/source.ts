/** The interface between a fetch and the systems that store telemetry. */

import type { Entry, Missing, Signal } from '../captures/entry.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** A source as its user configured it: `NAME=KIND:ADDRESS#option=value&option=value`. */
export interface SourceConfig {
  name: string;
  kind: string;
  /** A URL; for Kubernetes a context. May be empty, and may hold credentials: never show it. */
  address: string;
  options: Readonly<Record<string, string>>;
}

/** Where a fetch goes on. Plain JSON that is stored in the manifest, so it must hold no credential. */
export type Cursor = Readonly<Record<string, unknown>>;

export interface FetchRequest {
  /** Inclusive. */
  sinceMs: number;
  /** Exclusive. */
  untilMs: number;
  /** In the source's own language; untrusted. Empty if none was given. */
  selector: string;
  /** The most records that this call may yield. Infinite if there is no limit. */
  maxRecords: number;
  /** The cursor of the last page that was stored, if an earlier fetch is continued. */
  cursor?: Cursor;
}

/** A part of the result. It is stored whole or not at all, and should not exceed a few MB. */
export interface Page {
  /** In time order within each file. */
  entries: readonly Entry[];
  /** Continues right after this page, with nothing lost or doubled, also in another process and hours later. */
  cursor: Cursor;
  /** Set if the source knows that nothing follows. Spares calling a fetch cut that ends exactly at a limit. */
  isLast?: boolean;
  /** Gaps that continuing will not fill. */
  missing?: readonly Missing[];
  /** Remarks that do not make the capture incomplete. */
  warnings?: readonly string[];
  /** The share of the whole fetch that is done, from 0 to 1, if it is known. */
  progress?: number;
  /** Set if the source sent counts in place of some records. */
  reduction?: Reduction;
}

/** The size of what a source reduced to counts and samples. */
interface Reduction {
  records: number;
  bytes: number;
}

/** What a source may use during one call. */
export interface SourceContext {
  env: Environment;
  /** Aborts on cancellation and when the time budget ends. */
  signal: AbortSignal;
  /** Counts the bytes that were received. */
  onBytes(bytes: number): void;
  /** Registers a credential, which is then removed from every message. */
  addSecret(secret: string): void;
}

export interface Source {
  /**
   * Reads a time window. Ends when all of it was yielded or reported as missing. The caller may stop early, so
   * cleanup belongs in `finally`.
   * @throws UserError if the selector is unusable or the server fails. Pages that were yielded before are kept.
   */
  fetch(request: FetchRequest): AsyncIterable<Page>;
  /** Tests address, credentials and options with a cheap request, and describes the server in a few words. */
  check(): Promise<string>;
}

export interface SourceKind {
  signal: Signal;
  /** The selector language with an example, in one sentence. */
  selectorHelp: string;
  /** Why a result may be empty and what to try, in one sentence. */
  emptyHelp: string;
  /** The names of the options that the kind accepts. */
  options: readonly string[];
  /** Sends nothing yet. @throws UserError if the configuration is unusable */
  open(config: SourceConfig, context: SourceContext): Source;
}
