id: certificate-rotation
title: Botched certificate rotation
status: stable
severity: high
summary: Certificates or their CA were replaced, but some components still use or trust only the old ones, so they reject each other although every file is valid.
sign: valid certificates are rejected since a renewal
aliases: [CA rotation, certificate renewal outage, stale certificate in memory]
signals:
  - { signal: tls-failure, from: any, weight: 2 }
  - { signal: config-reloaded, from: any, weight: 1 }
expects:
  - rejections start at the time of the rotation, and only between old and new components
  - the served certificate differs from the file on disk, or its CA is not the one the peer trusts
  - restarting or reloading the component that holds the old certificate fixes it
contradicts:
  - no certificate, key or CA changed before the first rejection
  - components restarted since the rotation are also rejected
causes: [tls-auth-failure, quorum-loss, membership-flapping, cascading-failure]
confusable:
  - { pattern: tls-auth-failure, tell: 'An expired certificate was never rotated; in a botched rotation neither the old nor the new one has expired.' }
  - { pattern: clock-skew, tell: 'If a host reports the new certificate as "not yet valid", its clock is behind.' }
  - { pattern: version-skew, tell: 'If the error names protocols or ciphers and no CA, the versions differ.' }
collect:
  - the certificate each component serves (openssl s_client) and the file on disk
  - the trust bundle of each component, as loaded, and the time of its last start or reload
  - the log of the rotation, step by step
mitigations:
  - add both the old and the new CA to every trust bundle until the rotation is complete
  - reload or restart the components that still hold the old certificate
  - check names and addresses of the new certificate against the old one
  - rotate in three steps (trust both, replace certificates, drop the old CA) and verify each on all nodes before the next
  - make processes watch their certificate files, and alert on the age of the served certificate
verify:
  - every pair of components connects with the new certificate after a restart of each
  - 'unlisted clients that still trust only the old CA (monitor failed handshakes for a day)'
provoke: |
  # Two CAs: the server's certificate comes from the new one, and a client started earlier trusts only the
  # old one.
  for ca in old new; do openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj "/CN=$ca-ca" -keyout $ca.key -out $ca.pem; done
  openssl req -newkey rsa:2048 -nodes -subj /CN=localhost -keyout s.key -out s.csr
  openssl x509 -req -in s.csr -CA new.pem -CAkey new.key -CAcreateserial -days 30 -out s.pem
  openssl s_server -accept 8443 -cert s.pem -key s.key -quiet &
  openssl s_client -connect localhost:8443 -CAfile old.pem -verify_return_error < /dev/null   # refused
  cat old.pem new.pem > both.pem
  openssl s_client -connect localhost:8443 -CAfile both.pem -verify_return_error < /dev/null  # accepted
  # Expected: the first client cannot verify the certificate although it is valid, the second can.
metrics: [fingerprint and expiry date of the certificate served by each component, age of the loaded trust bundle, failed handshakes per pair of components, days until expiry]
alerts:
  - the served certificate differs from the one on disk for longer than the reload interval. The process serves the old one until it exits.
  - failed handshakes within an hour of a rotation. Stop the rotation before the next step.
incidents:
  - { title: 'Worker becomes unavailable after rotation because the kubelet was not restarted', url: "https://github.com/rancher/rancher/issues/18805", system: Rancher and Kubernetes }
  - { title: 'Renewed peer certificates do not name the addresses of the members', url: "https://github.com/etcd-io/etcd/issues/15740", system: etcd }
  - { title: 'API server complains of an expired certificate although all were renewed', url: "https://github.com/kubernetes/kubernetes/issues/102556", system: Kubernetes }
references:
  - { title: 'Rotating with an overlap, and applications that never reload their trust anchors', url: "https://github.com/RafPe/pod-certificate-signer/pull/110" }
  - { title: 'Reloading certificates in etcd', url: "https://github.com/etcd-io/etcd/issues/7576" }
false_positives:
  - a few failed handshakes while a rolling restart deploys the new certificate
cases:
  fires:
    - symptoms: The certificates were rotated, but some nodes still use the old one in memory and refuse the others until they are restarted.
    - symptoms: After the CA rotation half of the cluster trusts only the new authority and half only the old one.
  quiet:
    - symptoms: Wrong password for the database user.
    - symptoms: The process runs out of memory.
  confusable:
    - symptoms: A user name or password is wrong and the server answers with an authentication failure.
      expect: tls-auth-failure
