/** Infers the state of Kubernetes objects that appear only in events, from the last event that changes the state. */

import type { ApiObject, ApiShape, ContainerStatus, ObjectEvent } from '#formats/objects/api-object';
import { isNamespaced } from '#formats/objects/kinds';

type State = (event: ObjectEvent) => Partial<ApiShape> | undefined;

const withContainer = (state: ContainerStatus['state']): Partial<ApiShape> => ({
  status: { phase: 'Running', containerStatuses: [{ name: '', ready: state?.running !== undefined, state }] },
});
const waiting: State = ({ reason, message }) =>
  withContainer({
    waiting: {
      reason: message.startsWith('Back-off restarting')
        ? 'CrashLoopBackOff'
        : /pull/i.test(message)
          ? 'ErrImagePull'
          : reason,
    },
  });
const node =
  (status: string): State =>
  ({ reason }) => ({ status: { conditions: [{ type: 'Ready', status, reason }] } });
const creating: State = ({ isWarning }) => ({
  status: { conditions: [{ type: 'ReplicaFailure', status: isWarning ? 'True' : 'False' }] },
});
const CONTROLLER = { FailedCreate: creating, SuccessfulCreate: creating };
const pending: State = () => ({ status: { phase: 'Pending' } });

/**
 * The state after each reason. `Unhealthy` is absent: no event says that a probe succeeds again, so it is the last
 * event of many pods that are fine.
 */
const STATES: Readonly<Record<string, Readonly<Record<string, State>>>> = {
  Pod: {
    FailedScheduling: pending,
    Scheduled: () => withContainer({ running: {} }),
    Started: () => withContainer({ running: {} }),
    Failed: waiting,
    BackOff: waiting,
    FailedMount: waiting,
    FailedAttachVolume: waiting,
    FailedCreatePodSandBox: waiting,
    Evicted: ({ reason, message }) => ({ status: { phase: 'Failed', reason, message } }),
    Killing: ({ message }) =>
      message.startsWith('Stopping container') ? { status: { phase: 'Succeeded' } } : undefined,
  },
  Node: { NodeNotReady: node('False'), NodeReady: node('True') },
  PersistentVolumeClaim: {
    ProvisioningFailed: pending,
    FailedBinding: pending,
    ProvisioningSucceeded: () => ({ status: { phase: 'Bound' } }),
  },
  ReplicaSet: CONTROLLER,
  StatefulSet: CONTROLLER,
  DaemonSet: CONTROLLER,
  Job: {
    ...CONTROLLER,
    Completed: () => ({ status: { conditions: [{ type: 'Complete', status: 'True' }] } }),
    BackoffLimitExceeded: ({ reason, message }) => ({
      status: { conditions: [{ type: 'Failed', status: 'True', reason, message }] },
    }),
  },
};

/** @param histories the events of each object, the oldest first */
export function objectsFromEvents(histories: readonly (readonly ObjectEvent[])[]): ApiObject[] {
  // A StatefulSet words its deletions differently, and creates the pod again under the same name.
  const deleted = new Set(
    histories
      .flat()
      .flatMap(({ reason, message }) =>
        reason === 'SuccessfulDelete' && message.startsWith('Deleted pod: ')
          ? message.split(' ').slice(2, 3)
          : [],
      ),
  );
  return histories.flatMap((events) => {
    const stateAfter = (event: ObjectEvent): ReturnType<State> => {
      const states = Object.hasOwn(STATES, event.kind) ? STATES[event.kind] : undefined;
      return states && Object.hasOwn(states, event.reason) ? states[event.reason]?.(event) : undefined;
    };
    // The containers of an evicted pod are stopped after the eviction.
    const last =
      events.findLast(({ reason }) => reason === 'Evicted') ?? events.findLast(stateAfter) ?? events.at(-1);
    if (last === undefined || deleted.has(last.name)) return [];
    const { kind, name, namespace, place } = last;
    const excerpts = [{ ...place, lines: [place.text] }];
    return {
      kind,
      metadata: { name, namespace: isNamespaced(kind) ? namespace : undefined },
      ...stateAfter(last),
      form: 'events',
      excerpts,
    };
  });
}
