const MARKED = /«([^»]*)»/g;

/** A sample as a log has it. */
export const withSecrets = (line: string): string => line.replace(MARKED, '$1');
/** A sample as it must be shown. */
export const withMasks = (line: string): string => line.replace(MARKED, '[REDACTED]');
export const secretsIn = (line: string): string[] =>
  [...line.matchAll(MARKED)].map(([, secret = '']) => secret);

/** Tokens are built at run time, so that no scanner finds one in the repository. */
const token = (prefix: string, length: number, alphabet = 'aB3xK9mQ7z'): string =>
  `«${prefix}${alphabet.repeat(length).slice(0, length)}»`;
const HEX = '9f86d081';
const linesOf = (text: string): string[] => text.trim().split('\n');

/** Lines with made-up secrets between « and ». */
export const SECRET_LINES: readonly string[] = linesOf(String.raw`
STATEMENT: ALTER ROLE app WITH LOGIN PASSWORD '«swordfish»' VALID UNTIL 'infinity'
create user app with encrypted password '«sword''fish two»';
CREATE USER 'app'@'%' IDENTIFIED BY '«swordfish»';
ALTER USER app IDENTIFIED WITH caching_sha2_password BY '«swordfish»'
create user app identified by "«swordfish»"
ALTER USER scott IDENTIFIED BY «swordfish» ACCOUNT UNLOCK
SET PASSWORD FOR 'app'@'%' = '«swordfish»'
SELECT PASSWORD('«swordfish»')
CHANGE MASTER TO MASTER_PASSWORD='«swordfish»', MASTER_PORT=3306
env DB_PASS=«swordfish» DB_HOST=db1
login user=bob pass=«swordfish» ok
login user=bob pass=«482913»
{"user":"bob","pass":"«swordfish»"}
config dbPass: «swordfish»
SECRET_KEY_BASE=«swordfish» RAILS_ENV=production
S3_SECRET=«swordfish» loaded
REDISCLI_AUTH=«swordfish» set
bindpw=«swordfish» binddn=admin
  DB_PASSWORD:        «swordfish»
password=«482913» host=db1
{"password":«482913»,"port":5432}
access_token=«4829137755» scope=read
password=«sword&fish!» host=db1
password=«sword(fish),two;three» host=db1
connect(password=«swordfish»), retrying
Driver=x;Pwd=«{sword;fish1}»;Encrypt=yes
map[X-Api-Key:«[swordfish1]» Accept:[json]]
{"password":["«swordfish»"]}
{password,<<"«swordfish»">>}
2026-11-02,"{""password"":""«swordfish»""}"
dial postgres://app:«sword/fish»@db:5432/app failed
dial amqp://app:«sword#fish»@mq/ failed
dial https://app:«sword?fish»@example.org/a
dial postgres://app:«4829/swordfish»@db:5432/app
dial postgres://app:«sw@rd/fish»@db:5432/app
open root:«sword/fish»@tcp(10.0.0.4:3306)/app
jdbc:oracle:thin:scott/«swordfish»@db:1521:orcl
connecting to scott/«swordfish»@//db:1521/orcl
sqlplus -s scott/«swordfish»@orcl
jdbc:mysql://db:3306/app?user=app&password=«swordfish»&ssl=true
jdbc:sqlserver://db:1433;user=a@b;password=«swordfish»;encrypt=true
/usr/bin/mysql -h db1 -uroot -p«swordfish» app
mysqldump -u root -p'«sword fish»' app
curl -sS -u admin:«swordfish» https://es1:9200/
curl -fsu 'admin:«sword fish»' https://es1:9200/
etcdctl --user=root:«swordfish» get /a
redis-cli -h r1 -p 6379 -a «swordfish» ping
{"command":["redis-cli","-a","«swordfish»","ping"]}
sshpass -p «swordfish» ssh -p 2222 db1
docker login -u ci -p «swordfish» registry.example.org
mongosh --host m1 -u root -p «swordfish»
client --password «swordfish» --host db1
client --password «482913»
client --password '«sword fish»'
{"args":["--db-password","«swordfish»"]}
client --token «db1-password:» «swordfish»
keytool -storepass «swordfish» -list
beam.smp -setcookie «SWORDFISH» -name rabbit@mq1
rabbitmqctl add_user app «swordfish»
1700000000.1 [0 10.0.0.1:5000] "AUTH" "«swordfish»"
1700000000.1 [0 10.0.0.1:5000] "auth" "app" "«swordfish»"
sending AUTH «swordfish»
sending AUTH «sw0rdfish» to r1
HELLO 3 AUTH default «swordfish»
AUTH app «sw0rdfish»
*2\r\n$4\r\nAUTH\r\n$9\r\n«swordfish»\r\n
ERR unknown command 'AUTH', with args beginning with: '«swordfish»'
>>> 'requirepass "«swordfish»"'
CONFIG SET masterauth «swordfish»
"config" "set" "requirepass" "«swordfish»"
redis-server --requirepass «swordfish» --port 6379
{"name":"DB_PASSWORD","value":"«swordfish»"},{"name":"DB_HOST","value":"db1"}
EnvVar{Name:DB_PASSWORD,Value:«swordfish»,ValueFrom:nil,}
{Name:API_TOKEN Value:«swordfish» ValueFrom:nil}
- name: DB_PASSWORD\n  value: «swordfish»
{"key":"db.password","value":{"stringValue":"«swordfish»"}}
key: "api_key" value { string_value: "«swordfish»" }
{"key":"password","type":"string","value":"«swordfish»"}
GET /o?X-Amz-Expires=60&X-Amz-Signature=«9f86d081884c7d65»&x-id=GetObject
GET /c/b?sv=2022-11-02&sig=«swordfish%2Bx%3D» 403
GET /o?Expires=1\u0026Signature=«swordfish~_»
{"auths":{"registry.example.org":{"auth":"«${btoa('ci:swordfish')}»"}}}
<user>app</user><password>«sword fish»</password>
<wsse:Password Type="PasswordText">«swordfish»</wsse:Password>
<password><![CDATA[«swordfish»]]></password>
<name>fs.s3a.secret.key</name><value>«swordfish»</value>
<property name="db.password" value="«swordfish»"/>
<entry key="password">«swordfish»</entry>
body grant_type=password&client_secret=«sword%26fish»&user=bob
body user%5Bpassword%5D=«swordfish»&commit=1
next=user%3Dbob%26password%3D«sword%2520fish»%26x%3D1
data=%7B%22password%22%3A%22«swordfish»%22%7D
dsn=postgres%3A%2F%2Fapp%3A«swordfish»%40db
using ${token('gsk_', 52)} now
using ${token('lin_api_', 40)} now
using ${token('shpat_', 32, HEX)} now
using ${token('dapi', 32, HEX)} now
using ${token('dckr_pat_', 27)} now
using ${token('figd_', 43)} now
using ${token('glc_', 60)} now
using ${token('vcp_', 24)} now
truncated ${token('ghp_', 22)}
next=key%3D${token('ghp_', 36)}
`);

/** Lines that resemble those above and hold no secret. */
export const LOOK_ALIKES: readonly string[] = linesOf(`
FATAL: password authentication failed for user "app"
Failed password for root from 10.0.0.1 port 22 ssh2
Access denied for user 'root'@'db1' (using password: YES)
ALTER ROLE app PASSWORD NULL
ALTER USER app PASSWORD EXPIRE
CREATE USER app IDENTIFIED BY RANDOM PASSWORD
CREATE USER app IDENTIFIED WITH auth_socket
the leader is identified by 'node-1'
the user is identified by its certificate
{"msg":"enter password:","user":"bob"}
{"msg":"wrong password ","user":"bob"}
compaction pass=3 of 5
pass=3 files=12
pass 2 of 3 finished
pass: 2/3
tests pass=1200 fail=3
first pass: marking
gc_pass=young
pass=ok
pass=98.5%
bypass=cache
cacheBypass=always
compass=north
passes=12 passed=all
proxy_pass=http://backend:8080
passive=replica1
tokens=512
num_tokens: 256
token: expired
token=invalid
fencing_token=1700000000123
ring token=-3074457345618258603
token=0x1f00a2
token: [-9223372036854775808,3074457345618258602]
token_type=Bearer token_ttl=3600
has_password=1
password_file=/run/secrets/db
password= user=bob
user=bob&password=&next=1
ssl.key.password = [hidden]
password=<*> token=<*>
password=[REDAC…
secret "db-credentials" not found
secretName=db-credentials
credentials=2
mkdir -p /var/lib/mysql
mkdir -pv /data
ssh -p 22 db1
docker run -u 1000:1000 app
docker run --name mysql -p3306:3306 app
docker run mongo -p 27017:27017
find /var/lib/mysql -print
mysql -u root -p app
mysql -P3306 -h db1
mysql -e status && mkdir -pv /x
psql -p 5432 -U app
login -p root
curl -u admin https://es1:9200/
curl https://es1:9200/ | sort -u a:b
redis-cli -p 6379 ping
ls -a /data
Using a password with '-a' or '-u' option on the command line interface may not be safe.
use --password to set it
option --password is deprecated
usage: client --password <password> --host <host>
client --password --host db1
client --password-file /run/secrets/db
pg_dump --no-password app
the -setcookie flag is missing
AUTH failed
AUTH failed for 10.0.0.1:6379
AUTH OK
ERR AUTH <password> called without any password configured for the default user
Unable to AUTH to MASTER: -WRONGPASS invalid username-password pair
NOAUTH Authentication required.
250-AUTH PLAIN LOGIN
INFO AUTH session opened
INFO AUTH user=bob granted
auth: ok
auth=kerberos
{"auth":"anonymous"}
oauth=provider1
requirepass is not set
masterauth mismatch
{"name":"DB_HOST","value":"db1"}
{"name":"DB_PASSWORD","valueFrom":{"secretKeyRef":{"name":"db","key":"password"}}}
EnvVar{Name:DB_PASSWORD,Value:,ValueFrom:&EnvVarSource{}}
{"key":"token","value":{"intValue":"33"}}
<password/>
<password></password><user>bob</user>
<user><password/>bob</user>
<token>33</token>
postgres://host:5432/db?user=a@b
jdbc:sqlserver://db:1433;user=a@b
http://registry:4873/@scope/pkg
https://registry:5000/app@sha256:9f86d081
http://[::1]:8080/users/a@b
http://mq:15672/api/nodes/rabbit@mq1:25672
mongodb://m1:27017,m2:27017/db?appName=a@b
hdfs://nn:8020/user/app@EXAMPLE.ORG
expected http://host:port
principal hdfs/nn1@EXAMPLE.ORG
jdbc:oracle:thin:@//db:1521/orcl
killed pid=12 sig=SIGTERM1
GET /kill?sig=15
method signature=java.lang.String
GET /o?X-Amz-Expires=60&X-Amz-SignedHeaders=host
next=user%3Dbob%26tokens%3D512
role AROA${'ABCDEFGH'.repeat(2)} in account_id=123456789012
at org.apache.kafka.clients.NetworkClient$DefaultMetadataUpdater.maybeUpdate
`);
