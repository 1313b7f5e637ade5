id: dns-failure
title: Name resolution failure
status: stable
severity: high
summary: A host name cannot be resolved, or resolves to the wrong address, so connections are never attempted.
aliases: [DNS outage, unknown host, no such host, resolver failure]
symptoms:
  - no such host
  - temporary failure in name resolution
  - UnknownHostException
  - getaddrinfo ENOTFOUND
  - services cannot find each other by name
  - lookup times out in containers
  - service name not found after restart
  - resolver overloaded
  - node address by name no longer valid
  - name resolves to an old address
  - host name cannot be resolved
  - name does not resolve
  - lookup of a service name fails
  - DNS lookups time out
  - resolver does not answer
  - getaddrinfo fails
  - client keeps the old address after the DNS record changed
  - DNS answers are stale
  - coredns errors
  - service cannot be found by name
  - intermittent DNS resolution failures
  - DNS is down
  - name of a peer changes its address and is not looked up again
  - address of the restarted pod is not refreshed
  - lookup returns no records
  - SERVFAIL
  - name server times out
  - old IP address is cached
  - cannot resolve the service
  - headless service returns no address
  - resolution fails at start and is not retried
  - names inside the cluster cannot be looked up now and then
  - application does not find its database by name, by address it works
  - service name still points to the old address
  - lookups time out from some pods
  - could not translate host name
  - host not found after the name server was restarted
  - an outside address cannot be found from within containers, on the host it can
  - resolver returns nothing for one domain
  - brokers advertise a name that clients cannot resolve
  - five seconds delay on every first connection because of name lookup
  - new pods cannot find other services for a minute
  - record of the removed server is still returned
  - unknown host in the logs of all services
  - NXDOMAIN for a service that exists
  - SERVFAIL now and then
  - lookup times out on port 53
  - headless service record is missing after the restart
  - cluster dns is down and nobody finds anybody
  - pod cannot resolve the domain name of a service
accounts:
  - The host name isn't found from inside of the containers.
  - It works with the IP address but not with the name.
  - After the pod got a new address the others still go to the old one, as the name is cached.
  - Lookups sometimes take exactly five seconds.
  - The name server was down, and with it everything else.
  - Name or service not known.
  - Since the reboot nothing can be resolved.
  - Temporary failure in name resolution, only now and then.
  - The JVM keeps the first address it was given for all time.
  - Someone deleted a record in the zone and customers could not reach us.
  - The service name resolves to nothing until the pods are ready, but they wait for each other by name.
  - Workers say that they don't know the host redis.
  - getaddrinfo fails in the cluster, on my laptop it works.
  - The domain had expired.
  - ndots leads to five useless queries for each name and the resolver can't cope.
  - 'dial tcp: lookup postgres on 10.96.0.10:53: no such host.'
  - UnknownHostException for the broker's advertised name when I connect from outside.
  - EAI_AGAIN for a few requests out of a thousand.
  - CoreDNS pods were evicted and then no service could find another one.
  - The client resolves the name once at start; when the database moved to another address, it kept calling the old one.
  - On Alpine the name can't be resolved, on Debian it can.
  - The headless service returns no records for pods that aren't ready, and so the peers can't discover each other.
  - The container can't resolve the names of the other containers on the default bridge.
  - Resolution takes 5 seconds because of a lost UDP packet in conntrack.
  - nginx says "host not found in upstream" and won't start.
  - The TTL of the record is one day, so half of the users go to the old server.
  - Inside the VPN the internal zone isn't visible.
  - '/etc/resolv.conf was overwritten on reboot.'
  - Mongo replica set members can't be found by their host names after the move.
  - SERVFAIL for our own domain since the DNSSEC keys were changed.
  - The name isn't known.
  - It can't find the other server by its name.
  - The name leads to the wrong machine.
  - By number it works, by name it doesn't.
  - My program asks for its own computer's name and gets nothing when it runs in the container, outside it does.
  - Cloning a repository works in the emulated board at home. At the office git says it doesn't know github.com.
  - Eleven containers on one machine. Ten can fetch a web page, the eleventh says "could not resolve host" for each one.
  - From the CentOS image I can ping 8.8.8.8, and for google.com it says unknown.
  - Book covers can't be fetched, error -3. When I wrote 8.8.8.8 into resolv.conf they came.
  - The build stops at apt-get update as archive.ubuntu.com can't be found. "host archive.ubuntu.com" on the same server lists eight addresses.
  - Deployed by the playbook the service doesn't find our internal git.corp.lan; if I start the same image by hand it does.
  - 'lxc list shows an address for app-abc. "ping app-abc" from its neighbour: unknown host. A restart helps for a day or two.'
  - In the PHP shell composer can't download anything since it doesn't get an address for packagist.org. My Mac's browser opens it.
  - Since the desktop update one in ten builds breaks at downloading packages, because the host allegedly doesn't exist.
  - I moved the broker to another server and changed its entry. My solar box has been sending its data to the former address for a whole day.
  - The Wi-Fi was off for a moment, and afterwards my mail program went to the address that my server had the week before.
  - The provider swaps the addresses behind its name now and then. Our busy service never notices and fails from that moment until somebody restarts it.
  - At home my server has another address than from outside. When I change the network with my laptop, the session looks for it at the wrong one.
  - The partner moved to a new data centre on Sunday. Some of our calls still knock at the old one, others from the same process get through.
  - I changed the A record yesterday and your test still examines our former web server.
  - While the domain controller was rebuilt, the monitoring got the public address for an internal host, and it has kept to it ever since.
  - ZooKeeper was recreated and has another IP now. Kafka doesn't want to hear about it, though the name leads to the right one.
  - I pointed my proxy's name to the new server. The chat program says "connecting" until I close and open it.
  - The boat's data feed changed its address two months ago; my relay still tries the one that it learned on the day it was started.
  - A laptop got a new number in the private network, and its name takes my colleagues to the number that it had before.
  - Most calls between our services take twenty milliseconds, and a few take five seconds and twenty milliseconds.
  - 'Lately pods can''t get at the external database for some seconds: getaddrinfo runs into a timeout. The database''s own log is clean.'
  - The weather page works on my PC. In the cluster it only says "getaddrinfo EAI_AGAIN" and the weather service's name.
  - The example that calls a website every few seconds failed for the first minutes with EAI_AGAIN, and then all by itself it began to work.
  - The very first database pod asks for its colleagues by the service's name; the name exists only once a pod is ready, so it never is.
  - The page loads under the service's name. With nginx-02 in front of it curl says that it could not resolve the host.
  - I left out the port in my service, as I don't need one, and its name is now unknown everywhere in the cluster.
  - A new cluster by the book, and no pod finds cassandra by name, nor google.com for that matter, while the numbers answer.
  - My favourite comic site doesn't exist any more, says the browser since this morning!
  - With two of three internet providers your main page can't be found; cache and hydra under the same domain can.
  - All three addresses of my home network have been dead since breakfast. The entries at Cloudflare are as they always were.
  - Half of the players think that the forum is offline. With the number instead of the address it opens at once.
  - For three quarters of an hour neither your website nor the add-on store can be reached from either coast, and mails to you bounce as well.
  - I wanted to download the client, but the project's page is gone for me and for my colleague at another company. dig has no answer at all.
  - The documentation can still be read if I put its last known number into my hosts file, otherwise it's not there.
signals:
  - { signal: dns-failure, from: any, weight: 3 }
  - { signal: upstream-failed, from: client, weight: 1 }
  - { signal: request-failed, from: client, weight: 1 }
expects:
  - the name that fails is quoted in the error
  - calls to addresses that need no lookup still work
  - errors start and stop at the same time for all clients of one resolver
contradicts:
  - the address is resolved and the connection then fails
  - the same name is resolved at the same moment on the same host by another process
causes: [cascading-failure, retry-storm, latency-spike, connection-exhaustion, split-brain-recovery, network-partition, asymmetric-partition, node-crash, crash-loop, quorum-loss, replication-lag]
confusable:
  - { pattern: network-partition, tell: 'If all names fail on one host and its resolver is unreachable, the network of that host is the cause.' }
  - { pattern: node-crash, tell: 'Orchestrators remove the name of a crashed instance; then the crash is the cause.' }
  - { pattern: tls-auth-failure, tell: 'A name that resolves to the wrong host shows as a certificate for another name.' }
  - { pattern: partition-detection-delay, tell: 'If the name still resolves to a dead host, the record is stale and the resolver is healthy.' }
collect:
  - which names fail, from which hosts, with which resolver
  - the resolver's current responses (dig, nslookup) and its log
  - changes to zones, service discovery or search domains
mitigations:
  - query the resolver and the authoritative server directly to see which one fails
  - restart or bypass the failing resolver; use a cached address for a while
  - revert the last change to the zone or service discovery
  - cache with sensible TTLs and use more than one resolver
advice:
  lasting: from <node>, query the resolver and the authoritative server for the failing name (dig) to see which one fails; if neither responds, ping a peer by IP address, since a partitioned host cannot resolve names either
  over:
    - find what changed at <time> in the resolver, the zone or service discovery; the fault appeared on <node>
    - cache with sensible TTLs and use more than one resolver
findings:
  lookups-fail:
    score:
      base: 0.4
      repeats: 0.25
      sustained: 0.1
      severalObservers: 0.08
      errorLevel: 0.05
      infoOnly: -0.05
      duringMaintenance: -0.25
      severalNames: 0.05
      targetDown: -0.45
      contactLostFirst: -0.35
      sinceRestart: 0.3
      sinceFirstStart: -0.35
      exited: 0.25
    title:
      - DNS lookups from <observers> to <server> fail
      - <observers> cannot resolve <name>
      - <observers> cannot resolve names
    summary:
      - <lines>.
      - '<nameUnknown?>The DNS server answered that the name does not exist. It is wrong or unregistered, or its owner is down: a stopped container or pod has no DNS name.'
      - '<shared?>Lookups fail on several nodes at once, which points to something they share: the DNS server, its records or the network path to it.'
    advice:
      lasting:
        - <nameUnknown?>check whether the service named in these lines is running and ready, and read its log
        - <shared?>check the DNS server used by <observers> (see resolv.conf) and read its log
      over:
        - <nameUnknown?>check whether the service named in these lines was down at <time>, and read its log
        - <shared?>read the log of the DNS server used by <observers>, from <time> on
    against:
      targetDown: the node that was looked up was not running, and a stopped container or pod has no DNS name
      contactLostFirst: contact was lost before the first lookup failed
verify:
  - each client resolves each name it uses, against each resolver, at its usual rate
  - 'addresses pinned or cached as a workaround; remove them, or they break when the host moves'
provoke: |
  # Block the resolver's replies on one host; IP addresses still work. (Dropping the queries in OUTPUT
  # fails immediately, which simulates a refusal, not a silent resolver.)
  iptables -I INPUT -p udp --sport 53 -j DROP; iptables -I INPUT -p tcp --sport 53 -j DROP
  time getent hosts db.internal || echo 'no answer'; nc -zv 10.0.0.5 5432
  iptables -D INPUT -p udp --sport 53 -j DROP; iptables -D INPUT -p tcp --sport 53 -j DROP
  # An entire cluster (test cluster only):
  kubectl -n kube-system scale deployment coredns --replicas=0
  # Expected: calls by name hang for the resolver timeout (5 s per query, 20 s in all by default) and then
  # fail with the name in the error (EAI_AGAIN, "no such host", "Temporary failure in name resolution");
  # calls to addresses and open connections continue.
metrics: ['share of failed responses (coredns_dns_responses_total by rcode)', 'lookup latency (coredns_dns_request_duration_seconds)', cache hit rate, lookup errors seen by clients]
alerts:
  - more than 3% of responses are SERVFAIL for ten minutes. NXDOMAIN is normal with search domains, SERVFAIL is not.
  - p99 of lookups above 4 s. Clients time out at 5 s.
incidents:
  - { title: 'Unexplained DNS request timeouts from all pods', url: "https://github.com/kubernetes/kubernetes/issues/89686", system: Kubernetes }
  - { title: 'Lookups in an endless loop for names that do not exist overload the resolver', url: "https://github.com/coredns/coredns/issues/4470", system: CoreDNS }
  - { title: 'DNS intermittent delays of 5 s', url: "https://github.com/kubernetes/kubernetes/issues/56903", system: Kubernetes }
references:
  - { title: 'Alert rules of the CoreDNS mixin', url: "https://github.com/povilasv/coredns-mixin" }
false_positives:
  - names of peers that do not exist yet while a cluster forms
cases:
  fires:
    - symptoms: 'Lookups of the service name fail now and then: the host name cannot be resolved.'
    - logs: |-
        10:00:00 api ERROR getaddrinfo ENOTFOUND db.internal
        10:00:03 api ERROR dial tcp: lookup db.internal: no such host
  quiet:
    - symptoms: The database refuses connections.
    - symptoms: The certificate does not match.
  confusable:
    - symptoms: Hosts in two racks cannot reach each other since a switch failed.
      expect: network-partition
