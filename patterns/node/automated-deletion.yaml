id: automated-deletion
title: Deletion by automation
status: stable
severity: critical
summary: A controller, pipeline or cleanup job deletes live resources, because its desired state is empty, incomplete or wrongly scoped.
sign: a controller or cleanup job removed live resources
aliases: [accidental prune, cascading delete, GitOps deleted everything, terraform destroyed production, runaway cleanup]
signals:
  - { signal: resources-deleted, from: culprit, weight: 3 }
expects:
  - the resources do not exist any more, as opposed to being unhealthy, and many went within seconds
  - the audit log names a service account as the one who deleted them
  - just before, the tool's source (repository, state, inventory) failed, was empty or was renamed
contradicts:
  - the objects still exist, and only their processes are down
  - the audit log shows that a person deleted them
causes: [cascading-failure, dns-failure, node-crash, quorum-loss, message-loss, orphaned-task]
confusable:
  - { pattern: dns-failure, tell: 'The name of a deleted service does not resolve either; check whether the service still exists.' }
  - { pattern: planned-eviction, tell: 'An evicted pod is replaced by its controller; here the owning object itself is gone.' }
collect:
  - the audit log of the delete calls, with their identity and time
  - the tool's log and plan for that run, including info lines, and the desired state that it computed
  - owner references, finalizers and reclaim policies of what is left
mitigations:
  - suspend the automation before restoring anything, or it deletes again
  - correct its source, recreate the resources, and restore their data from backups
  - protect what holds data (Prune=false, prevent_destroy, deletion protection), and make an empty or failed listing stop the run
verify:
  - a dry run deletes nothing, even when the source is unreachable
  - recreated resources with empty volumes, new addresses or new credentials
provoke: |
  # Test cluster only:
  mkdir m; for n in a b; do kubectl create configmap $n --dry-run=client -o yaml | kubectl label --local -f - app=x -o yaml > m/$n.yaml; done
  kubectl apply -f m --prune -l app=x; rm m/b.yaml; kubectl apply -f m --prune -l app=x
  # Expected: "configmap/b pruned", and exit status 0. The tool reports success.
metrics: [deletions per run and identity, number of managed resources]
alerts:
  - one run deletes more than a tenth of what the tool manages. Intended changes are rarely that large.
incidents:
  - { title: 'Argo CD prunes resources incorrectly', url: "https://github.com/argoproj/argo-cd/issues/15058", system: Argo CD }
  - { title: 'Pruning deletes StatefulSets to which an operator had copied the labels of their owner', url: "https://github.com/fluxcd/kustomize-controller/issues/410", system: Flux }
false_positives:
  - the intended removal of a preview environment or of expired data
cases:
  fires:
    - symptoms: Flux pruned the whole namespace after a folder was renamed.
    - logs: |-
        10:00:00 flux INFO garbage collection completed: Service/shop/db deleted
        10:00:09 api ERROR dial tcp: lookup db.shop.svc: no such host
  quiet:
    - symptoms: How do I enable pruning?
    - logs: 'aws_instance.preview: Destruction complete after 33s'
  confusable:
    - symptoms: Our CI jobs are killed halfway whenever the autoscaler scales down their node.
      expect: planned-eviction
