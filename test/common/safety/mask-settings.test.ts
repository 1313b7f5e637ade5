import { expect, it } from 'vitest';
import { maskAssignment } from '#common/safety/mask-settings';
import { reduceObject } from '#sources/kinds/kubernetes/reduce-object';

it.each([
  'DB_PASSWORD=s3cret',
  'PGPASSWORD=s3cret',
  'DB_PASSWORD_PROD=s3cret',
  'STRIPE_KEY=s3cret',
  'GITHUB_TOKEN_CI=s3cret',
  'SECRET_STORE_URL=https://app:s3cret@vault:8200',
  'JAVA_OPTS=-Xmx1g -Ddb.password=s3cret',
  'DSN=host=db port=5432 password=s3cret',
  '--key=s3cret',
  'NEO4J_AUTH=neo4j/s3cret',
])('masks %s', (setting) => {
  expect(maskAssignment(setting)).not.toContain('s3cret');
});

it.each([
  'DB_HOST=postgres',
  'AUTH=auth:8080',
  'TOKEN_SERVICE_ADDR=token:8080',
  'SECRET_STORE_URL=https://vault.infra.svc:8200',
  'KEYCLOAK=keycloak:8080',
  'BROKERS=kafka-0.kafka:9092,kafka-1.kafka:9092',
  'PASSWORD_FILE=/run/secrets/db',
  'DB_PASSWORD=',
])('keeps %s', (setting) => {
  expect(maskAssignment(setting)).toBe(setting);
});

it.each([
  { command: ['redis-cli', '-a'], args: ['s3cret'] },
  { command: ['sh', '-c', 'mysql -u root -ps3cret\necho done'] },
  { lifecycle: { preStop: { exec: { command: ['curl', '-u', 'app:s3cret', 'db'] } } } },
  { httpGet: { path: '/health?api_key=s3cret', httpHeaders: [{ name: 'X-Api-Key', value: 's3cret' }] } },
  { terminated: { message: 'cannot reach redis://:s3cret@cache:6379' } },
  { flexVolume: { options: { password: 's3cret' } } },
])('saves no credential of %j', (spec) => {
  expect(JSON.stringify(reduceObject({ spec }, 'Pod'))).not.toContain('s3cret');
});

it.each([
  { waiting: { message: 'secret "db-login" not found' } },
  { waiting: { message: "couldn't find key password in Secret shop/db-login" } },
  { volumes: [{ name: 'token', secret: { secretName: 'db-login' } }] },
  { selector: { secret: 'abc123', env: 'prod' } },
])('saves %j as it is', (spec) => {
  expect(reduceObject({ spec }, 'Pod').spec).toEqual(spec);
});
