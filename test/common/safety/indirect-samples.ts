/** `¶` stands for a line break. */
const samplesOf = (text: string): string[] =>
  text
    .trim()
    .split('\n')
    .map((line) => line.replaceAll('¶', '\n'));
const RANDOM = 'Zq7vKp2mXw9Lr4TnB8';
const HEX = '9f86d081884c7d659a2f';
const UUID = '3f2b8c1e-7a4d-4e9b-b1c6-5d8e2f7a9c04';

/** Secrets, between « and », that do not directly follow a secret's name. */
export const INDIRECT_SECRETS = samplesOf(String.raw`
{"api_keys":["«${RANDOM}»","«${HEX}»"],"region":"eu-west-1"}
{"secrets":{"stripe":"«swordfish»","db":{"primary":"«${RANDOM}»","port":5432}},"next":"visible"}
{"credentials":{"id":"acct-7","user":"alice","value":"«swordfish»"}}
{"password":{"old":"«swordfish»","new":«73920184»}}
{"secrets":{"db":"«correct horse battery»"},"passwords":["«purple monkey dishwasher»"]}
{"tokens":[{"type":"refresh","value":"«${RANDOM}»"}]}
{"tokens":{"github":"«${HEX}»"}}
{"log":"{\"secrets\":{\"stripe\":\"«swordfish»\"},\"n\":\"visible\"}"}
config {'passwords': ('«swordfish»', '«letmein»'), 'retries': 3000}
config secrets=map[stripe:«${RANDOM}» smtp:«swordfish»] loaded
config apiKeys=[«${RANDOM}», «${HEX}»] loaded
secrets=Secrets(owner=alice, value=«swordfish») loaded
{"secrets"=>{"stripe"=>"«swordfish»"}}
get(url, auth=('alice', '«hunter22»'))
{"recovery_codes":["«4829-1376»","«7392-0184»"]}
secrets.stripe=«swordfish» credentials.value=«swordfish» api_keys[0]=«${RANDOM}»
{"app.credentials.github":"«${RANDOM}»"}
secrets:¶  stripe: «swordfish»¶  smtp:¶    - «${RANDOM}»¶next: visible
api_keys:¶- «${RANDOM}»¶- «${HEX}»¶next: visible
  "secrets": {¶    "stripe": "«swordfish»",¶    "version": "2024"¶  },¶  "next": "visible"
  "secrets": {¶    "smtp": {},¶    "stripe": "«swordfish»"¶  }
{"msg":"secrets:\n  stripe: «swordfish»","next":"visible"}
GET /callback?code=«${RANDOM}»&state=x failed
GET /cb?state=x&code=«${HEX}» 302
GET /cb?code=«4/0A${RANDOM}»&scope=email
GET /cas?ticket=«ST-1-${RANDOM}»
grant_type=authorization_code&code=«${RANDOM}»&code_verifier=«${RANDOM}»
{"grant_type":"authorization_code","code":"«${RANDOM}»"}
GET /reset-password/«${RANDOM}» failed
GET /password/reset/«${UUID}» 200
GET /accounts/reset/MQ/«${RANDOM}»/ 200
sent https://shop.example/verify-email/«${HEX}»
GET /invite/«${RANDOM}»?from=mail
verify failed otp=«48291376» user=7
{"totp":"«482913»","mfa_code":«482913»,"pin":"«4829»"}
Your verification code is «482913».
login failed for app with password «qzvktmwhrxbnpd»
login failed for app using password «swordfish» from 10.0.0.7
login with password «73920184» refused
login failed with password «bigshed»
login failed with password «butterfly»
login failed using password «nothing» twice
login failed with password «revolution»
login failed with password «blue-moon»
wrong password «qzvktmwhrxbnpd» for app
password\u003d«swordfish» set
[SQL: UPDATE users SET password=%s WHERE id=%s] [parameters: ('«swordfish»', 7)]
[SQL: INSERT INTO users (name, created, api_key) VALUES (?, now(), ?)]¶[parameters: [('alice', '«a b»'), ('bob', '«c»')]]
[parameters: {'name_1': 'alice', 'password_1': '«swordfish»'}]
[SQL: SELECT id¶FROM users¶WHERE users.api_key = ?]¶[parameters: ('«swordfish»',)]
UPDATE users SET name=?, password_hash=?¶INFO [generated in 0.00012s] ('alice', '«swordfish»')
query failed: UPDATE "u" SET "name" = $2, "token" = $1 -- PARAMETERS: ["«swordfish»","alice"]
{"sql":"update u set name = ?, password = ? where id = ?","params":["alice",«73920184»,7]}
LOG:  execute s1: UPDATE u SET name = $1, password = $2¶DETAIL:  parameters: $1 = 'alice', $2 = '«sword''fish»'
==>  Preparing: UPDATE u SET password = ? WHERE id = ?¶==> Parameters: «swordfish»(String), 7(Long)
validation error db_password String should have at least 32 characters [type=string_too_short, input_value='«swordfish»', input_type=str]
db.api_key¶  Input should be a valid string [type=string_type, input_value=«73920184», input_type=int]¶port¶  Input should be a valid integer [type=int_parsing, input_value='http', input_type=str]
[{"loc":["body","password"],"msg":"too short","input":"«swordfish»"},{"loc":["body","age"],"input":"ten"}]
Field error in object 'user' on field 'password': rejected value [«swordfish»]; codes [Size]
"password" with value "«swordfish»" fails to match the pattern
invalid value "«swordfish»" for flag -db-password: too short
api_key must have 32 characters, got '«swordfish»'
{"errors":[{"type":"field","value":"«swordfish»","msg":"Invalid value","path":"password"},{"value":"ten","path":"age"}]}
{"value":"«swordfish»","param":"user.apiKey","name":"ValidatorError"}
{"name":"DB_PASSWORD","note":"its name: old, name: new","value":"«swordfish»"}
{"rejectedValue":"«swordfish»","field":"password"}
{"value":"«swordfish»","path":["body","password"]}
{"op":"replace","path":"/db/password","value":"«swordfish»"}
errors: [ { value: '«swordfish»', property: 'password' }, { value: 'ten', property: 'age' } ]
invalid field=password value=«swordfish» field=age value=ten
Duplicate entry '«swordfish»' for key 'users.api_key'
{"err":"Error 1062: Duplicate entry '«7-sword'fish»' for key 'users_reset_token_unique'"}
DETAIL: Failing row contains («7, null, swordfish»). | STATEMENT: insert into users(id, password) values($1, $2)
Incorrect string value: '«swordfish»' for column 'password' at row 1
Violation of UNIQUE KEY constraint 'UQ_users_api_key'. Cannot insert duplicate key in object 'dbo.users'. The duplicate key value is («swordfish»).
truncated in table 'shop.dbo.users', column 'password'. Truncated value: '«swordfish»'.
dump failed Credentials{user=bob, value=«swordfish»} for shop
BasicCredentials(user=bob, value=«swordfish») ApiKey[id=7, key=«${HEX}»]
main.Credentials{User:"bob", Value:"«swordfish»"}
Secret { name: "shop", value: "«swordfish»" } AccessToken("«${RANDOM}»")
next=%2Fcallback%3Fcode%3D«${RANDOM}»%26state%3Dx failed
next=%252Fcb%253fcode%253d«${RANDOM}»%2526state%253dx
to=%2Freset-password%2F«${RANDOM}»&lang=en
body=%7B%22password%22%3A%22«sword%21fish»%22%2C%22user%22%3A%22bob%22%7D
unknown command 'AUTHX', args: ["AUTH","«swordfish»"]
sent ['AUTH', 'alice', '«swordfish»'] and (b'AUTH', b'«swordfish»')
{"log":"[\"auth\",\"«hunter22»\"]"}
["HELLO","3","AUTH","alice","«swordfish»","SETNAME","shop"]
command: { name: 'auth', args: [ '«swordfish»' ] }
failed cmd=[auth «swordfish»]
`);

/** Texts that resemble them. */
export const INDIRECT_NEAR_MISSES = samplesOf(`
{"tokens":{"input":15120,"output":2048,"model":"gpt-4o-mini"}}
tokens=["The","quick","brown"] ring tokens: [-9223372036854775808, 3074457345618258602]
{"imagePullSecrets":[{"name":"regcred"}],"secret":{"secretName":"db","defaultMode":420,"optional":false}}
mounting secrets: [db-password, tls-cert]
{"credentials":{"type":"service_account","user":"alice","expires_at":"2026-11-03T08:00:00Z","expiresIn":3600}}
{"auth":{"method":"oidc","user":"alice7","result":"allow"}}
{"errors":{"passwords":["must be equal"]}}
{"errors":{"credentials":{"db":["is too short","was rejected"]}}}
{"api_keys":["This field is required.","Ensure this field has at least 8 characters."]}
cannot read credentials: [Errno 2] No such file or directory
failed to get credentials: [NoCredentialProviders]
cannot read secret: (NotFound) invalid password: (28P01)
failed to load secrets: {"code":"PermissionDenied","details":"sealed vault"}
get secret: ConnectionError('Connection aborted.', ECONNREFUSED)
credentials={region=us-east-1, profile=default}
using password callback
password.encoder.iterations=4096 credentials.provider=com.amazonaws.auth.DefaultChain
secrets.go:1234] secrets.yaml: permission denied
secrets:¶- name: default-token¶next: visible
GET /items?code=SUMMER2026&lang=en code=ERR_CONNECTION_RESET code=DeadlineExceeded
{"code":"InvalidParameterValueException","status_code":503,"exit_code":1370}
GET /reset-password/confirmation-sent 200
POST /orders/confirm/${UUID} 200
GET /verify/${HEX} 200
Erlang otp=26 otp_release=26 spin=48291 pin=13 otp: sent
login with password failed
connecting with password authentication
login with password for alice
login with password succeeded
logged in with password successfully
Access denied (using password: YES)
rejected with password policy violation
[SQL: UPDATE users SET name=%s WHERE id=%s] [parameters: ('alice', 7)]
[SQL: SELECT password FROM users WHERE name = ?] [parameters: ('alice',)]
UPDATE u SET password = $1¶SELECT 1 FROM u WHERE name = $1¶DETAIL:  parameters: $1 = 'alice'
port¶  Input should be a valid integer [type=int_parsing, input_value='http', input_type=str]
password¶  Field required [type=missing, input_value={'user': 'alice'}, input_type=dict]
invalid token, expected ')' but got 'select'
{"errors":[{"value":"ten","path":"age"},{"msg":"required","path":"password"}]}
{"path":"/oauth/token","value":503}
{"field":"password_length","value":"1024"}
field=age value=ten field=password msg=required
Duplicate entry 'alice' for key 'users.name' Duplicate entry '7' for key 'tokens.PRIMARY'
DETAIL: Failing row contains (7, null, tea). | STATEMENT: insert into orders(id, item) values($1, $2)
Duplicate entry 'order-7731' for key 'orders.idempotency_key'
at com.shop.Vault.getCredentials(Vault.java:1234) at Shop.Vault.GetSecret(String name)
main.GetSecret(0xc000a1b2c3d4e5f6, 0x1234)
Credentials{user=alice, region=eu-west-1, expired=true} Token{type=IDENT, value=select}
Secret{Name:shop, Labels:map[app:checkout]}
next=%2Fitems%3Fcode%3DSUMMER2026%26lang%3Den at 100%3d
services ["auth","billing"] ["auth","worker-1"] ["AUTH","ORDERS"] ["auth","cart","db22xx"," web"]
[auth] started [AUTH failed] (auth required) [auth worker-12]
`);
