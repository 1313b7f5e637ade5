// etcd: the incidents of its own runbook.

import { failsAgain, startedWith, wiped } from '../changes.mjs';
import { supervise } from '../damage.mjs';
import { planned, stopGently } from '../faults.mjs';
import { run, signal } from '../network.mjs';
import { plannedOn } from '../operations.mjs';
import { endJobs, incident, runbookOf, startJobs, withJobs } from '../runbook.mjs';
import { endpoints, system as etcd, etcdctl, follower, leader, leave } from './etcd.mjs';

const cli = (lab) => `etcdctl --endpoints=${endpoints(lab)}`;
const revision = (lab) => JSON.parse(etcdctl(lab, ['get', 'k1', '-w', 'json'])).header.revision;

/** Writes `count` values of 1 MB. */
function fill(lab, count) {
  const put = `head -c 750000 /dev/urandom | base64 -w0 | ${cli(lab)} put /reports/$i`;
  run(lab.host('client'), ['bash', '-c', `for i in $(seq ${count}); do ${put}; done`], { seconds: 60 });
}

const setPassword = (lab, password) =>
  run(lab.host('client'), [
    'sh',
    '-c',
    `echo ${password} | ${cli(lab)} --user root:root user passwd shop --interactive=false`,
  ]);

export const system = runbookOf(etcd, {
  'expensive-ranges': incident(
    leader,
    'latency-spike',
    'six clients list 40 MB of keys at {culprits} without a limit, again and again',
    {
      seconds: 22,
      leadUp: withJobs('client', (lab) => {
        fill(lab, 40);
        return { lookup: `${cli(lab)} get k1` };
      }),
      inject: (lab, [host]) => {
        const list = `etcdctl --endpoints=${host.ip}:2379 get --prefix /reports -w protobuf > /dev/null`;
        startJobs(
          lab,
          'client',
          { sync: `for n in $(seq 6); do ${list} & done; wait` },
          { everySeconds: 0.5 },
        );
      },
      heal: (lab) => endJobs(lab, 'client', 'sync'),
    },
  ),
  'wiped-member': failsAgain(
    follower,
    wiped('/srv/etcd', startedWith({ 'initial-cluster-state': 'existing' })),
    {
      also: ['node-crash', 'data-corruption'],
      notes:
        'The member lost its data and was not removed and added again: its leader knows it further ahead.',
      match: 'etcd',
      times: 6,
    },
  ),
  'phantom-member': incident(
    follower,
    'quorum-loss',
    'a fourth member was added and never started; {culprits} is stopped in order, which leaves two of four; later started again',
    {
      leadUp: (lab) => {
        etcdctl(lab, ['member', 'add', 'etcd-d', '--peer-urls=http://10.90.1.9:2380']);
        return lab.sleep(3);
      },
      inject: (_lab, [host]) => stopGently(host),
      heal: (lab, [host]) => lab.startHost(host),
    },
  ),
  'watcher-compacted': incident(
    'client',
    'message-loss',
    'a watcher on {culprits} resumes from its last revision after that has been compacted away, and tries the same again and again',
    {
      also: ['livelock'],
      leadUp: withJobs('client', (lab) => {
        const watch = `timeout 2 ${cli(lab)} watch --prefix k --rev ${revision(lab)}`;
        return { controller: `${watch} || [ $? = 124 ]` };
      }),
      inject: (lab) => etcdctl(lab, ['compact', String(revision(lab))]),
    },
  ),
  'healthy-large-defragmentation': planned(
    '60 MB written and half of it deleted, the history compacted, each member defragmented in turn',
    async (lab) => {
      fill(lab, 60);
      etcdctl(lab, ['del', '/reports/1', '/reports/4']);
      await lab.sleep(3);
      etcdctl(lab, ['compact', '--physical', String(revision(lab))]);
      await lab.sleep(3);
      etcdctl(lab, ['defrag', '--command-timeout=15s']);
    },
    { after: 2 },
  ),
  'password-rotated': incident(
    'client',
    'tls-auth-failure',
    'the password of the application on {culprits} is changed in etcd and not in the application; later changed back',
    {
      culpritsAccepted: ['client', 'etcd-a', 'etcd-b', 'etcd-c'],
      before: 6,
      leadUp: withJobs('client', (lab) => {
        signal(lab.host('client'), 'SIGKILL');
        for (const step of [
          'user add root:root',
          'user add shop:first',
          'user grant-role root root',
          'user grant-role shop root',
          'auth enable',
        ])
          etcdctl(lab, step.split(' '));
        return { register: `${cli(lab)} --user shop:first put k1 $i` };
      }),
      inject: (lab) => setPassword(lab, 'second'),
      heal: (lab) => setPassword(lab, 'first'),
    },
  ),
  'removed-member-restarted': incident(
    follower,
    'crash-loop',
    '{culprits} is removed from the cluster by mistake; its supervisor starts it again and again with its old data; it is not mended',
    {
      also: ['node-crash', 'cluster-id-mismatch'],
      seconds: 1,
      inject: async (lab, [host]) => {
        await leave(lab, host);
        await supervise(lab, host, { match: 'etcd', times: 6, everySeconds: 5 });
      },
    },
  ),
  'healthy-snapshot-catch-up': plannedOn(
    follower,
    '{culprits} stopped in order during 6500 writes, so that it catches up by a snapshot of the leader',
    async (lab, host) => {
      const url = `http://${lab.host(leader(lab)).ip}:2379/v3/kv/put?n=[1-6500]`;
      await stopGently(host);
      run(
        lab.host('client'),
        ['curl', '-sZ', '--noproxy', '*', '--parallel-max', '20', '-d', '{"key":"am9i","value":"MQ=="}', url],
        { seconds: 60 },
      );
      await lab.startHost(host);
    },
    { settings: { 'snapshot-count': 1000 }, before: 14, after: 6 },
  ),
});
