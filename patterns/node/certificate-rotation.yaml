id: certificate-rotation
title: Botched certificate rotation
status: stable
severity: high
summary: Certificates or their CA were replaced, but some components still use or trust only the old ones, so they reject each other although every file is valid.
aliases: [CA rotation, certificate renewal outage, stale certificate in memory]
symptoms:
  - certificates were rotated and some nodes still use the old one
  - renewed certificate is on disk but the process serves the old one
  - process must be restarted to load the new certificate
  - after the CA rotation old and new nodes refuse each other
  - unknown authority after the certificates were renewed
  - node unavailable after rotating certificates
  - new certificate lacks a name or address that the old one had
  - only components that were not restarted fail after the renewal
  - automatic renewal of certificates did not run
  - half of the cluster trusts the new CA and half the old one
  - trust bundle does not contain the new authority yet
  - since the certificates were renewed some nodes refuse the others
  - new certificate authority is not known everywhere
  - renewed file is in place, the process still uses the old one
  - automatic renewal did not reach one service
  - the certificate was replaced on half of the machines
accounts:
  - Since the night on which the certificates were renewed the nodes do not trust each other.
  - The new cert is on the disk but the server still presents the old one.
  - It worked for exactly one year. Today nobody can connect.
  - We replaced the CA and half of the agents still have the old bundle.
  - The webhook is refused since cert-manager issued a new certificate for it.
  - After rotating the secret one of the services has to be restarted by hand, or else it keeps using the former key.
  - kubectl says that the certificate has expired or is not yet valid, and the whole control plane is dead.
  - The renewal went through on two of three nodes; the third can't join.
  - The root certificate ran out over the weekend and all devices went offline.
  - Renewed with Let's Encrypt, reload forgotten, and now browsers complain.
  - The certificates of the kubelet were not renewed automatically and the node went missing.
  - A pinned key was not updated when the certificate changed.
  - Everything with TLS broke at midnight UTC.
  - The old intermediate was removed before all clients knew the new one.
  - kubeadm certificates expired after a year and the kubelets can't talk to the API server.
  - After replacing the certificates the connectors need a restart as they only read the file at start.
  - cert-manager renewed the secret; the pod still serves the old one and clients get "certificate has expired".
  - We changed the CA for the cluster one node at a time and the old and the new ones refuse each other.
  - 'x509: certificate has expired or is not yet valid: current time is after yesterday''s date.'
  - The caBundle of the webhook does not match its new certificate.
  - Broker certificates were rotated, the truststore of the consumers was not.
  - 'All remote agents went offline in the same minute: the root they trust had expired.'
  - 'etcd peers reject each other since the renewal, tls: bad certificate.'
  - The service mesh workload certificates aren't refreshed after 24 hours and the sidecars return 503.
  - After rotating the signing keys old tokens are invalid and everyone is logged out.
  - The renewal job failed silently for two months and today it ran out.
  - The intermediate is missing in the new chain file.
  - The new key was deployed, but half of the pods still have the old secret mounted.
  - After we had changed the certificates some services refuse the others.
  - One component still has the old authority in its list.
  - It has been a year since the installation and suddenly nothing trusts anything.
  - New certificate on the server, old fingerprint in the client.
  - The renewal was automatic, the reload wasn't.
  - Half of the fleet got the new root, and the halves don't accept each other.
  - The files are valid, the process has the expired ones in its memory.
  - Since last night's renewal the agents are rejected.
  - The new certificate has another issuer than the one the partners know.
  - The files were replaced in the night while our music server was running. Musicians now get a warning page until I restart it.
  - The tool says that it was renewed today. In the browser I still see the date of the previous one.
  - All is well until January, according to the renewal log. Visitors have been told since this morning that our page expired today.
  - After a reload Apache presents the former one; only a full restart makes it take the new file.
  - We renewed them as told in the mail, and a week later none of the runtimes could be managed any more. Nobody had restarted them.
  - The automatic renewal at three went well, it says. At noon customers call about a warning; after "restart nginx" it's gone.
  - The monthly cron job reports success every time. Yet viewers can't open the stream since today, and a reboot of the machine cures it.
  - The panel lists a fresh date for all my domains, and half of them are refused by Chrome with "date invalid".
  - A new self-signed one was generated and root got a mail about it, but the admin page goes on with the old until it's restarted.
  - To get the new certificate in use I must restart, and each time I cut off everybody who is downloading.
  - The agents got the manager's authority when they were enrolled and never again. We're about to replace it, and then none will be able to call in.
  - I exchanged the authority on the manager. Now every machine must be visited, as they can't even fetch the new one over a line they don't trust.
  - After rotating the CA of a customer's control plane, the admin file that we hand out is still the former and is "signed by an unknown authority".
  - The pod should renew its own certificate and hangs at that. I delete the secret by hand and it comes up.
  - 'Each time our validation service gets a fresh certificate the API server can''t call it for a while: "remote error: bad certificate".'
  - The secret is twenty minutes old, the webhook entry 49 days, and no model can be created, because the API server doesn't accept the service.
  - My test cluster was fine for months. Now nothing can be applied, and it talks of a date two weeks ago, though renewal is automatic.
  - 'All of a sudden every change is refused: the validation service still shows yesterday''s certificate.'
  - Every thirty days creating an ingress fails for a short time, always just after the controller's certificate was issued anew.
  - Exactly a year after the installation no virtual machine starts any more. There's a fresh certificate in the secret, the pod has been running since then.
  - Yesterday the certificate of my cloud was renewed. Browser and phone are fine, the program on the Mac doesn't trust it any longer.
  - Since the last renewal the storage box hands out a chain whose middle part is from the old issuer, and some programs refuse it.
  - Every lab that we have set up since Thursday fails the check, as the bundle we build still contains the previous intermediate.
  - My wallet warns every few days that the server's certificate has changed. I delete the stored one, and some days later it warns again.
  - The command line client hasn't been able to log in since they changed their key, while the web page works.
  - My little board with the fingerprint in its code stops updating every month or two, whenever the site gets a new certificate.
  - I rotated my chat server's certificate; the settings on my phone show the former fingerprint until I delete it.
  - I switched my camera to a new certificate. Firefox opens it, curl says that it can't find the local issuer.
  - With the kind of certificate that we get since the renewal the chat servers won't link up with each other, people can still connect.
  - Since we changed the issuer in the mesh, part of our services and the metrics give 503. The rest goes on as ever.
  - Everything runs for a day after the change; the first pod that is recreated then gets "bad certificate" from all the others.
  - I exchanged the trust anchor and the issuer. Six of the dashboards' pods are said to lack the current bundle, and one controller won't come up.
  - The secrets are replaced properly every day, and every day I have to restart two pods by hand, or they log "bad certificate".
  - The new one had been there for five hours when the old ran out. From that minute no pod could be created any more.
  - With the automatic exchange turned on, deployments work for a while and then each new pod is turned down by the injector.
  - We issued a new root and a new key for the mesh and applied them. The control plane pods didn't restart and no longer accept one another.
  - Since the upgrade issued new keys the policy checker is "signed by an unknown authority", and nothing that it has to check can be changed.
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
