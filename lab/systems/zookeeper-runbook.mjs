// ZooKeeper: the incidents of its own runbook.
import { failsAgain } from '../changes.mjs';
import { run } from '../network.mjs';
import { incident, runbookOf } from '../runbook.mjs';
import { follower, system as zookeeper } from './zookeeper.mjs';

/** Runs Python on the client's host, with a session `zk` and a log. */
function withSession(lab, script) {
  const hosts = lab.members.map((name) => lab.host(name).ip).join(',');
  const start = `import logging, time, kazoo.client
logging.basicConfig(level=logging.INFO, format='%(asctime)s %(levelname)s %(name)s: %(message)s')
zk = kazoo.client.KazooClient('${hosts}')
zk.start()`;
  lab.node('client', lab.host('client'));
  return lab.start(lab.host('client'), ['/usr/bin/python3', '-c', `${start}\n${script}`]);
}

const byClient = (pattern, fault, script, more) =>
  incident('client', pattern, fault, {
    culpritsAccepted: ['client', 'zk1', 'zk2', 'zk3'],
    inject: (lab) => withSession(lab, script),
    ...more,
  });

export const system = {
  ...runbookOf(zookeeper, {
    'request-too-large': byClient(
      'poison-message',
      '{culprits} writes 1.2 MB, more than jute.maxbuffer: its connection is closed, and it tries the same again and again',
      `for _ in range(13):
    try: zk.set('/lab', b'x' * 1200000)
    except Exception as error: logging.error('could not save the assignment: %r', error)
    time.sleep(2)
zk.stop()`,
      { after: 10 },
    ),
    'session-too-large': byClient(
      'poison-message',
      '{culprits} closes a session whose ephemeral nodes have 2.5 MB of names: that transaction exceeds jute.maxbuffer, and the servers cannot read it; it is not mended',
      `for i in range(500): zk.create('/%d-%s' % (i, 'w' * 5000), ephemeral=True)
zk.stop()`,
      { also: ['quorum-loss', 'leader-election-churn'], seconds: 35 },
    ),
    'snapshots-deleted': failsAgain(
      follower,
      {
        what: 'a clean-up has deleted its snapshots and left the transaction logs',
        make: (_lab, host) =>
          run(host, ['sh', '-c', 'mkdir /srv/good && mv /srv/data/*/snapshot.* /srv/good']),
        undo: (_lab, host) => run(host, ['sh', '-c', 'mv /srv/good/* /srv/data/version-2']),
      },
      { also: ['node-crash', 'data-corruption'], times: 6 },
    ),
  }),
  packages: [...zookeeper.packages, 'python3-kazoo'],
};
