id: planned-eviction
title: Planned eviction
status: stable
severity: medium
summary: The platform removes healthy machines or pods on purpose (scale-down, consolidation, drain, preemption), and the work on them is lost.
sign: a drain, scale-down or preemption ends healthy work
aliases: [spot interruption, preemption, node consolidation, autoscaler scale-down, node drain, voluntary disruption]
signals:
  - { signal: workload-evicted, from: any, weight: 3 }
  - { signal: node-cordoned, from: any, weight: 1 }
expects:
  - the process gets SIGTERM (exit code 143) with no error of its own before it
  - all pods of one machine end together, and the machine is cordoned or gone afterward
  - an autoscaler, an upgrade or the cloud provider names that machine just before
contradicts:
  - the container ended as OOMKilled or with a stack trace, or restarted in the same pod
  - the kubelet evicted it because the machine was low on memory or disk
causes: [node-crash, orphaned-task, quorum-loss, leader-election-churn, membership-flapping, cascading-failure, message-loss, message-duplication, throughput-collapse, unschedulable-workload]
confusable:
  - { pattern: node-crash, tell: 'A crash comes unannounced; an eviction is preceded by a cordon, an event or a termination notice.' }
  - { pattern: memory-exhaustion, tell: 'An eviction for memory pressure says that the node was low on a resource; a planned one names an autoscaler, a drain or a preemption.' }
collect:
  - the events of the pod and its node, and the pod's DisruptionTarget condition
  - the log of the autoscaler or upgrade controller, and the provider's interruption notices
  - the disruption budget and the termination grace period of the workload
mitigations:
  - exempt work that cannot move (karpenter.sh/do-not-disrupt, safe-to-evict "false"), or run it on on-demand machines
  - add a PodDisruptionBudget, and spread the replicas over machines
  - checkpoint or hand over work on SIGTERM, within the grace period
verify:
  - a drain of a machine under load loses no request and no job
  - budgets and exemptions that now block upgrades and scale-down
provoke: |
  # Test cluster only:
  kubectl create job long --image=busybox -- sleep 600; kubectl wait --for=condition=Ready pod -l job-name=long
  kubectl drain --ignore-daemonsets "$(kubectl get pod -l job-name=long -o jsonpath='{.items[0].spec.nodeName}')"
  # Expected: "evicting pod", and the job starts over in a new pod.
metrics: [evictions by reason and workload, lifetime of machines]
alerts:
  - one job or quorum member is evicted twice within its usual run time. At that rate it may never finish.
incidents:
  - { title: 'Consolidation evicts pods that have just started', url: "https://github.com/aws/karpenter-provider-aws/issues/3594", system: Karpenter }
  - { title: 'Consolidation terminates machines whose pods are marked do-not-evict', url: "https://github.com/aws/karpenter-provider-aws/issues/4758", system: Karpenter }
false_positives:
  - evictions of stateless replicas that no client notices
cases:
  fires:
    - symptoms: Our CI jobs are killed halfway whenever the autoscaler scales down their node.
    - logs: |-
        10:00:00 autoscaler INFO Scale-down: removing node worker-3, utilization 0.31
        10:00:01 events INFO pod/render-4 deleting pod for node scale down
        10:00:33 queue ERROR render-4: connection reset by peer
  quiet:
    - symptoms: I drained the node, patched it and put it back to work.
    - logs: '10:00:00 drain INFO evicting pod shop/api-7d9f'
  confusable:
    - logs: '10:00:00 kernel: Out of memory: Killed process 812 (java)'
      expect: memory-exhaustion
