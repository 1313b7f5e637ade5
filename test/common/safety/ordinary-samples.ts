/** `¶` stands for a line break. */
const samplesOf = (text: string): string[] =>
  text
    .trim()
    .split('\n')
    .map((line) => line.replaceAll('¶', '\n'));
const RANDOM = 'Zq7vKp2mXw9Lr4TnB8';
const HEX = '9f86d081884c7d659a2feaa0c55ad015';
const UUID = '3f2b8c1e-7a4d-4e9b-b1c6-5d8e2f7a9c04';

/** Ordinary ways in which programs print a secret, which is between « and ». */
export const ORDINARY_SECRETS = samplesOf(String.raw`
invalid api key: «${RANDOM}»
Invalid API key «${HEX}» for tenant 7
Incorrect API key provided: «${RANDOM}».
API key '«${UUID}»' was revoked
license key: «${HEX}»
secret key is «${RANDOM}»
using access key «${RANDOM}»
login failed for user bob with password «${RANDOM}»
connecting as app with password «hunter22», attempt 2
connecting with password "«hunter22»"
the password is «Tr0ub4dor&3»
admin password set to «hunter22»
machine example.org login bob password «hunter22»
A temporary password is generated for root@localhost: «k#f3Lp,a9Q!x»
Password for the elastic user: «${RANDOM}»
Using generated security password: «${UUID}»
GENERATED ROOT PASSWORD: «${RANDOM}»
Unseal Key 1: «${RANDOM}+/${RANDOM}»
Recovery Key 3: «${RANDOM}»
Initial Root Token: «${RANDOM}»
your token is «${RANDOM}»
invalid token «${RANDOM}» for user: bob
token for user bob: «${RANDOM}»
signed with secret «${RANDOM}»
bad credentials for bob: «${RANDOM}»
GET /v1/geocode?key=«${RANDOM}» 500
GET /v1/weather?q=oslo&key=«${HEX}»&units=si 401
GET /v1/weather?subscription-key=«${RANDOM}» 401
OTEL_EXPORTER_OTLP_HEADERS=«x-honeycomb-team=${RANDOM}»
OTEL_EXPORTER_OTLP_TRACES_HEADERS=«dataset=shop,x-team=${HEX}» set
-Dotel.exporter.otlp.headers=«x-team=${HEX}» -jar app.jar
{"OTEL_EXPORTER_OTLP_HEADERS":"«x-team=${HEX}»"}
STRIPE_KEY=«${RANDOM}»
export MAILGUN_KEY="«key-${HEX}»"
APP_KEY=«${RANDOM}${RANDOM}==» APP_ENV=prod
DB_PASSWORD_PROD=«${RANDOM}»
GITHUB_TOKEN_CI=«${HEX}»
API_KEY_2=«${RANDOM}»
HASH_SALT=«${RANDOM}»
{"stripeKey":"«${RANDOM}»","region":"eu"}
sendgrid.key = «${RANDOM}»
X-Functions-Key: «${RANDOM}»
{"name":"STRIPE_KEY","value":"«${RANDOM}»"}
GET /cart;jsessionid=«${RANDOM}» 500
JSESSIONID=«${HEX.toUpperCase()}» expired
GET /index.php?PHPSESSID=«${HEX}»
no session for sessionid=«${HEX}»
{"session_id":"«${RANDOM}»"}
unknown session id: «${RANDOM}»
connect.sid=«s%3A${RANDOM}.${RANDOM}»
password = «correct horse ${RANDOM}»
password = «correct horse battery staple», user = bob
passphrase: «correct horse battery staple»
GPG_PASSPHRASE=«correct horse battery» GPG_HOME=/keys
config:¶  password: «correct horse battery»¶  user: bob
INSERT INTO users (name, password) VALUES ('bob', '«swordfish»')
insert into users("password", "name") values ('«sword,''fish»', 'a'), ('«tuna»', 'b');
INSERT INTO t (at, note, api_key) VALUES (now(), concat('a,', 'b)'), '«swordfish»')
{"sql":"INSERT INTO u (id, password_hash) VALUES (1, md5('«swordfish»'))"}
DETAIL: Key (tenant, api_key)=(7, «${RANDOM}») already exists.
env:¶  - name: STRIPE_KEY¶    value: «${RANDOM}»
config:¶  password: |¶    «swordfish»¶  user: bob
config:¶  token: >-¶    «sword»¶¶    «fish»¶  user: bob
env:¶- name: DB_PASSWORD¶  value: |¶    «swordfish»¶- name: DB_HOST
config:\n  password: |\n    «swordfish»\n  user: bob
env:\n  - value: «swordfish»\n    name: DB_PASSWORD
`);

/** Texts that resemble those above and hold no secret. */
export const ORDINARY_TEXTS = samplesOf(`
password authentication failed for user bob
password authentication failed for user: bob42
Failed password for invalid user admin123 from 10.0.0.1 port 22 ssh2
login with password failed
login with password auth
password is required!
password expired: 2026-11-03T08:00:00Z
password file: /run/secrets/Db1Pw2Xy3
password scram-sha-256 is not supported
password user=bob42
password reset for: bob42@example.org
password check failed: InvalidCredentialsException
invalid api key: expired
invalid api key: not found
unsupported API key 18
unexpected api key METADATA
failed to access key user:42
token for pod: checkout-7d9f8b6c5d-x2k4q
token refresh failed: Base64DecodingError
token review failed for request: ${UUID}
secret default-token-x7k2p not found
secret sync at commit: ${HEX}9f86d081
next page token: expired
key=user:42
key=${RANDOM}
GET /kv?key=user:42 200
GET /kv?key=orders-2026-11-03 200
GET /kv?key=${UUID} 200
cache_key=${RANDOM}
CACHE_KEY=${HEX}
partitionKey=${RANDOM}
Idempotency-Key: ${RANDOM}
IDEMPOTENCY_KEY=${RANDOM}
routing_key=orders.eu.created
publicKey=${RANDOM}
s3_key=exports/2026/11/Part-0001.gz
blobKey=${HEX}
SORT_KEY=created_at
LEADER_KEY=/service/db/leader
SSH_KEY_PATH=/home/app/.ssh/id_ed25519
KMS_KEY_ID=${HEX}
TOKEN_TTL=3600
SECRET_NAME=db-login-7d9f8b6c5d
trace_id=${HEX} request_id=${RANDOM}
Session establishment complete, sessionid = 0x100000a3b2c0001
Expiring session 0x100000a3b2c0001, timeout of 30000ms exceeded
sessionid:0x100000a3b2c0001 type:ping
session_id=${UUID}
session.id=${HEX}
session=4211 sid=3
OTEL_EXPORTER_OTLP_ENDPOINT=http://collector:4317
OTEL_EXPORTER_OTLP_HEADERS= is empty
invalid OTLP_HEADERS: cannot be parsed
bad passphrase: decryption failed
invalid password: access denied
INSERT INTO users (name, password) VALUES ($1, $2)
INSERT INTO users (name, password) VALUES (?, ?)
INSERT INTO users (name, password) VALUES ('bob', NULL)
INSERT INTO kv (key, value) VALUES ('user:42', 'bob')
DETAIL: Key (email)=(bob@example.org) already exists.
config:¶  script: |¶    echo hello
config:¶  password: |¶  user: bob
env:¶- name: GREETING¶  value: |¶    hello
env:¶  - value: db1¶    name: DB_HOST¶  - name: DB_PASSWORD
`);
