import { describe, expect, it } from 'vitest';
import { startServer, textOf } from '../../app/start-server.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

const key = (indent) =>
  ['-----BEGIN PRIVATE KEY-----', 'walrusAb1', 'walrusAb2', 'walrus==', '-----END PRIVATE KEY-----']
    .map((line) => `${indent}${line}\n`)
    .join('');
const property = (name, value) =>
  `<property>\n  <name>${name}</name>\n  <value>${value}</value>\n</property>\n`;

/** The text of each kind of answer about one file, by `around` first. */
async function answersAbout(file, content) {
  const server = await startServer(temporaryFolder({ [file]: content }));
  const calls = [
    ['query_logs', { paths: ['.'], around: { file, line: 1, after: 20 } }],
    ['query_logs', { paths: [file], format: 'lines' }],
    ['query_logs', { paths: [file], format: 'records' }],
    ['query_logs', { paths: [file], group_by: 'kind' }],
    ['query_sql', { paths: [file], sql: 'SELECT * FROM logs' }],
  ];
  const texts = [];
  for (const [tool, args] of calls) texts.push(textOf(await server.call(tool, args)));
  return texts;
}

describe('secrets in settings', () => {
  it.each([
    ['.env', 'STRIPE_KEY=walrus\nSTRIPE_KEY=walrus\nexport DB_PASSWORD_PROD="walrus"\n'],
    ['.env.local', '# HASH_SALT=walrus\nNEO4J_AUTH=neo4j/walrus\n'],
    ['server.conf', 'ssl.keystore.password walrus\n'],
    ['compose.yaml', 'environment:\n  - APP_KEY=walrus\nsecret_key_prod: walrus\n'],
    ['settings.json', '{\n  "DB_PASSWORD_PROD": "walrus",\n  "port": 1\n}\n'],
    ['.pgpass', 'db:5432:*:shop:walrus\n'],
    ['site.xml', property('db.password', 'walrus')],
    ['values.yaml', `tls:\n  pem: |\n${key('    ')}`],
    ['app.log', `2026-03-01T10:00:00Z ERROR cannot load\n${key('')}`],
  ])('are masked in every answer about %s', async (file, content) => {
    const answers = await answersAbout(file, content);
    expect(answers[0]).toContain('[REDACTED]');
    expect(answers.join('\n')).not.toContain('walrus');
  });

  it.each([
    ['.env', 'TOKEN_LIMIT=4096\nSECRET_STORE_URL=http://vault\nSTRIPE_KEY=$FROM_VAULT\n'],
    ['sshd.conf', 'PasswordAuthentication no\n# password rules are set elsewhere\n'],
    ['values.yaml', 'tolerations:\n  - key: dedicated\nsecretName: db-login\n'],
    ['site.xml', property('dfs.replication', 'three')],
    ['app.log', '2026-03-01T10:00:00Z INFO read\nsort_key=walrus\n'],
    ['cut.log', '-----BEGIN PRIVATE KEY-----\nthe rest is missing\nrestarting\n'],
  ])('leaves the other lines of %s', async (file, content) => {
    const [around] = await answersAbout(file, content);
    for (const line of content.trimEnd().split('\n')) expect(around).toContain(line.trim());
  });
});
