id: unschedulable-workload
title: Workload cannot be scheduled
status: stable
severity: high
summary: A pod or task is never started, because no machine satisfies its requests and constraints or a quota forbids it.
sign: 'a pod stays pending: no machine or quota fits it'
aliases: [pod stuck in Pending, FailedScheduling, insufficient cpu, exceeded resource quota, unschedulable pod]
signals:
  - { signal: placement-refused, from: any, weight: 3 }
  - { signal: pod-unplaced, from: any, weight: 2 }
expects:
  - the pod is Pending with no node and no log, or its controller reports FailedCreate
  - the event names what each node lacks, or the quota with its used and requested amounts
  - running replicas are unaffected until they are replaced
contradicts:
  - the pod has a node, and fails while pulling its image or starting
  - it is scheduled within minutes, once the autoscaler has added a node
causes: [cascading-failure, throughput-collapse, latency-spike, quorum-loss, message-delay, milestone-skew]
confusable:
  - { pattern: limit-reached, tell: 'Ids, addresses and shards run out inside a running system; here the scheduler or a namespace quota refuses the workload.' }
  - { pattern: crash-loop, tell: 'A crashing pod has a node, restarts and a log; an unscheduled one has none of them.' }
collect:
  - the events of the pod, or of its ReplicaSet or Job if no pod exists
  - its requests, selectors, tolerations and volume zone, against what the nodes can allocate
  - the namespace's quota (kubectl describe quota) and the autoscaler's reason for adding no node
mitigations:
  - stop rollouts and drains, so that the running replicas stay
  - correct the request or constraint that the event names, add matching nodes, or raise the quota
  - leave room for a rollout's surge and for the loss of one node
verify:
  - the workload has all its replicas, and a rollout completes
  - lowered requests that now let pods be throttled or killed for memory
provoke: |
  # Test cluster only:
  kubectl create deployment big --image=nginx; kubectl set resources deployment big --requests=cpu=1000
  kubectl get events --field-selector reason=FailedScheduling
  # Expected: the new pod stays Pending with "Insufficient cpu", and the old one keeps running.
metrics: [pending pods and their age, desired against available replicas, used share of each quota]
alerts:
  - a pod has been unschedulable for 15 minutes. An autoscaler would have added a node by then.
incidents:
  - { title: 'Notebook pods stay Pending for lack of CPU', url: "https://github.com/operate-first/support/issues/832", system: JupyterHub }
  - { title: 'A pod stays Pending in a mostly idle cluster, because its only eligible node has too many pods', url: "https://github.com/Panfactum/stack/issues/129", system: Kubernetes }
false_positives:
  - pods that wait a few minutes for a new node or volume
cases:
  fires:
    - symptoms: The new pods are stuck in Pending, and the scheduler says insufficient cpu.
    - logs: '10:00:00 WARN FailedScheduling pod/api-1 0/3 nodes are available: 3 Insufficient memory.'
    - logs: '10:00:00 WARN FailedCreate Error creating: pods "api-9wq2r" is forbidden: exceeded quota: compute-resources'
  quiet:
    - symptoms: How do I add a toleration to the chart?
    - logs: '10:00:00 INFO Scheduled pod/api-1 Successfully assigned shop/api-1 to worker1'
  confusable:
    - symptoms: Every insert fails since the sequence of the table reached its maximum value.
      expect: limit-reached
