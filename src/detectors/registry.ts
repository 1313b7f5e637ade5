import { availability } from './availability/availability.ts';
import type { Detector } from './detector.ts';

/** All detectors. Their order does not matter. */
export const DETECTORS: readonly Detector[] = [
  availability,
  // Processes
  // Consensus and replication
  // Resources and configuration
  // Requests
  // Messages and tasks
];
