/** Collects the facts from the snapshots among the inputs: the objects of a cluster, and thread dumps. */

import type { Cluster } from '#telemetry/system/objects/cluster';
import { firstReadyTimes } from '#telemetry/system/objects/pods';
import type { Observations } from '../../run/observations.ts';
import type { Question } from '../../run/question.ts';
import type { Run } from '../../run/run.ts';
import type { DumpFact } from './dumps.ts';
import type { ObjectFact } from './objects.ts';

export type StateFact = DumpFact | ObjectFact;

export interface StateFacts extends Observations<StateFact> {
  /** Whether a row was logged by a pod that is ready now, before the pod first became ready. */
  isBeforeReady(row: number): boolean;
}

const ONLY_MANIFESTS =
  'manifests only say what was intended; add the state (kubectl get all,endpoints,events -o yaml) or logs';

/** The checks are loaded only if there is something to check. */
export async function observeState(run: Run, question: Question): Promise<StateFacts> {
  const { system } = run.loaded.inputs;
  const { dumps } = run.aside;
  const { cluster } = system;
  const ofDumps =
    dumps.dumps.length > 0 ? (await import('./dumps.ts')).observeDumps(run, question) : undefined;
  const ofObjects = cluster && (await import('./objects.ts')).observeObjects(run, cluster, question);
  const blindSpot = ofDumps?.blindSpot ?? ofObjects?.find((fact) => fact.type === 'unresolved-policy')?.text;
  return {
    facts: [...(ofDumps?.facts ?? []), ...(ofObjects ?? [])],
    isBeforeReady: cluster ? beforeReady(run, cluster) : () => false,
    ...(blindSpot !== undefined && { blindSpot }),
    ...(cluster?.objects.length === 0 && cluster.intended.length > 0 && { blindSpot: ONLY_MANIFESTS }),
    gaps: [...system.gaps, ...dumps.gaps],
    warnings: [...system.warnings, ...dumps.warnings, ...(ofDumps?.warnings ?? [])],
    counts: { ...ofDumps?.counts, ...(cluster && { objects: cluster.objects.length }) },
  };
}

function beforeReady({ table, loaded }: Run, cluster: Cluster): (row: number) => boolean {
  const readyMsOf = firstReadyTimes(cluster, loaded.inputs.map);
  const byStream = loaded.nodes.byStream.map((name) => (name === undefined ? undefined : readyMsOf(name)));
  return (row) => table.timeOf(row) <= (byStream[table.stream[row] ?? 0] ?? -Infinity);
}
