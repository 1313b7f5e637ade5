import type { RuleCases } from '../describe-rule.ts';
import { etcd, every, hashicorp, rabbitmq, service, zookeeper } from '../write-log.ts';

// The cases are written for this test, in the wording of the systems they name.

export const start = (s: number, i: number): string =>
  `${s} info "starting an etcd server" "etcd-version":"3.5.9","name":"etcd${i}"
   ${s + 0.5} info "ready to serve client requests"`;
export const work = (from: number, to: number): string =>
  every(1, from, to, 'info "applied request" "index":#');
export const refused = (from: number, to: number, i: number): string =>
  every(
    3,
    from,
    to,
    `warn "prober detected unhealthy status" "round-tripper-name":"raft","remote-peer-name":"etcd${i}","error":"dial tcp etcd${i}:2380: connect: connection refused"`,
  );
const rabbitStart = (s: number, i: number): string =>
  `${s} info Starting RabbitMQ 3.10.8 on Erlang 25.2.3 [jit]
   ${s + 0.2} info node           : rabbit@rmq${i}
   ${s + 0.8} info Server startup complete; 4 plugins started.`;
const rabbitWork = (from: number, to: number): string =>
  every(2, from, to, 'info accepting AMQP connection <0.#.0> (10.0.0.9:4# -> 10.0.0.1:5672)');
const vault = (i: number, ...blocks: string[]): string =>
  hashicorp(
    '0 [INFO]  agent: Consul agent running!',
    every(1, 1, 120, '[DEBUG] agent.server: serving read: n=#'),
    ...blocks.map((block) => block.replaceAll('$', String(i))),
  );

/** A ZooKeeper server that loses its leader at one second and finds one at another. */
const looking = (i: number, foundS: number, ...blocks: string[]): string =>
  zookeeper(i)(
    `0 INFO [main:QuorumPeerMain@152] - Starting quorum peer, myid=${i}`,
    every(1, 1, 120, 'INFO [NIOWorkerThread-1:NIOServerCnxn@1] - Client session # closed'),
    `60.2 INFO [QuorumPeer:QuorumPeer@1455] - LOOKING
     60.3 INFO [QuorumPeer:FastLeaderElection@946] - New election. My id = ${i}, proposed zxid=0x1
     ${foundS} INFO [QuorumPeer:QuorumPeer@1537] - FOLLOWING`,
    ...blocks,
  );
const lostLeader = (foundS: number, ...more: string[]): Record<string, string> => ({
  'zk1.log': looking(
    1,
    foundS,
    ...more,
    '60 WARN [QuorumPeer:Follower@128] - Exception when following the leader zk3: java.net.SocketTimeoutException: Read timed out',
  ),
  'zk2.log': looking(
    2,
    foundS + 0.1,
    '60 WARN [QuorumPeer:Follower@128] - Exception when following the leader zk3: java.net.SocketTimeoutException: Read timed out',
  ),
  'zk3.log': looking(
    3,
    82,
    '60 ERROR [LearnerHandler-zk1:LearnerHandler@719] - Unexpected exception: Connection to zk1 timed out',
    '60.1 ERROR [LearnerHandler-zk2:LearnerHandler@719] - Unexpected exception: Connection to zk2 timed out',
  ),
});

/** Three servers and three agents of one software; some servers lose all others for half a minute. */
const votingServers = (...lost: number[]): Record<string, string> => {
  const names = ['kv1', 'kv2', 'kv3', 'kv4', 'kv5', 'kv6'];
  const logs = names.map((name, i) => {
    const isLost = (other: string): boolean => lost.includes(names.indexOf(other) + 1);
    const missed = names.filter((other) => other !== name && (isLost(name) || isLost(other)));
    const cuts = missed.map((other) =>
      every(3, 60, 90, `[ERR] memberlist: failed to contact ${other}: dial tcp ${other}:8301: i/o timeout`),
    );
    const votes = i < 3 ? '2 [INFO] raft: entering follower state: leader=' : '';
    const elects =
      i < 3 && (lost.length > 1 || isLost(name))
        ? every(5, 62, 90, '[WARN] raft: Election timeout reached, restarting election')
        : '';
    return [`${name}.log`, vault(i + 1, votes, ...cuts, elects)];
  });
  return Object.fromEntries(logs);
};

/** Two of three servers die before anybody ever voted; the third and three agents miss them. */
const diedUnheard = (): Record<string, string> => {
  const dead = (i: number): string =>
    hashicorp(
      '0 [INFO]  agent: Consul agent running!',
      every(1, 1, 60, `[DEBUG] agent.server: serving ${i}: n=#`),
    );
  const misses = ['kv1', 'kv2'].map((name) =>
    every(
      3,
      60.2,
      100,
      `[ERR] memberlist: failed to contact ${name}: dial tcp ${name}:8301: connect: connection refused`,
    ),
  );
  const votes = every(5, 62, 100, '[WARN] raft: Election timeout reached, restarting election');
  const others = [3, 4, 5, 6].map((i) => [`kv${i}.log`, vault(i, ...misses, ...(i === 3 ? [votes] : []))]);
  return { 'kv1.log': dead(1), 'kv2.log': dead(2), ...Object.fromEntries(others) };
};

export const quorumLoss: RuleCases = {
  patterns: ['quorum-loss'],
  fires: [
    {
      name: 'two of three servers dead before they ever voted, beside agents that have no vote',
      pattern: 'quorum-loss',
      culprits: ['kv1', 'kv2'],
      startS: 60,
      logs: diedUnheard(),
    },
    {
      name: 'two of three servers cut off, beside agents that have no vote',
      pattern: 'quorum-loss',
      culprits: ['kv1', 'kv2'],
      startS: 60,
      logs: votingServers(1, 2),
    },
    {
      name: 'a leader cut off, and two others that find no new one until it is back',
      pattern: 'quorum-loss',
      startS: 60,
      logs: lostLeader(82),
    },
    {
      name: 'two of three etcd members killed at once',
      pattern: 'quorum-loss',
      culprits: ['etcd2', 'etcd3'],
      startS: 60,
      logs: {
        'etcd1.log': etcd(
          start(0, 1),
          work(1, 60),
          refused(60.4, 90, 2),
          refused(60.8, 90, 3),
          '62 warn "etcd1 stepped down to follower since quorum is not active"',
          every(2, 63, 90, 'info "etcd1 is starting a new election at term #"'),
          work(92, 130),
        ),
        'etcd2.log': etcd(start(0.1, 2), work(1, 60), start(90, 2), work(91, 130)),
        'etcd3.log': etcd(start(0.2, 3), work(1, 60), start(90.5, 3), work(91.5, 130)),
      },
    },
    {
      name: 'two of three RabbitMQ nodes gone',
      pattern: 'quorum-loss',
      culprits: ['rmq1', 'rmq3'],
      startS: 50,
      logs: {
        'rmq1.log': rabbitmq(rabbitStart(0, 1), rabbitWork(2, 50), rabbitStart(80, 1), rabbitWork(82, 120)),
        'rmq2.log': rabbitmq(
          rabbitStart(0, 2),
          rabbitWork(2, 120),
          '50.2 info node rabbit@rmq1 down: connection_closed',
          '50.3 info node rabbit@rmq3 down: connection_closed',
          '50.9 warning Cluster minority/secondary status detected - awaiting recovery',
        ),
        'rmq3.log': rabbitmq(rabbitStart(0, 3), rabbitWork(2, 50), rabbitStart(81, 3), rabbitWork(83, 120)),
      },
    },
    {
      name: 'a leader that loses two of its three peers to a cut and steps down',
      pattern: 'quorum-loss',
      startS: 60,
      logs: Object.fromEntries(
        [1, 2, 3].map((i) => [
          `consul${i}.log`,
          vault(
            i,
            ...[1, 2, 3]
              .filter((other) => other !== i)
              .map((other) =>
                every(
                  2,
                  60 + other / 10,
                  90,
                  `[ERROR] agent.server.raft: failed to contact: server-id=consul${other} error="dial tcp consul${other}:8300: no route to host"`,
                ),
              ),
            '61 [WARN]  agent.server.raft: failed to contact quorum of nodes, stepping down',
          ),
        ]),
      ),
    },
  ],
  quiet: [
    { name: 'one of three servers cut off, beside agents that have no vote', logs: votingServers(1) },
    {
      name: 'a leader cut off, and a new one that does not listen yet when the other comes to it',
      logs: {
        ...lostLeader(61),
        'zk1.log': looking(
          1,
          61,
          `61.1 WARN [LeaderConnector-zk2:Learner$LeaderConnector@448] - Unexpected exception connecting to zk2:2888: Connection refused
           61.2 WARN [LeaderConnector-zk2:Learner$LeaderConnector@448] - Unexpected exception connecting to zk2:2888: Connection refused
           61.5 INFO [LeaderConnector-zk2:Learner$LeaderConnector@384] - Successfully connected to leader, using address: zk2:2888`,
        ),
      },
    },
    { name: 'a leader cut off, and two others that choose a new one at once', logs: lostLeader(61) },
    {
      name: 'a leader cut off, and two others that choose a new one slowly, while it is still away',
      logs: lostLeader(
        71,
        every(
          3,
          63,
          82,
          'WARN [WorkerSender:QuorumCnxManager@401] - Cannot open channel to zk3: Connect timed out',
        ),
      ),
    },
    {
      name: 'one of three killed',
      logs: {
        'etcd1.log': etcd(start(0, 1), work(1, 130), refused(60.4, 90, 3)),
        'etcd2.log': etcd(start(0.1, 2), work(1, 130), refused(60.8, 90, 3)),
        'etcd3.log': etcd(start(0.2, 3), work(1, 60), start(90.5, 3), work(91.5, 130)),
      },
    },
    {
      name: 'a rolling restart with goodbyes',
      healthy: true,
      logs: Object.fromEntries(
        [1, 2, 3].map((i) => [
          `etcd${i}.log`,
          etcd(
            start(0, i),
            work(1, 30 + 20 * i),
            `${30 + 20 * i} info "received signal; shutting down" "signal":"terminated"`,
            start(33 + 20 * i, i),
            work(34 + 20 * i, 140),
          ),
        ]),
      ),
    },
    {
      name: 'two of five killed: three are a majority',
      logs: Object.fromEntries(
        [1, 2, 3, 4, 5].map((i) => [
          `etcd${i}.log`,
          i <= 3
            ? etcd(start(0, i), work(1, 130), refused(60.4, 90, 4), refused(60.8, 90, 5))
            : etcd(start(0, i), work(1, 60), start(90, i), work(91, 130)),
        ]),
      ),
    },
    {
      name: 'services of different kinds that die together are no quorum',
      logs: Object.fromEntries(
        ['cart', 'mail', 'web'].map((name) => [
          `${name}.log`,
          service(name)(
            '0 info "service starting"',
            '0.2 info "listening"',
            every(1, 1, name === 'web' ? 120 : 60, 'info "done" "n":#'),
            name === 'web'
              ? ''
              : '60 fatal "panic: runtime error: nil map"\n64 info "service starting"\n64.2 info "listening"',
          ),
        ]),
      ),
    },
  ],
};
