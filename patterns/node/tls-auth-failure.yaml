id: tls-auth-failure
title: TLS or authentication failure
status: stable
severity: high
summary: One component rejects another's certificate, password, token or cookie, so they cannot communicate although the network is fine.
aliases: [certificate expired, TLS handshake failure, authentication failure, mTLS failure, cookie mismatch]
symptoms:
  - certificate has expired
  - certificate signed by unknown authority
  - password authentication failed
  - TLS handshake errors between nodes
  - node cannot join after the secrets were rotated
  - nodes stopped trusting each other on the day a certificate ran out
  - nodes reject each other after the certificates were renewed
  - remote error bad certificate
  - unknown authority
  - replica cannot log in
  - cluster cookie or cluster id differs
  - expired certificates and no member can join
  - TLS handshake fails between nodes
  - bad certificate
  - x509 error
  - authentication fails between members
  - password or token is wrong and the replica cannot connect
  - certificates ran out
  - peers reject each other because of certificates
  - access denied after rotation of the secret
  - node cannot join because of a wrong cookie or key
  - permission denied by the cluster for the service account
  - handshake error
  - client certificate is rejected
  - peers cannot authenticate after a renewal
  - secret was changed on one side only
  - cluster key or cookie does not match
  - token expired and is not renewed
  - login of the replication user fails
  - CA is not trusted
  - hostname does not match the certificate
  - mutual TLS fails
  - unauthorized after the credentials were rotated
  - nodes with different passwords
  - a certificate ran out and the nodes do not talk to each other any more
  - cluster was switched off for a year and its certificates are no longer valid
  - password in the secret was changed and the service cannot log in
  - the agent is not allowed to talk to the server any more
  - x509 unknown authority between two nodes
  - every call returns unauthorized since this morning
  - handshake fails with the new node
  - connection attempt failed because the cookie differs
  - database refuses the operator's login
  - identity of the machine was not renewed in time
  - wrong password after the reinstall, the old data volume has another one
  - peer closes the connection during the TLS handshake
  - token of the worker has expired
  - replication user has no permission on the new master
  - nodes reject each other since the keys were exchanged
  - access denied for the exporter
  - certificate has expired or is not yet valid
  - WRONGPASS or NOAUTH after enabling authentication
  - SASL authentication failed between brokers
  - kubelet client certificate expired
  - 401 unauthorized from the registry of services
  - Erlang cookie mismatch
  - rotated secret is not known to the database
accounts:
  - The client can't log in though the password is correct.
  - The handshake fails with "bad certificate".
  - 'x509: certificate signed by unknown authority.'
  - After I switched on encryption the nodes can't talk with each other any more.
  - 'The replica is not allowed to connect: access denied.'
  - '401 for every request since the token was changed.'
  - The name in the certificate is not the one we connect to.
  - One side speaks plain text and the other one expects TLS.
  - The new member has a different shared secret and is turned away.
  - Kerberos ticket can't be obtained on one of the hosts.
  - The broker closes the connection right after it's opened since the user has no rights on the virtual host.
  - Pulling the image is forbidden, credentials are missing on the new machine.
  - 'SSL routines: wrong version number.'
  - No common cipher between the old client and the new server.
  - The service account isn't allowed to list the pods.
  - Replication stopped as the password of its user has been altered.
  - The API key was revoked and all the agents stopped working.
  - 'remote error: tls: bad certificate. The client certificate isn''t signed by the CA the server knows.'
  - NOAUTH Authentication required, after I set a password on the master, on the replicas.
  - SASL authentication failed for user admin.
  - 'Replica can''t sync: error connecting to master, access denied for user ''repl''.'
  - 'SSLHandshakeException: PKIX path building failed.'
  - 'RabbitMQ: connection attempt from disallowed node, the Erlang cookie is different.'
  - pg_hba.conf has no entry for the host of the new standby.
  - The pods get 403 Forbidden from the API since I changed the role.
  - The hostname doesn't match the subject alternative names.
  - 'tls: first record does not look like a TLS handshake. I had enabled TLS on one end only.'
  - Login works with the old driver, the new one uses another mechanism.
  - The keyfile differs on the third member and it isn't accepted into the replica set.
  - 'invalid token: the agent can''t register with the server.'
  - 'Docker can''t pull from the private registry: unauthorized.'
  - mTLS between services fails with "certificate required".
  - unable to verify the first certificate.
  - They don't accept each other's credentials.
  - The password was changed on one side only.
  - It isn't allowed in.
  - The certificate is refused.
  - Wrong key, no connection.
  - Our three database pods ran happily for three years; last night they all dropped each other and none of them can rejoin, although nothing had been deployed.
  - The registration database is still up, but no client can connect since the weekend, and I don't dare restart it because it would not come back.
  - The whole analytics cluster went down today. Replacing the master machines by fresh ones made it work again, apparently for exactly another year.
  - I followed the tutorial to the letter and the servers never form a cluster. The pem file shipped in the repository ended in February.
  - The bot registers fine and gets a key, then every message it tries to send with that very key comes back as "invalid agent token".
  - The router has not reported for hours. I can SSH into it, its agent runs, and each upload is answered with 401, even after I press rearm.
  - After upgrading the monitoring server the remote machines show up as unauthorized and deliver no data any more.
  - I wiped the server by mistake and set it up again at the same address. Only three of fifty machines come back, the others are turned away.
  - One office PC shows as offline though I can reach it. It keeps trying to enrol and is told that it must present the old device token, which it no longer has.
  - I deleted a switched-off laptop from the dashboard; now that it's back online it knocks every few seconds and the log fills with auth errors.
  - All the agents appear as offline in the chat room although their processes run. They were handed the browser's session key instead of their own.
  - I only changed the database user in the values file and upgraded; since then the replica manager can't log in to the primary.
  - Reinstalled the release under its former name, everything is green, yet the password printed by the installer is not accepted by the database.
  - The master is up, both slaves fail at the base backup because the login of the replication user is refused, even though the variable holds the right value.
  - After a minor upgrade of the chart the scanner can log in neither to its document store nor to its queue; the passwords had been generated anew.
  - The database pod started again after the rollback, but the web application is denied access with the password taken from the very same secret.
  - I kept the volumes and installed the chart afresh. Now none of the web pods can get into the old database.
  - Worked perfectly last evening. After a reboot the desktop client shows a grey icon and complains about the issuer, while the website opens without trouble.
  - Notes sync from the desktop and the server's page opens in the phone's browser, only the phone app refuses with "trust anchor not found".
  - Since I put my own company's key pair into the app, the status light stays yellow and it can't talk to its own background process.
  - The two PCs sync their task lists, the phone with keys copied from one of them is rejected by the server.
  - 'Creating the first resource fails: the server that answers identifies itself with the name of another operator that I have installed as well.'
  - 'The injected settings never arrive in my pods, and the hook''s log has one "remote error: tls: bad certificate" for each pod I create.'
  - The webhook pod never gets ready; each call to it ends with "server key missing" during the handshake.
  - Three brokers with identical settings and passwords can't form a quorum, each says that the other sent an unexpected request during the login.
  - After enabling user logins for the brokers, all of them start and then reject each other's connections.
  - The connector can't reach the brokers since I turned on logins; they say that the mechanism it offers is not among the enabled ones.
  - The admin command works against two of the nodes, the first one answers every request with an illegal login state.
  - Builds on workers that have been up for long get 403 from the image registry; a freshly started worker has no trouble with the same build.
  - The deploy step fails to log in although I renewed the publishing secret last month; it's the cluster's own login that ended after a year.
  - Our admin changed the registry password and from then on no new image versions are found, until somebody restarts the updater.
  - 'Every build gets as far as uploading the image and then stops: unable to validate token. The password field isn''t empty.'
  - The mirror pods don't start since they have no login for the new proxy from which they are to fetch their image.
  - Restored the cluster into a new namespace, and the two standbys can't attach as the database doesn't take the password from the new secret.
  - 'A plain install with no options at all: the identity server crashes because its own bundled database won''t let its user in.'
  - Each time Windows starts, the desktop client has forgotten that I allowed our server's home-made certificate, and no files are transferred.
  - The admission hook doesn't come up, it says no certificate file was set, so pods that ask for the card are never changed.
  - Our log shipper pauses and resumes all day with "authentication failure", yet some of the lines do arrive in the search index.
  - In the middle of a session the worker's key stops being valid, because some other process signed up under the same name.
  - 'The broker resource can''t be created: the cluster calls the operator''s hook and doesn''t trust what it presents, though I can open the port by hand.'
signals:
  - { signal: tls-failure, from: any, weight: 3 }
  - { signal: auth-failure, from: any, weight: 3 }
  - { signal: connection-reset, from: any, weight: 1 }
  - { signal: peer-unreachable, from: peer, weight: 1 }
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
findings:
  rejected:
    score:
      base: 0.21
      repeats: 0.05
      sustained: 0.07
      severalObservers: 0.05
      errorLevel: 0.05
      infoOnly: -0.05
      duringMaintenance: -0.6
      attempts: 0.42
      betweenNodes: 0.14
      badCertificate: 0.15
      fromOutside: -0.6
      afterOutage: -0.35
    title:
      - <what> between <node> and <others> are rejected
      - <what> on <node> are rejected
    summary:
      - <lines>.
      - <!others?>No line names another node with a log; look for a shared key or secret.
    against:
      fromOutside: the rejected clients are unknown addresses, as in a scan or password guessing
      afterOutage: the rejections are one short burst at the end of an outage
      duringMaintenance: the rejections occurred while a node was starting or stopping
  forbidden:
    score:
      base: 0.35
      repeats: 0.15
      sustained: 0.1
      severalObservers: 0
      errorLevel: 0.05
      infoOnly: -0.1
      duringMaintenance: -0.2
    title: requests on <node> are denied for lack of permission
    summary:
      - <lines>.
  rejected-requests:
    score: { base: 0.6 }
    title: <server> rejects requests as unauthorized (<status>)
    summary: <during>, <count> of <among> requests in the log of <reporter> got status <status>, under normal load.
    advice:
      lasting: find which key, token or permission expired or changed at <time>, on <server> or its callers
      over: find which key, token or permission expired or changed at <time>, on <server> or its callers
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
