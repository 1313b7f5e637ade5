import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { checkSystem } from '#experiments/system/check-system';
import { readSystemObject } from '#experiments/system/read-system';
import { Templates } from '#experiments/system/templates';

const cluster = (db = {}, more = {}) => ({
  services: {
    db: { replicas: 3, ports: ['client', 'peer'], run: 'db', ...db },
    proxy: { ports: ['http'], run: 'proxy' },
  },
  ...more,
});
const check = async (given) => checkSystem(readSystemObject(given));

function fill(text, folder = '/home') {
  const system = readSystemObject(cluster());
  const portsOf = (service, port) => {
    const tap = 1_000 * (system.services.findIndex(({ name }) => name === service) + 1) + port.length;
    return { tap, listen: tap + 100 };
  };
  const templates = new Templates(system, { folders: { folder, shared: '/shared', run: '/run' }, portsOf });
  return templates.command(text, { what: 'db', service: system.services[1] });
}

describe('the templates of a cluster', () => {
  it.each([
    ['{{name}} {{ index }}', 'db2 2'],
    ['{{peer}} {{peer.listen}}', '127.0.0.1:2004 127.0.0.1:2104'],
    ['{{client.host}} {{client.port}} {{client.listen.port}}', '127.0.0.1 2006 2106'],
    ['{{db1.peer.port}} {{proxy.http}}', '1004 127.0.0.1:4004'],
    ['a {{each db}}{{name}}={{peer.port}}{{end}} {{name}}', 'a db1=1004,db2=2004,db3=3004 db2'],
    ['{{each db}}{{index}}{{end}} {{each proxy}}{{name}}\n{{end}}', '1,2,3 proxy\n'],
    ['{{folder}} {{shared}} {{run}} {"a":{"b":1}}', '/home /shared /run {"a":{"b":1}}'],
  ])('fill in %j', (text, filled) => expect(fill(text)).toBe(filled));

  it
    .runIf(process.platform !== 'win32')
    .each(['{{folder}}/a', '"{{folder}}/a"', "'{{folder}}/a'", '""{{folder}}/a'])(
    'keep an odd folder one word in %s',
    (word) => {
      const folder = `/my "b's" $(echo x) \`echo y\` \\`;
      expect(execFileSync('sh', ['-c', fill(`printf '<%s>' ${word}`, folder)], { encoding: 'utf8' })).toBe(
        `<${folder}/a>`,
      );
      expect(fill(['{{folder}}'], folder)).toEqual([folder]);
    },
  );

  it('mean nothing in a system without ports', async () => {
    await expect(check({ command: 'docker inspect -f {{.State}} db' })).resolves.toBeUndefined();
  });
});

describe('a wrong cluster', () => {
  const fault = (keys) => cluster({}, { faults: [{ action: 'partition', on: 'SET', ms: 10, ...keys }] });

  it.each([
    [cluster({ run: 'db {{pear}}' }), 'service db: {{pear}} is not known; did you mean {{peer}}?'],
    [cluster({ env: { A: '{{db4.peer}}' } }), '{{db4.peer}} is not known'],
    [cluster({ run: '{{each dbs}}{{peer}}{{end}}' }), 'These have some: db, proxy.'],
    [cluster({ run: '{{each db}}{{peer}}' }), 'needs an {{end}}'],
    [cluster({ run: 'db {{end}}' }), '{{end}} has no {{each NAME}}'],
    [cluster({}, { command: 'test {{client}}' }), 'write {{each db}}{{client}}{{end}}'],
    [cluster({}, { setup: 'init {{db1.peer}}' }), 'only {{folder}} and {{shared}}'],
    [cluster({ ports: [2379] }), 'ports'],
    [cluster({ ports: ['run'] }), 'has another meaning'],
    [cluster({ ports: undefined }), 'needs "ports"'],
    [cluster({ tap: 6379 }), 'is not for a service with "ports"'],
    [cluster({ cwd: 'db' }), 'Use {{folder}}'],
    [cluster({ ready: 2379 }), 'must be a text'],
    [fault({}), 'a partition needs the service'],
    [fault({ target: 'db.primary' }), 'db1, db2, db3, proxy, db, db.leader, db.follower'],
    [fault({ target: 'db1', others: ['db9'] }), '"others" must be a service'],
    [fault({ target: 'proxy.follower' }), '"target" must be a service'],
    [fault({ target: ['db', 'proxy'] }), 'no service is left'],
    [fault({ target: 'db.leader', others: 'db.leader' }), 'no service is left'],
    [fault({ target: 'db1', to: 'db' }), '"to" must be one replica'],
    [fault({ target: 'db1', from: 'db9' }), '"from" must be one replica'],
    [fault({ action: 'pause', target: 'db' }), '"target" must be a service'],
    [fault({ action: 'pause', target: ['db1'] }), 'must be one name'],
    [fault({ action: 'hold', direction: 'in' }), 'is not for hold, only for partition'],
  ])('is refused before anything starts (%#)', (given, message) =>
    expect(check(given)).rejects.toThrow(message),
  );
});
