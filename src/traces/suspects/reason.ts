import type { LogProfile, Profile } from '../profile.ts';

/** One reason to suspect a service. */
export interface Reason {
  service: string;
  /** 0..1: how much of the incident it explains. */
  weight: number;
  why: string;
}

export interface SuspectInput {
  before: Profile;
  during: Profile;
  logsBefore: LogProfile;
  logsDuring: LogProfile;
  templateText: (template: number) => string;
  /** The services with a skewed clock. */
  skewed: readonly { service: string; description: string }[];
  /**
   * Whether `before` is a healthy period given by the caller, rather than the unaffected traces of the same input.
   */
  baseline: boolean;
}

/** Smaller latencies are negligible. */
export const FLOOR_MS = 1;

/** Formats milliseconds: rounded to an integer from 100 on, and to two significant digits below. */
export function formatMs(ms: number): string {
  return `${ms >= 100 ? Math.round(ms) : Number(ms.toPrecision(2))} ms`;
}

/** Keeps the reason with the highest weight for each service. */
export function bestPerService(reasons: readonly Reason[]): Reason[] {
  const best = new Map<string, Reason>();
  for (const reason of reasons)
    if (reason.weight > (best.get(reason.service)?.weight ?? 0)) best.set(reason.service, reason);
  return [...best.values()];
}
