id: tls-auth-failure
title: TLS or authentication failure
status: stable
severity: high
summary: One component rejects another's certificate, password, token or cookie, so they cannot communicate although the network is fine.
sign: the peer is reached, but rejects a certificate or login
aliases: [certificate expired, TLS handshake failure, authentication failure, mTLS failure, cookie mismatch]
signals:
  - { signal: tls-failure, from: any, weight: 3 }
  - { signal: auth-failure, from: any, weight: 3 }
  - { signal: connection-reset, from: any, weight: 1 }
  - { signal: peer-unreachable, from: peer, weight: 1 }
stated:
  - signals: [tls-failure, certificate-rejected, auth-failure]
    culprit: common
    title: logins or TLS handshakes with <node> failed
    min_lines: 2
  - signals: [certificate-expiring]
    culprit: none
    title: <node> reported a certificate that expires soon
    risk: true
expects:
  - rejections start at one point in time and repeat with every reconnect
  - TCP connections succeed; the error comes after
  - one side logs the reason (expired, unknown authority, wrong password)
contradicts:
  - errors are timeouts or refused connections only
  - occasional failed user logins among many successful ones
  - the same two components talk to each other over the same port at that moment
causes: [quorum-loss, replication-lag, node-crash, crash-loop, cascading-failure, membership-flapping, network-partition, asymmetric-partition]
confusable:
  - { pattern: clock-skew, tell: 'If only one host finds the certificate expired or not yet valid, look at its clock.' }
  - { pattern: network-partition, tell: 'In a partition the TCP connection fails.' }
  - { pattern: dns-failure, tell: 'A name that resolves to another host presents a certificate for the wrong name.' }
  - { pattern: certificate-rotation, tell: 'If certificates or their CA were replaced just before, and some components use the new and some the old, the rotation is the cause.' }
collect:
  - validity, issuer and names of the certificate that is served (openssl s_client)
  - what was rotated or deployed just before the first rejection
  - the reason logged by the rejecting side
mitigations:
  - read the reason logged by the rejecting side
  - install the correct certificate, CA or secret on the faulty node and reload it
  - when rotating, trust the old and new CA on all nodes first, then replace certificates
  - monitor expiry dates
advice:
  lasting: read the reason logged by the rejecting side, and compare the certificate or secret of <node> with that of a working member
  over:
    - find what changed in the certificates or secrets of <node> at <time>, and whether other nodes will be affected
    - when rotating, trust the old and new CA or secret on all nodes first, then replace them
    - monitor expiry dates
reasons:
  - signal: key-unreadable
    title: '<node> cannot read its own certificate or key'
    over: find what changed the certificate or key files of <node> at <time>, and whether other nodes will be affected
    advice:
      - check that the certificate and key files of <node> exist, are readable by its user, are intact and match (openssl x509, openssl pkey)
      - keep the last working files, and validate new ones before a reload
  - signal: certificate-expired
    title: '<title>: a certificate has expired'
    advice:
      - check the expiry date of the certificate of <node> (openssl x509 -enddate); renew it and reload if not yet done
      - 'check the expiry dates on all other nodes: certificates issued together expire together'
      - alert on expiry dates
  - signal: name-not-certified
    title: '<title>: a certificate does not match the host name'
    advice:
      - compare the names in the certificate of <node> (openssl x509 -ext subjectAltName) with the name or address in the error
      - reissue it with that name, or connect by a name that it lists; do not disable verification
  - signal: certificate-rejected
    title: '<title>: invalid certificate'
    advice:
      - compare the issuer, names and dates of the certificate of <node> with what the other end trusts
      - when rotating, trust the old and new CA on all nodes first, then replace certificates
  - signal: tls-to-plain
    mostly: true
    title: '<title>: one end does not use TLS'
    advice:
      - check what listens on that port of <node>, and whether both ends are configured for TLS (scheme, port, a proxy in between); the certificates are not at fault
  - signal: no-access-rule
    mostly: true
    title: '<title>: no access rule allows it'
    advice:
      - compare the address and user in the error with the access rules (pg_hba.conf, the account's allowed hosts); check whether the address of <node> has changed
      - add the rule and reload; the password was never checked
  - signal: token-expired
    mostly: true
    title: '<title>: a token has expired'
    advice:
      - find why the token or key of <node> was not renewed in time, and issue a new one
      - 'compare the clocks of both ends: a new token looks expired to a host whose clock is ahead'
  - signal: cluster-secret-differs
    mostly: true
    title: '<title>: the cluster secret does not match'
    advice:
      - compare the cluster's shared secret (cookie, gossip key) on <node> with that of the other members, by its checksum
      - when rotating, install the new secret on all members before any uses it
  - signal: password-rejected
    mostly: true
    title: '<title>: wrong credentials'
    advice:
      - compare the user and password that the client sends with those on the server; start at <node>, and find out which changed last
      - after a rotation, restart or reload whatever read the old password at startup
  - signal: host-blocked
    title: '<title>: the server has blocked that address'
    advice:
      - find what aborts handshakes from the address in the error (a health check that only opens the port, a bad link); then flush the host cache of the server that <node> calls
      - the password is not at fault; raising max_connect_errors only delays the next block
  - signal: right-lacking
    mostly: true
    title: '<title>: a permission is missing'
    advice:
      - compare the permissions that the denied requests at <node> need with the user's grants (roles, ACLs); the login itself works
      - 'find out what changed last: the grants, or a release that needs more of them'
verify:
  - each pair of components authenticates after both are restarted
  - checks loosened or secrets shared as a workaround; old credentials that still work
provoke: |
  # A server whose certificate expired a day ago (created with libfaketime), and a client that checks it.
  faketime '2 days ago' openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=node1 -keyout key.pem -out cert.pem
  openssl s_server -accept 8443 -cert cert.pem -key key.pem -quiet &
  openssl s_client -connect localhost:8443 -CAfile cert.pem -verify_return_error < /dev/null
  # Expected: TCP connects, then "certificate has expired"; the server logs the client's alert. For a
  # wrong password: start one node with another cluster cookie or replication password and watch both
  # sides; only the rejecting side logs the reason.
metrics: [failed handshakes per peer, days until certificate expiry, failed logins per component]
alerts:
  - a certificate expires within 14 days. That leaves time for a rotation in working hours.
  - more than ten rejected handshakes or logins a minute between two components. They retry with the same credential and will not recover on their own.
incidents:
  - { title: 'Failed to verify client certificate, it has expired or is not yet valid', url: "https://github.com/etcd-io/etcd/issues/15740", system: etcd }
  - { title: 'Two etcd members unhealthy, certificate expired or not yet valid', url: "https://github.com/kubernetes/kubeadm/issues/2177", system: Kubernetes }
  - { title: 'Certificates expired, cluster down', url: "https://github.com/kelseyhightower/kubernetes-the-hard-way/issues/711", system: Kubernetes }
references:
  - { title: 'Log lines of rejected connections in etcd', url: "https://github.com/etcd-io/etcd/issues/15740" }
false_positives:
  - password guessing from the internet against a public port
  - load balancer probes that close the connection during the handshake
cases:
  fires:
    - symptoms: The certificates of the cluster have expired and the members reject each other.
    - logs: |-
        10:00:00 node-1 remote error: tls: bad certificate
        10:00:01 node-1 x509: certificate has expired or is not yet valid
  quiet:
    - symptoms: The link between the sites is slow.
    - symptoms: The configuration has a typo.
  confusable:
    - symptoms: Packets between the two zones are dropped and the nodes lost contact.
      expect: network-partition
