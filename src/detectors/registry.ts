import { availability } from './availability/availability.ts';
import { clockSkew } from './clock-skew.ts';
import { leadership } from './consensus/leadership.ts';
import { quorumLoss } from './consensus/quorum-loss.ts';
import { splitBrain } from './consensus/split-brain.ts';
import type { Detector } from './detector.ts';
import { identity } from './identity.ts';
import { idleWorker } from './idle-worker.ts';
import { replication } from './replication.ts';

/** All detectors. Their order does not matter. */
export const DETECTORS: readonly Detector[] = [
  availability,
  clockSkew,
  // Processes
  // Consensus and replication
  quorumLoss,
  splitBrain,
  leadership,
  idleWorker,
  replication,
  identity,
  // Resources and configuration
  // Requests
  // Messages and tasks
];
