import { describe, expect, it } from 'vitest';
import { displayNames } from '../../src/system/display-names.ts';

const namesOf = (...sources: string[]): (string | undefined)[] => {
  const names = displayNames(
    sources.map((source) => ({ key: source, source, rawNode: undefined, records: 10 })),
  );
  return sources.map((source) => names.get(source));
};

describe('node names from paths', () => {
  it('are the machine for the error log of a program that only one of them has', () => {
    expect(namesOf('app1/fpm.log', 'app1/php-error.log', 'app2/fpm.log')).toEqual(['app1', 'app1', 'app2']);
  });
  it('are the folder if one of its logs has that host name and its siblings are machines', () => {
    const namedWith = (rawNode: string): (string | undefined)[] => {
      const sources = ['app1/uwsgi.log', 'app2/uwsgi.log', 'www/backends.log', 'www/varnishd.log'];
      const names = displayNames(
        sources.map((source, i) => ({
          key: source,
          source,
          rawNode: i === 2 ? rawNode : undefined,
          records: 10,
        })),
      );
      return sources.slice(2).map((source) => names.get(source));
    };
    expect(namedWith('www')).toEqual(['www', 'www']);
    expect(namedWith('edge7')).toEqual(['backends', 'varnishd']);
  });
  it('are not the folder for the error log of a numbered member', () => {
    expect(namesOf('east/load.log', 'east/web1-error.log', 'west/load.log')[1]).toBe('web1-error');
  });
  it('are the machine for what pm2 keeps of each process, and for the log of a supervisor', () => {
    const ofPm2 = (host: string) =>
      ['pm2', 'shop-out-0', 'shop-error-0', 'shop-out-1'].map((stem) => `${host}/${stem}.log`);
    expect(new Set(namesOf(...ofPm2('app1'), ...ofPm2('app2')))).toEqual(new Set(['app1', 'app2']));
    expect(namesOf('jobs/supervisord.log', 'db-1.log')[0]).toBe('jobs');
  });
  it('are apart for numbered files without a log of pm2 beside them', () => {
    expect(new Set(namesOf('shop-out-0.log', 'shop-out-1.log')).size).toBe(2);
  });
  it('are the stems where these differ', () => {
    expect(namesOf('db-1.log', 'x/db-2.log')).toEqual(['db-1', 'db-2']);
  });

  it('are the short ids of the containers whose logs Docker keeps', () => {
    const [one, other] = ['0a', '1b'].map((two) => `${two.repeat(32)}/${two.repeat(32)}-json.log`);
    expect(namesOf(one ?? '', other ?? '')).toEqual(['0a0a0a0a0a0a', '1b1b1b1b1b1b']);
  });

  it('are the hosts that support bundles are of', () => {
    const bundles = ['db-1-2026-11-21-abcdefg', 'db-2-03412345-2026-11-21-hijklmn'];
    expect(namesOf(...bundles.map((name) => `sosreport-${name}/var/log/messages`))).toEqual(['db-1', 'db-2']);
  });

  it('are the folder of a log and a console, beside files that are nodes', () => {
    expect(namesOf('db/server.out', 'db/engine.log', 'web.log')).toEqual(['db', 'db', 'web']);
  });

  it('stay the stems in a folder without a console, and where nothing lies beside it', () => {
    expect(namesOf('prod/app.log', 'prod/engine.log', 'web.log')).toEqual(['prod', 'engine', 'web']);
    expect(namesOf('run/server.out', 'run/engine.log')).toEqual(['run', 'engine']);
  });

  it('are the folders where each node has one', () => {
    expect(namesOf('a/server.log', 'a/gc.log', 'b/server.log')).toEqual(['a', 'a', 'b']);
    expect(namesOf('n1/patroni.log', 'n1/postgresql.log', 'n2/patroni.log')).toEqual(['n1', 'n1', 'n2']);
  });

  it('are the folders where the files are named as logs, numbered or not', () => {
    const slots = ['StartLog', 'StarterLog.slot1_1', 'StarterLog.slot1_2'];
    const sources = ['exec1', 'exec2'].flatMap((host) => slots.map((log) => `${host}/${log}`));
    expect(new Set(namesOf(...sources, 'hub/StartLog', 'hub/CollectorLog'))).toEqual(
      new Set(['exec1', 'exec2', 'hub']),
    );
  });

  it('are the stems where the logs of one folder are named after their nodes', () => {
    expect(namesOf('logs/node1_log.txt', 'logs/node2_log.txt')).toEqual(['node1_log', 'node2_log']);
  });

  it('are the stems where these only end in log', () => {
    expect(namesOf('shop/catalog.log', 'shop/blog.log')).toEqual(['catalog', 'blog']);
  });

  it('are one for a log and the folder of its name beside it', () => {
    expect(namesOf('web1.log', 'web1/agent.log', 'web2/agent.log')).toEqual(['web1', 'web1', 'web2']);
  });

  it('are folder and stem if each folder holds several nodes', () => {
    const names = namesOf('good/db-1.log', 'good/db-2.log', 'bad/db-1.log', 'bad/db-2.log');
    expect(names).toEqual(['good/db-1', 'good/db-2', 'bad/db-1', 'bad/db-2']);
  });

  it('stay the stems in the topmost folder, whatever stands below it', () => {
    const names = namesOf('gateway.log', 'orders.log', 'old/gateway.log', 'old/orders.log');
    expect(names).toEqual(['gateway', 'orders', 'old/gateway', 'old/orders']);
  });

  it('are the machines of log bundles, whatever else these hold', () => {
    const bundle = (machine: string, run: string): string[] =>
      ['agent', 'monitor', 'worker'].map((stem) => `${machine}/${run}/${stem}.log`);
    const sources = [...bundle('m1', 'run-7'), ...bundle('m2', 'run-7'), ...bundle('m3', 'run-8')];
    const names = namesOf(...sources, 'm1/run-7/events/task-41.log', 'm2/start.log', 'shop.log');
    expect(new Set(names.slice(0, 9))).toEqual(new Set(['m1', 'm2', 'm3']));
    expect(names.slice(9)).toEqual(['m1', 'm2', 'shop']);
  });

  it('are the machines below which each process has a folder with its id', () => {
    const process = (folder: string): string[] =>
      ['manager', 'worker_0', 'worker_1'].map((stem) => `${folder}/${stem}.log`);
    const folders = [
      'node1/block-0/45dadf3c9a44',
      'node2/block-1/832405f0bf85',
      'node2/block-1/e55fd981b036',
    ];
    expect(new Set(namesOf(...folders.flatMap(process)))).toEqual(new Set(['node1', 'node2']));
  });

  it('stay those of the members in the folders of runs with ids', () => {
    const runs = ['45dadf3c9a44', '832405f0bf85'].flatMap((run) => [`${run}/db-1.log`, `${run}/db-2.log`]);
    expect(new Set(namesOf(...runs)).size).toBe(4);
  });

  it('are the parent folder of per-task logs', () => {
    const names = namesOf(
      'w1/worker.log',
      'w1/tasks/dag_id=bake/run_id=7/attempt=1.log',
      'w1/tasks/dag_id=sell/run_id=8/attempt=2.log',
      'w2/worker.log',
      'w2/tasks/dag_id=bake/run_id=9/attempt=1.log',
    );
    expect(names).toEqual(['w1', 'w1/tasks', 'w1/tasks', 'w2', 'w2/tasks']);
  });

  it('are not process numbers if a parent folder has a name', () => {
    const sources = [
      'n1/n1.log',
      'n1/work/app-7/0/stderr',
      'n2/n2.log',
      'n2/work/app-7/1/stderr',
      'n2/work/app-7/2/stderr',
    ];
    expect(namesOf(...sources)).toEqual(['n1', 'n1', 'n2', 'n2', 'n2']);
    expect(namesOf('data/7000/server.log', 'data/7001/server.log')).toEqual(['7000', '7001']);
  });
});
