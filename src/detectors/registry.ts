import { availability } from './availability/availability.ts';
import { clockSkew } from './clock-skew.ts';
import type { Detector } from './detector.ts';

/** All detectors. Their order does not matter. */
export const DETECTORS: readonly Detector[] = [
  availability,
  clockSkew,
  // Processes
  // Consensus and replication
  // Resources and configuration
  // Requests
  // Messages and tasks
];
