/**
 * The interface between a fetch and its source, a system that stores telemetry. A source's kind is its product, such as
 * Loki, and its signal is logs, traces or metrics. A selector chooses records in the source's own language, and a scope
 * is a part of the source, such as a namespace. A fetch gets pages from the source and stores them as a capture, a
 * local folder of files with a manifest.
 */

import { UserError } from '#common/user-error';
import type { CaptureEntry, Missing, TelemetrySignal } from '#formats/captures/entry';

export type Environment = Readonly<Record<string, string | undefined>>;

/** A source as its user configured it: `NAME=KIND:ADDRESS#option=value&option=value`. */
export interface SourceConfig {
  name: string;
  kind: string;
  /** A URL; for Kubernetes a context. May be empty, and may hold credentials: never show it. */
  address: string;
  options: Readonly<Record<string, string>>;
  /** Why its definition is unusable. Only a call that uses the source fails. */
  problem?: string;
  /** The kinds of the sources at other addresses that have no login of their own. */
  rivals?: readonly string[];
  /** Set by a source that reads through another kind. It replaces the address, the login and that kind's variables. */
  endpoint?: Endpoint;
}

/** A server and how to sign in. Empty values count as absent. */
export interface Endpoint {
  /** May have a path prefix, and `user:password@`, which wins over `user` and `password`. */
  url: string;
  /** Another path on the same server, for when it refuses that of `url`. It adds `implied` to a request's path itself. */
  fallback?: { path: string; implied: string } | undefined;
  user?: string | undefined;
  password?: string | undefined;
  /** Sent as `Authorization: SCHEME TOKEN`; wins over `user` and `password`. */
  token?: string | undefined;
  /** Default `Bearer`. */
  tokenScheme?: string;
  headers?: Readonly<Record<string, string | undefined>>;
  /** Values that no message may show. */
  secrets?: readonly string[];
  /** How long the server may be silent. */
  patienceMs?: number | undefined;
  /** Paths of PEM files. */
  caFile?: string | undefined;
  certFile?: string | undefined;
  keyFile?: string | undefined;
  /** The variables that hold the credentials, for the advice after HTTP 401 or 403. */
  credentialVariables: string;
}

/** Where a fetch goes on. Plain JSON that is stored in the manifest, so it must hold no credential. */
export type FetchCursor = Readonly<Record<string, unknown>>;

/** What a call is about. */
export interface SourceQuery {
  /** Inclusive. */
  sinceMs: number;
  /** Exclusive. */
  untilMs: number;
  /** In the source's own language; untrusted. Empty if none was given. */
  selector: string;
  /** A namespace, table or index; untrusted. The source refuses one that its configuration does not allow. */
  scope?: string | undefined;
}

export interface FetchRequest extends SourceQuery {
  /** In lower-case hex. If set, the selector is empty and this one trace is wanted, also outside the window. */
  traceId?: string | undefined;
  /** The most records that this call may yield. Infinite if there is no limit. */
  maxRecords: number;
  /** The cursor of the last page that was stored, if an earlier fetch is continued. */
  cursor?: FetchCursor;
}

/** A part of the result. It is stored whole or not at all, and should not exceed a few MB. */
export interface FetchedPage {
  /** In time order within each file. */
  entries: readonly CaptureEntry[];
  /** Continues right after this page, with nothing lost or doubled, also in another process and hours later. */
  cursor: FetchCursor;
  /**
   * Set if the source knows that nothing follows. Without it, a fetch that ends exactly at a limit would count as
   * incomplete.
   */
  isLast?: boolean;
  /** Gaps that continuing will not fill. */
  missing?: readonly Missing[];
  /** Remarks that do not make the capture incomplete. */
  warnings?: readonly string[];
  /** The share of the whole fetch that is done, from 0 to 1, if it is known. */
  progress?: number;
  /** The size of what the source has reduced to counts and samples so far, if it has. */
  reduction?: { records: number; bytes: number };
  /** What the capture holds so far, if that is not the signal of the kind. */
  signal?: TelemetrySignal;
}

/** What a source may use during one call. */
export interface SourceContext {
  env: Environment;
  /** Aborts on cancellation and when the time budget ends. */
  signal: AbortSignal;
  /** Notes an answer of HTTP 429, with the pause that it asks for, or 0. */
  onRateLimit?: (pauseMs: number) => void;
  /** Registers a credential, which is then removed from every message. */
  addSecret(secret: string): void;
  /**
   * Registers, before the first page, what identifies the data: a server, a tenant, a cluster. A continued fetch must
   * register the same.
   */
  identify(part: string): void;
}

/** A name that a selector or a scope can use, with values that occur. Counts are of records or streams in the window. */
export interface LabelListing {
  name: string;
  values: readonly { value: string; count?: number | undefined }[];
  /** How many values there are, if that is known to be more. */
  total?: number | undefined;
}

/**
 * What a source holds in a window. A source should give up to a few hundred values of each label, since corrections for
 * a misspelled name are sought among them.
 */
export interface SourceDescription {
  /** The most useful first. */
  labels: readonly LabelListing[];
  /** The values that `scope` may take. Its name is `namespace`, `table`, `index` or `data source`. */
  scopes?: LabelListing | undefined;
  /** Set if nothing can be fetched without a scope: those to describe next. */
  nextScopes?: readonly string[];
  /** The time of the newest record. It may lie before the window. */
  newestMs?: number | undefined;
  /** Arguments that fetch what was described, if the request's own do not. */
  selector?: string | undefined;
  scope?: string | undefined;
  warnings?: readonly string[];
}

/** A request lacks a name or has an unknown one. The caller adds what the source has instead. */
export class UnknownName extends UserError {}

export interface SourceReader {
  /** The kind through which the source reads, as Grafana does through Loki, once a request has chosen it. */
  readonly delegate?: SourceKind | undefined;
  /**
   * Reads a time window. Ends when all of it was yielded or reported as missing. The caller may stop early, so
   * cleanup belongs in `finally`.
   * @throws UserError if the selector is unusable or the server fails. Pages that were yielded before are kept.
   */
  fetch(request: FetchRequest): AsyncIterable<FetchedPage>;
  /** Describes what the selector selects, or everything if it is empty, with a few cheap requests. */
  describe(request: SourceQuery): Promise<SourceDescription>;
  /** Tests address, credentials and options with a cheap request, and describes the server in a few words. */
  check(): Promise<string>;
}

export interface SourceKind {
  signal: TelemetrySignal;
  /** The selector language with an example, in one sentence. */
  selectorHelp: string;
  /** Why a result may be empty and what to try, in one sentence. */
  emptyHelp: string;
  /** The names of the options that the kind accepts. A kind that is no `program` also has those of a login. */
  options: readonly string[];
  /** The command through which it reads, if it sends no requests itself. */
  program?: string;
  /** What `scope` names. Absent if it takes none. */
  scope?: string;
  /** Whether it can fetch a trace by its id. */
  hasTraceIds?: boolean;
  /** Sends nothing yet. @throws UserError if the configuration is unusable */
  open(config: SourceConfig, context: SourceContext): SourceReader;
}
