import type { Value } from './value.ts';

/** The supported models: linearizable objects, invariants and transactions. */
export const MODELS = [
  'register',
  'cas-register',
  'multi-register',
  'mutex',
  'kv',
  'set',
  'set-full',
  'queue',
  'counter',
  'bank',
  'long-fork',
  'list-append',
  'rw-register',
] as const;
export type ModelName = (typeof MODELS)[number];

export interface HistoryRequest {
  /** Either a file, or the history itself as text or a list of records. */
  path?: string;
  history?: unknown;
  model: ModelName | 'auto';
  /** The initial state of an object. Inferred or empty by default. */
  initialValue?: Value;
  /** Whether a read of nil means an absent value (the default for a single register) or an unknown result. */
  nilRead?: 'absent' | 'unknown';
  /** Whether each key is a separate object. */
  partition: boolean;
  consistencyModels?: readonly string[];
  anomalies?: readonly string[];
  linearizableKeys: boolean;
  sequentialKeys: boolean;
  wfrKeys: boolean;
  allowNegative: boolean;
  groupSize?: number;
  timeoutMs: number;
  maxMemoryMb: number;
}
