import { authentication } from './authentication.ts';
import { availability } from './availability/availability.ts';
import { backlog } from './backlog.ts';
import { clockSkew } from './clock-skew.ts';
import { leadership } from './consensus/leadership.ts';
import { quorumLoss } from './consensus/quorum-loss.ts';
import { splitBrain } from './consensus/split-brain.ts';
import { contention } from './contention.ts';
import { delivery } from './delivery.ts';
import type { Detector } from './detector.ts';
import { dns } from './dns.ts';
import { identity } from './identity.ts';
import { idleWorker } from './idle-worker.ts';
import { limits } from './limits.ts';
import { load } from './load.ts';
import { memory } from './memory.ts';
import { release } from './release.ts';
import { replication } from './replication.ts';
import { requests } from './requests.ts';
import { sharedState } from './shared-state.ts';
import { storage } from './storage.ts';
import { supervisor } from './supervisor.ts';
import { actors } from './tasks/actors.ts';
import { tasks } from './tasks/tasks.ts';

/** All detectors, those for the most common and gravest faults first: the last are skipped if time runs out. */
export const DETECTORS: readonly Detector[] = [
  // Nodes and their resources
  availability,
  supervisor,
  storage,
  memory,
  limits,
  clockSkew,
  // Consensus and replication
  quorumLoss,
  splitBrain,
  leadership,
  idleWorker,
  replication,
  sharedState,
  identity,
  // Configuration
  authentication,
  dns,
  release,
  // Requests
  requests,
  load,
  // Messages and tasks
  delivery,
  backlog,
  contention,
  actors,
  tasks,
];
