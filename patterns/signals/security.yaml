- signal: auth-failure
  summary: A component refused another's password, token, cookie or key.
  tone: bad
  about: peer
  phrases:
    any:
      - '{denying|denied} connection from'
      - '{access denied|refused|rejected} ... check {password|the password|your password}'
      - 'authentication {failed|failure|error|required|denied|refused|rejected|unsuccessful}'
      - 'failed to authenticate'
      - 'could not authenticate'
      - 'unable to authenticate'
      - 'not authenticated'
      - '{unauthenticated|SaslException|SaslAuthenticationException|AuthenticationException|AuthenticationFailed|AuthenticationError|GSSException|ExpiredTokenException|unauthorised}'
      - 'auth failed'
      - 'authorization failed'
      - 'authorisation failed'
      - 'auth failure'
      - 'sasl failure'
      - 'auth error'
      - 'SASL error'
      - 'login {failed|failure|incorrect|denied|refused}'
      - 'invalid {authentication|login|credentials|password|user|token|signature|secret|credential}'
      - '{bad|wrong|incorrect|rejected} credentials'
      - 'incorrect password'
      - '{wrong|bad} password'
      - 'wrong key'
      - 'wrong secret'
      - 'invalid username or password'
      - 'bad username or password'
      - 'invalid user name or password'
      - 'bad user name or password'
      - 'username-password pair'
      - 'password has expired'
      - 'token has expired'
      - 'token is invalid'
      - 'token is expired'
      - 'credentials expired'
      - 'password expired'
      - 'token expired'
      - 'expired token'
      - '{invalid|incorrect} api key'
      - '{invalid x-api-key|invalid_api_key}'
      - '{wrong|invalid|expired|bad} jwt'
      - 'wrong token'
      - 'invalid {client id|client secret|secret id|access key|bearer token|session token}'
      - 'password does not match'
      - 'signature does not match'
      - 'signature verification failed'
      - 'credentials have expired'
      - '401 Unauthorized'
      - '401 Client Error'
      - 'does not indicate success: 401'
      - 'status code 401'
      - 'responded with status 401'
      - 'answered 401'
      - 'HTTP 401'
      - '{gave|got|returned|received|said|replied} 401'
      - '{->|=>} 401'
      - 'api key {expired|has expired|revoked|rejected}'
      - '{access key|api key|secret key|credential|token} <any> {has expired|is expired|has been revoked|is revoked|is disabled}'
      - 'SASL authentication failed'
      - 'Kerberos authentication failed'
      - 'SASL handshake failed'
      - '{refused:|disconnected,|client} not {authorised|authorized}'
      - 'access denied for user'
      - 'authorization violation'
      - 'authentication was refused'
      - 'credentials rejected'
      - 'token rejected'
      - 'credential rejected'
      - 'credentials were rejected'
      - '{password|key|secret|cookie} mismatch'
      - 'passwords do not match'
      - 'no such user'
      - 'incorrect user'
      - 'unknown user'
      - 'user not found'
      - 'no password supplied'
      - 'wrong user or password'
      - 'permission denied (publickey'
      - 'invalid shared secret'
      - 'shared key mismatch'
      - 'shared secret mismatch'
      - 'unauthorized access'
      - 'failed authentication'
      - 'failed login'
      - 'login has failed'
      - 'login attempt failed'
      - '{password|secret} is {wrong|incorrect}'
      - 'password incorrect'
      - 'credentials invalid'
      - 'token invalid'
      - 'token was rejected'
      - 'bad key'
      - 'access token expired'
      - 'handshake rejected: auth'
      - 'bind failed: invalid credentials'
      - 'unauthenticated request'
      - 'wrong {authentication|signature|digest|shared secret}'
      - 'bad signature from'
      - 'ticket has expired'
      - 'ticket expired'
      - '{BADSIG|BADKEY}'
      - 'failed to verify TSIG'
      - '{rejected|refused}: unknown {device|key|identity|fingerprint}'
      - ': 401; response'
      - 'due to error 401'
      - '{api key|access key|api token} <any> {is not allowed|is not valid|is invalid|is unknown|is not enabled}'
      - '{server|peer|remote|broker} denied access'
      - '{authentication|auth} {for|to|with} <any> failed'
      - 'authentication for user <any> failed'
    vault:
      - 'invalid role or secret ID'
    etcd:
      - 'etcdserver: invalid auth token'
      - 'invalid auth token'
      - 'etcdserver: authentication failed, invalid user ID or password'
    postgres:
      - 'password authentication failed for user'
      - 'Peer authentication failed for user'
      - 'no pg_hba.conf entry for'
      - 'pg_hba.conf rejects'
      - 'role "<any>" is not permitted to log in'
    mysql:
      - 'is blocked because of many connection errors'
      - 'Access denied for user'
      - 'ER_ACCESS_DENIED_ERROR'
    redis:
      - 'NOAUTH Authentication required'
      - 'WRONGPASS'
      - 'MASTER aborted replication with an error: NOAUTH'
      - 'Unable to AUTH to {MASTER|PRIMARY}'
    rabbitmq:
      - 'Connection attempt from disallowed node'
      - 'ACCESS_REFUSED'
      - 'login was refused using authentication mechanism'
      - 'invalid challenge reply'
      - 'Authentication failed (rejected by the remote node), please check the Erlang cookie'
      - 'PLAIN login refused'
      - 'cookie mismatch'
      - 'Connection attempt from node <peer> rejected'
      - 'login refused'
    nats:
      - '{Publish|Subscription} Violation - User'
      - 'Permissions Violation for {Publish|Subscription}'
      - 'Authorization Violation'
      - 'authentication timeout'
      - 'User Authentication Expired'
    mongodb:
      - 'SCRAM authentication failed'
      - 'Authentication failed","attr"'
      - 'storedKey mismatch'
    kafka:
      - 'SASL_AUTHENTICATION_FAILED'
      - 'Failed authentication with'
      - 'Authentication/Authorization failed'
    elasticsearch:
      - 'unable to authenticate user'
      - 'missing authentication credentials'
      - 'security_exception'
    kubernetes:
      - 'Unable to authenticate the request'
      - 'the server has asked for the client to provide credentials'
      - 'unauthorized: authentication required'
    consul:
      - 'Permission denied: token with AccessorID'
      - 'ACL not found'
      - 'No installed keys could decrypt the message'
    corosync:
      - 'Unable to decrypt packet from <peer>'
      - 'Digest does not match. Check crypto key'
      - 'Received message has invalid digest'
      - 'Invalid packet data'
    ceph:
      - 'verify_authorizer could not decrypt'
      - 'verify_authorizer_reply bad nonce'
      - 'cephx: verify_reply couldn''t decrypt'
    mosquitto:
      - 'disconnected, not authorised'
      - 'Connection Refused: not authorised'
    cassandra:
      - 'Provided username <any> and/or password are incorrect'
    # A password that a server or its embedded broker calls invalid, after the name of the user.
    activemq:
      - 'or password is invalid'
      - 'password is invalid'
      - 'password is incorrect'
    # Result 49 of LDAP is invalidCredentials (RFC 4511, 4.1.9); tag 97 is the answer to a bind.
    openldap:
      - 'RESULT tag=97 err=49'
      - 'bind_s failed (49)'
      - 'Invalid credentials (49)'
    frr:
      - 'ospf_check_md5 checksum mismatch'
      - 'ospf_check_auth: ... mismatch'
    kerberos:
      - 'Decrypt integrity check failed'
      - 'Integrity check on decrypted field failed'
      - '{Preauthentication|Pre-authentication} failed'
      - 'Pre-authentication information was invalid'
      - '{Client|Server} not found in Kerberos database'
    nomad:
      - 'node secret ID does not match'
    aws:
      - 'The security token included in the request is {expired|invalid}'
      - '{SignatureDoesNotMatch|InvalidAccessKeyId}'
    oauth:
      - 'cannot fetch token ... {invalid_grant|invalid_client}'
    openssl:
      - 'EVP_DecryptFinal_ex'
    nut:
      - 'ERR ACCESS-DENIED'
  unless:
    # ZooKeeper's client continues without authentication; a canceled call was not rejected.
    - 'No JAAS configuration section named'
    - 'handshake failed: context canceled'
    # Tokens expire and are renewed routinely.
    - 'expired ... {refreshing|renewing|re-authenticating|reauthenticating}'
    - 'expired ... {requesting|fetching|getting} {a new|new}'
    - '{SSLZeroReturnError|SSLEOFError}'
    - 'Vault is sealed'
    - 'authentication session abandoned'
    - '{authenticate|authentication} ... client {disconnected|closed the connection|went away}'
    # No login was attempted.
    - '{failed to|did not} respond'
    - 'account locked after'
    - 'Can''t contact'
    - 'credentials inherited from'
    - 'too many connections'
    - 'max number of clients'
    # A client disconnected before authenticating.
    - 'closed normally without authentication'
    - 'authentication required: no'
    # Kerberos gives this answer to every first request.
    - '{pre-authentication|preauthentication} required'
    # The connection failed before the login.
    - '{login|authentication|auth} ... failed ... {ConnectionError|ConnectionRefusedError|ConnectTimeout|ECONNREFUSED|ECONNRESET|ETIMEDOUT|connection refused|connection reset|timed out|no route to host|internal server error|InternalServerError|service unavailable|bad gateway}'
    - 'I> failed to authenticate'
    # Interactive logins and password guessing: every networked machine rejects some.
    - 'rhost='
    - 'ssh2'
    - '[preauth]'
    - 'Invalid user <any> from'
    - 'Failed password for'
  cases:
    says:
      - '[169] Denying connection from: ::ffff:10.0.1.5'
      - 'client: error registering: error="rpc error: node secret ID does not match. Not registering node."'
      - 'CSTOMA_REGISTER (ver 6:BEGIN) - access denied - check password'
      - 'KrbException: Integrity check on decrypted field failed (31)'
      - 'corosync[31]:   [KNET  ] rx: Unable to decrypt packet from 10.0.0.4:5405 (size 112)!'
      - '2026-11-20 10:00:04,117 | WARN  | Security Error occurred on connection to: tcp://10.0.0.9:48122, User name [relay] or password is invalid.'
      - 'java.lang.RuntimeException: javax.security.sasl.SaslException: DIGEST-MD5: digest response format violation. Mismatched response.'
      - 'Nov 20 10:00:04 dir2 slapd[412]: slap_client_connect: URI=ldap://dir1 DN="cn=sync,dc=example,dc=org" ldap_sasl_bind_s failed (49)'
      - '2026-11-22 16:46:12 UTC [27129] repl@[unknown] FATAL:  password authentication failed for user "repl"'
      - '[error] <0.812.0> ** Connection attempt from disallowed node ''rabbit@mq9'' **'
      - 'Unable to AUTH to MASTER: -WRONGPASS invalid username-password pair or user is disabled.'
      - '10:00:07 gate: peer 10.0.0.7:40122 disconnected, not authorised'
      - '10:00:06 gate: failed login of unit-4, token rejected'
      - 'Forbidden: access key AK7f31 has expired'
      - 'Refused(''POST 10.0.0.3:7402 /charge -> 401 {"error": "key expired"}'')'
      - '2026/12/17 20:34:02.857 OSPF: interface eth0:10.0.0.4: ospf_check_md5 checksum mismatch, Router-ID: 10.0.0.3'
      - 'Retrying POST request to http://db2:5984/reports in 0.0 seconds due to error 401'
      - 'API key ''k1'' is not allowed. Forbidding access.'
      - 'Error: 401 Incorrect API key provided: sk-****1234.'
      - 'Error: 401 {"type":"error","error":{"type":"authentication_error","message":"invalid x-api-key"}}'
      - 'Authentication for user replicator failed'
      - 'Login on UPS [ups@power1] failed - got [ERR ACCESS-DENIED]'
      - 'botocore.exceptions.ClientError: An error occurred (SignatureDoesNotMatch) when calling the GetObject operation'
    silent:
      - 'SASL configuration failed: No JAAS configuration section named ''Client'' was found. Will continue connection'
      - 'Token expired, refreshing'
      - 'Access token has expired, requesting a new one'
      - 'check_login failed: SSLError: HTTPSConnectionPool(host=''db1'', port=8200): (Caused by SSLError(SSLZeroReturnError(6, ''TLS/SSL connection has been closed (EOF)'')))'
      - 'check_login failed after 0.1 s: VaultDown: Vault is sealed'
      - '{"s":"I","c":"ACCESS","msg":"Failed to authenticate","attr":{"error":"AuthenticationAbandoned: Authentication session abandoned, client has likely disconnected"}}'
      - 'FATAL Unable to validate credentials inherited from the shell environment: Invalid credentials'
      - 'Nov 20 10:00:04 dir1 slapd[402]: conn=1007 op=0 RESULT tag=97 err=0 qtime=0.000011 etime=0.000094 text='
      - 'LOG:  connection authenticated: identity="repl" method=scram-sha-256'
      - 'ERROR ferry: login failed after 0.0 s: ConnectionError: pier:8200: Connection refused'
      - '2026-12-17 20:42:06 0 [Warning] Aborted connection 0 to db: ''unconnected'' user: ''unauthenticated'' host: ''connecting host'' (Too many connections)'
      - '2026-12-17 20:42:06 9 [Warning] Aborted connection 9 to db: ''unconnected'' user: ''unauthenticated'' host: ''web1'' (This connection closed normally without authentication)'
      - 'user ''app'' authenticated and granted access to vhost ''/'''
      - '[replication] Auth failed: -ERR max number of clients reached'
      - '2026-11-22 16:37:36.999 [16829] main/111/applier/repl@10.0.0.2:3301 I> failed to authenticate'
      - '10:00:06 gate: login of unit-4'
      - 'Nov 20 10:00:04 gate1 sshd[2812]: Failed password for invalid user admin from 203.0.113.9 port 40122 ssh2'
      - 'Nov 20 10:00:04 gate1 sshd(pam_unix)[2812]: authentication failure; logname= uid=0 euid=0 tty=NODEVssh ruser= rhost=203.0.113.9'
      - 'AS_REQ 10.0.0.2: NEEDED_PREAUTH: ann@SHOP.TEST for krbtgt/SHOP.TEST@SHOP.TEST, Additional pre-authentication required'
      - 'Authentication to db2 failed: connection refused'

- signal: certificate-expired
  summary: A certificate has expired.
  tone: neutral
  about: either
  phrases:
    any:
      - '{certificate|cert} {has|is} expired'
      - '{certificate|cert} expired'
      - 'expired {certificate|cert}'
      - '{certificate_expired|cert_expired|CERT_HAS_EXPIRED|CertificateExpiredException}'
  unless:
    # Go uses one message for both expired and not yet valid.
    - 'current time <any> is before'
  cases:
    says:
      - 'x509: certificate has expired or is not yet valid: current time 2026-03-02T10:00:00Z is after 2026-03-01T00:00:00Z'
      - 'SSL routines:ssl3_read_bytes:sslv3 alert certificate expired:SSL alert number 45'
    silent:
      - 'x509: certificate has expired or is not yet valid: current time 2026-03-02T10:00:00Z is before 2026-03-09T00:00:00Z'
      - 'the certificate expires in 20 days'

- signal: certificate-rejected
  summary: A component rejected its peer's certificate.
  tone: bad
  about: peer
  phrases:
    any:
      - 'certificate has expired'
      - 'certificate expired'
      - 'certificate is expired'
      - 'certificate is not yet valid'
      - 'certificate signed by unknown authority'
      - 'certificate verify failed'
      - 'certificate verification failed'
      - 'unable to get local issuer certificate'
      - 'unable to verify the first certificate'
      - 'self-signed certificate'
      - 'self signed certificate'
      - 'does not match certificate'
      - 'x509: certificate is valid for <any>, not'
      - 'CERT_HAS_EXPIRED'
      - 'CERT_NOT_YET_VALID'
      - 'UNABLE_TO_VERIFY_LEAF_SIGNATURE'
      - 'ERR_TLS_CERT_ALTNAME_INVALID'
      - 'PKIX path building failed'
      - 'PKIX path validation failed'
      - 'CertificateExpiredException'
      - 'SSLPeerUnverifiedException'
      - 'certificate invalid (valid from'
  unless:
    # The peer's verdict, logged by the certificate's owner (an alert, RFC 8446, 6.2).
    - 'remote error: tls'
    - 'tlsv1 alert'
    - '{sslv3|ssl/tls} alert'
    - 'received fatal alert'
    - 'answered ... certificate'
    - 'generated self-signed certificate'
    - 'generating self-signed certificate'
    - 'using self-signed certificate'
  cases:
    says:
      - '{"err":{"message":"certificate has expired","code":"CERT_HAS_EXPIRED"},"msg":"request failed"}'
      - 'javax.net.ssl.SSLHandshakeException: PKIX path building failed'
      - 'rejected connection: x509: certificate signed by unknown authority'
    silent:
      - '{"level":"warn","msg":"rejected connection","remote-addr":"10.0.0.2:56218","error":"remote error: tls: bad certificate"}'
      - 'SSL routines:ssl3_read_bytes:sslv3 alert certificate expired:SSL alert number 45'
      - 'could not accept SSL connection: ssl/tls alert certificate expired'
      - 'checkout answered 502: certificate has expired'

- signal: tls-failure
  summary: A TLS handshake failed or a certificate was not accepted.
  tone: bad
  about: peer
  phrases:
    any:
      - 'SSL connection error'
      - 'tls: {bad|failed|first record|unknown|expired|revoked|oversized|unsupported|invalid|unexpected|error|no cipher|no certificates|no supported|handshake failure}'
      - 'tls: {client didn''t|client offered|client sent|server sent|server selected|protocol version|private key does not|received record}'
      - 'x509: <any>'
      - '{bad|expired|invalid|self-signed|untrusted} certificate'
      - '{bad_certificate|certificate_expired|CERT_HAS_EXPIRED|CERT_NOT_YET_VALID|unknown_ca|certificate_unknown|SELF_SIGNED_CERT_IN_CHAIN|DEPTH_ZERO_SELF_SIGNED_CERT|UNABLE_TO_VERIFY_LEAF_SIGNATURE|UNABLE_TO_GET_ISSUER_CERT|ERR_TLS_CERT_ALTNAME_INVALID|handshake_failure|SSLError|SSLHandshakeException|SSLPeerUnverifiedException|SSLException|CertificateException|CertificateExpiredException|TLSV1_ALERT|SSL_ERROR_SSL|EPROTO|CERTIFICATE_VERIFY_FAILED}'
      - 'certificate {expired|unknown|required|revoked|error|problem|rejected|mismatch}'
      - '{certificate|cert} {has|is} expired'
      - 'certificate is not yet valid'
      - 'certificate not yet valid'
      - 'certificate signed by unknown authority'
      - 'unknown certificate authority'
      - 'unknown ca'
      - 'certificate verify failed'
      - 'certificate verification failed'
      - 'certificate validation failed'
      - 'certificate verification error'
      - 'certificate is not trusted'
      - 'certificate not trusted'
      - 'certificate is not valid'
      - 'certificate is valid for <any>, not'
      - '{failed to|unable to|could not|cannot} verify certificate'
      - 'failed to verify client certificate'
      - 'self signed certificate'
      - 'unable to get local issuer certificate'
      - 'unable to verify the first certificate'
      - 'does not match certificate'
      - 'no peer certificate'
      - 'peer did not return a certificate'
      - 'TLS handshake {failed|error|failure|timeout}'
      - '{TLS|SSL} handshake with <peer> failed'
      - 'SSL handshake failed'
      - 'SSL handshake error'
      - 'SSL handshake failure'
      - 'SSL_do_handshake() failed'
      - 'AuthenticationHandshake failed'
      - 'gnutls_handshake() failed'
      - 'handshake failure'
      - 'tls failure'
      - 'ssl failure'
      - 'SSL connection error'
      - 'SSL error'
      - 'tls error'
      - 'PKIX path validation failed'
      - 'PKIX path building failed'
      - '{tlsv1|sslv3|tls|ssl} alert'
      - 'SSL alert number'
      - 'SSL routines'
      - '{ssl|tls|openssl|handshake|ssl3_get_record} ... wrong version number'
      - 'received fatal alert'
      - 'authentication handshake failed'
      - 'first record does not look like a TLS handshake'
      - 'client sent an HTTP request to an HTTPS server'
      - 'plaintext connection on TLS port'
      - 'no cipher suites in common'
      - 'no shared cipher'
      - 'unsupported protocol version'
      - 'certificate is bad'
      - 'bad cert'
      - 'expired cert'
      - 'cert expired'
      - 'certificate was rejected'
      - 'hostname mismatch'
      - 'host name mismatch'
      - 'failed to verify cert'
      - 'failed to load certificate'
      - 'handshake failed: tls'
      - 'handshake error ... {client hello|server hello|shared secret|signature}'
      - 'handshake ... failed ... no common {methods|cipher|ciphers|algorithm|algorithms}'
    erlang:
      - 'TLS server: In state'
      - 'TLS client: In state'
      - 'tls_alert'
    kafka:
      - 'Failed authentication with <any> (SSL handshake failed)'
    postgres:
      - 'could not accept SSL connection'
    redis:
      - 'Error accepting a client connection: error:'
    envoy:
      - 'TLS_error'
      - 'upstream connect error or disconnect/reset before headers. reset reason: connection failure, transport failure reason: TLS error'
    galera:
      - 'handshake with remote endpoint'
    cassandra:
      - 'Failed to handshake with peer'
  unless:
    # A client that connects and leaves; one that rejects the certificate sends an alert.
    - 'could not accept SSL connection: {EOF detected|Success}'
    # The underlying connection closed or timed out; nothing was rejected.
    - 'unexpected eof while reading'
    - '{TLS|SSL} handshake {timeout|timed out}'
    - 'SSL SYSCALL error'
    - 'SSL connection has been closed unexpectedly'
    - 'shutdown while in init'
    - '{SSL_ERROR_ZERO_RETURN|SSLZeroReturnError|SSLEOFError}'
    - '{SSL|TLS|OpenSSL|SSL_read|SSL_write} ... {connection reset by peer|broken pipe}'
    # A damaged record breaks a connection that was open.
    - 'decryption failed or bad record mac'
    - '{alert|alert:} {bad record mac|bad_record_mac}'
    # Not about a failed handshake.
    - 'failed to send closeNotify alert'
    - 'SSL_ERROR_NONE'
    - 'TLS handshake error ... EOF'
    - 'certificate required: no'
    - 'certificate required=no'
    - 'authentication handshake failed: {context canceled|context deadline exceeded|EOF|read tcp|write tcp}'
    - '{gift|training|medical|birth|insurance|exemption} certificate'
  cases:
    says:
      - 'Slave I/O: error reconnecting to master ''repl@10.0.0.3:3306'' - message: SSL connection error: error:00000000:lib(0)::reason(0)'
      - '{"level":"warn","msg":"rejected connection","remote-addr":"10.0.0.2:56218","error":"remote error: tls: bad certificate"}'
      - '{"err":{"message":"certificate has expired","code":"CERT_HAS_EXPIRED"},"msg":"request failed"}'
      - 'javax.net.ssl.SSLHandshakeException: PKIX path building failed'
      - '10:00:06 gate: cert has expired'
      - 'Handshake with 10.0.0.3:10000 failed: received error: no common methods are configured'
    silent:
      - 'LOG:  could not accept SSL connection: EOF detected'
      - 'check_login failed: SSLError: HTTPSConnectionPool(host=''db1'', port=8200): (Caused by SSLError(SSLZeroReturnError(6, ''TLS/SSL connection has been closed (EOF)'')))'
      - 'cannot get the version of member 36808deca690ee84 (Get https://kv1:7001/version: net/http: TLS handshake timeout)'
      - 'Reading from client: error:0A000126:SSL routines::unexpected eof while reading'
      - 'tls: failed to send closeNotify alert (but connection was closed anyway): write: broken pipe'
      - '{"msg":"starting with peer TLS","tls-info":"cert = /srv/n1.pem, key = /srv/n1.key, trusted-ca = /srv/ca.pem"}'
      - 'issued a new certificate for db.internal'
      - 'TLS: Initial packet from [AF_INET]10.0.0.1:1194, sid=bfe829a1 6d56c161'
      - 'http: TLS handshake error from 10.0.0.9:51022: EOF'
      - '10:00:06 gate: client certificate required: no'
      - 'Listener 1: tcp (addr: "0.0.0.0:7200", max_requests: "300", tls: "enabled")'
      - 'grpc: createTransport failed to connect to {Addr: "10.0.0.7:2379"}. Err: connection error: desc = "transport: authentication handshake failed: context canceled"'
      - 'LOG process up: PgBouncer 1.18.0, adns: c-ares 1.18.1, tls: OpenSSL 3.0.22'
      - 'remote error: tls: internal error'
      - 'Handshake with 10.0.0.3:10000 done, 2 common methods'

- signal: permission-denied
  summary: An operation was denied for lack of permission.
  tone: bad
  about: self
  phrases:
    any:
      - 'permission denied'
      - 'access denied'
      - 'operation not permitted'
      - 'access is denied'
      - '{EACCES|EPERM|AccessDeniedException|AccessDenied|AccessControlException|PermissionError|PermissionDenied|PERMISSION_DENIED|NotAuthorized|AuthorizationException}'
      - 'not authorized'
      - 'not authorised'
      - '403 Forbidden'
      - 'is forbidden: User'
      - 'insufficient privileges'
      - 'insufficient privilege'
      - 'insufficient permissions'
      - 'must be owner of'
      - 'must be superuser'
    kafka:
      - 'TOPIC_AUTHORIZATION_FAILED'
      - 'TopicAuthorizationException'
      - 'CLUSTER_AUTHORIZATION_FAILED'
    redis:
      - 'NOPERM'
    consul:
      - 'rpc error: Permission denied'
    glibc:
      - 'Keine Berechtigung'
      - 'Permission non accordée'
      - 'Permiso denegado'
      - 'Permissão negada'
      - 'Permesso negato'
      - 'Brak dostępu'
      - 'Отказано в доступе'
      - '权限不够'
      - '許可がありません'
      - '허가 거부'
  unless:
    - 'Access denied for user'
  cases:
    says:
      - 'open /var/lib/db/data: permission denied'
      - 'pods is forbidden: User "system:node" cannot list resource'
    silent:
      - 'granted access to vhost ''/'''
      - 'file permission checked: 0700'

- signal: certificate-expiring
  summary: A certificate is still valid, but not for long.
  tone: neutral
  about: self
  phrases:
    any:
      - '{certificate|cert} ... {will expire|about to expire|expires in|expires soon|expiring soon}'
  cases:
    says:
      - 'WARN certificate node1.pem will expire in 2 days'
      - 'WARN the server certificate is about to expire'
    silent:
      - 'x509: certificate has expired'
      - 'the token expires in 20 minutes'
