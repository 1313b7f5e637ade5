# yaml-language-server: $schema=../signals.schema.json
# What schedulers, controllers and load balancers do to a workload, and settings that point to the wrong place.
- signal: workload-evicted
  summary: A platform removes a healthy machine or workload on purpose.
  tone: neutral
  about: either
  phrases:
    kubernetes:
      - 'evicting pod'
      - 'Evicted pod'
      - '{EvictionByEvictionAPI|PreemptionByScheduler}'
      - 'Preempted by ... on node'
      - 'in response to imminent node shutdown'
    cluster-autoscaler:
      - 'Scale-down: removing node'
      - 'deleting pod for node scale down'
    karpenter:
      - 'disrupting {nodeclaim|node}(s)'
      - '{disrupting|deprovisioning} via {consolidation|drift|expiration}'
      - '{SpotInterrupted|DisruptionTerminating}'
      - 'initiating delete from interruption message'
    aws:
      - 'Spot {interruption warning|Instance Interruption Warning|ITN received}'
      - 'Server.SpotInstanceTermination'
    gcp:
      - 'compute.instances.preempted'
    slurm:
      - 'CANCELLED ... DUE TO PREEMPTION'
    yarn:
      - 'Container preempted by scheduler'
  unless:
    # Refused evictions, empty machines, and evictions from a machine that is in trouble.
    - '{Cannot evict pod|error when evicting}'
    - '(0 pods)'
    - '{was low on resource|TaintManagerEviction}'
  cases:
    says:
      - 'evicting pod shop/api-7d9f'
      - '{"level":"INFO","message":"disrupting nodeclaim(s) via delete, terminating 1 nodes (3 pods)"}'
      - 'Message: Pod was terminated in response to imminent node shutdown.'
      - 'slurmstepd: error: *** JOB 812 ON gpu3 CANCELLED AT 2025-01-06T10:00:00 DUE TO PREEMPTION ***'
    silent:
      - 'error when evicting pods/"api-7d9f" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
      - '{"level":"INFO","message":"disrupting nodeclaim(s) via delete, terminating 1 nodes (0 pods)"}'
      - 'Scale-down: removing empty node worker-2'
      - 'cache: evicted 12 entries'

- signal: placement-refused
  summary: A scheduler has no room for a workload, or a quota forbids it.
  tone: neutral
  about: either
  phrases:
    kubernetes:
      - '<n>/<n> nodes are available:'
      - 'failed to fit in any node'
      - 'is forbidden: {exceeded|failed} quota'
      - 'Unable to schedule pod; no fit'
    cluster-autoscaler:
      - 'pod didn''t trigger scale-up'
    karpenter:
      - 'could not schedule pod'
    ecs:
      - 'unable to place a task because no container instance met'
    nomad:
      - 'failed to place all allocations'
    swarm:
      - 'no suitable node ('
    ray:
      - 'No available node types can fulfill resource request'
  cases:
    says:
      - 'Warning FailedScheduling default-scheduler 0/25 nodes are available: 2 Insufficient memory, 23 Insufficient cpu.'
      - 'Error creating: pods "api-9wq2r" is forbidden: exceeded quota: compute-resources'
      - '(service api) was unable to place a task because no container instance met all of its requirements.'
    silent:
      - '3/3 nodes are available'
      - '10/10 nodes are available'
      - 'pods "api-9wq2r" is forbidden: User "ci" cannot get resource "pods"'

- signal: resources-deleted
  summary: A controller or a deployment tool deletes something that it manages.
  tone: neutral
  about: either
  phrases:
    argocd:
      - '{msg="|"msg":"}Deleted application"'
      - 'Deleted Application "'
      - 'generated 0 applications'
      - '{msg="|"msg":"}Deleting resources"'
      - 'status: ''Pruned'''
    flux:
      - 'garbage collection completed: ... deleted'
      - 'uninstalled Helm release for deleted resource'
    terraform:
      - 'Destruction complete after'
      - 'Destroying\... [id='
    kubernetes:
      - 'deleteAllContent - namespace'
    external-dns:
      - 'Desired change: DELETE'
    elasticsearch:
      - 'MetadataDeleteIndexService ... deleting index'
  cases:
    says:
      - 'time="2025-01-06T10:00:00Z" level=info msg="Deleted application" app=argocd/web'
      - '{"level":"info","msg":"garbage collection completed: Deployment/test/podinfo deleted"}'
      - 'aws_instance.web: Destruction complete after 33s'
    silent:
      - 'level=info msg="generated 10 applications"'
      - 'garbage collection completed in 31 ms'
      - 'user 7 deleted application 4711'

- signal: session-unknown
  summary: An instance does not know the session that a client presents.
  tone: neutral
  about: either
  phrases:
    socketio:
      - 'Session ID unknown'
      - 'Invalid session <any> (further occurrences of this error'
    signalr:
      - 'No Connection with that ID'
    aspnet:
      - 'was not found in the key ring'
      - 'Validation of viewstate MAC failed'
    mcp:
      - 'No valid session ID provided'
      - 'Could not find session for ID'
    java:
      - '{ViewExpiredException|authorization_request_not_found}'
  cases:
    says:
      - '400 {"code":1,"message":"Session ID unknown"}'
      - 'CryptographicException: The key {a6ef5bc2} was not found in the key ring.'
      - 'WARNING Could not find session for ID: 5f1c'
    silent:
      - 'Session 0x100 expired, closing socket'
      - 'session id 5f1c created'

- signal: address-mistaken
  summary: An address is malformed, or leads to another server than the intended one.
  tone: neutral
  about: either
  phrases:
    go:
      - 'unsupported protocol scheme'
      - '{missing port|too many colons} in address'
      - 'http: no Host in request URL'
    python:
      - '{No connection adapters were found for|No scheme supplied}'
      - 'Could not parse SQLAlchemy URL'
    java:
      - 'MalformedURLException: no protocol'
    node:
      - 'ERR_INVALID_URL'
    kafka:
      - 'Invalid url in bootstrap.servers'
      - 'No resolvable bootstrap urls given'
    postgres:
      - '{database|role} <any> does not exist'
      - 'received invalid response to SSL negotiation'
    mysql:
      - 'Unknown database '''
    mongodb:
      - 'trying to access MongoDB over HTTP on the native driver port'
    kubernetes:
      - 'did you specify the right host or port'
    s3:
      - 'must be addressed using the specified endpoint'
      - 'the region <any> is wrong; expecting'
  unless:
    - 'does not exist, skipping'
  cases:
    says:
      - 'Get "api:8080/v1": unsupported protocol scheme "api"'
      - 'FATAL:  database "shop_prod" does not exist'
      - 'The connection to the server localhost:8080 was refused - did you specify the right host or port?'
    silent:
      - 'NOTICE:  database "scratch" does not exist, skipping'
      - 'ERROR:  relation "orders" does not exist'

- signal: loopback-refused
  summary: A client finds no server on its own machine, where an unset address points by default.
  tone: neutral
  about: either
  phrases:
    any:
      - 'ECONNREFUSED {127.0.0.1|::1}'
      - 'dial tcp {127.0.0.1|[::1]}:<n>: connect: connection refused'
      - 'connecting to {localhost|127.0.0.1}:<n>\. Connection refused'
      - 'Connection to {localhost|127.0.0.1}:<n> refused'
      - 'Connection refused: localhost/127.0.0.1'
    kafka:
      - '(localhost/127.0.0.1:<n>) could not be established'
  cases:
    says:
      - 'Error: connect ECONNREFUSED 127.0.0.1:5432'
      - 'Connection to node 2 (localhost/127.0.0.1:9094) could not be established. Broker may not be available.'
    silent:
      - 'Error: connect ECONNREFUSED 10.0.0.4:5432'
      - 'listening on 127.0.0.1:5432'

- signal: setting-missing
  summary: A process lacks a setting that it needs.
  tone: neutral
  about: self
  phrases:
    any:
      - 'missing required {environment variable|env var|configuration|setting}'
      - 'required environment variable ... {not set|missing}'
    spring:
      - 'Could not resolve placeholder'
    django:
      - 'ImproperlyConfigured'
    kubernetes:
      - 'CreateContainerConfigError'
      - 'couldn''t find key <any> in {Secret|ConfigMap}'
  cases:
    says:
      - 'IllegalArgumentException: Could not resolve placeholder ''db.url'' in value "${db.url}"'
      - 'Error: couldn''t find key password in Secret shop/db'
    silent:
      - 'environment variable LOG_LEVEL is not set, using info'

- signal: lock-queued
  summary: A database session waits for a lock that another session keeps.
  tone: neutral
  about: either
  phrases:
    postgres:
      - 'still waiting for <word> on {relation|transaction|tuple|advisory lock}'
      - 'canceling statement due to lock timeout'
      - 'holding the lock: ... Wait queue'
    mysql:
      - 'Waiting for {table metadata lock|table level lock|table flush}'
      - 'Lock wait timeout exceeded'
    sqlserver:
      - 'Lock request time out period exceeded'
    oracle:
      - '{ORA-00054|ORA-30006|enq: TX - row lock contention}'
  cases:
    says:
      - 'LOG:  process 29483 still waiting for AccessShareLock on relation 16386 of database 16385 after 1003.492 ms'
      - 'ERROR 1205 (HY000): Lock wait timeout exceeded; try restarting transaction'
    silent:
      - 'LOG:  process 29483 acquired ShareLock on transaction 812 after 3.1 ms'
      - 'ERROR:  deadlock detected'
