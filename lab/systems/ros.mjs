// ROS 1: a delivery robot of five computers. roscore on one; on the others rospy and roscpp nodes under roslaunch.
import { readFileSync } from 'node:fs';
import { crash, cutOff, fillDisk, pause, planned, restartEach } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const CODE = readFileSync(new URL('../services/rover.py', import.meta.url));
const ENV = {
  ROS_MASTER_URI: 'http://core:11311',
  ROS_HOME: '/srv/ros',
  ROS_PACKAGE_PATH: '/srv/src:/usr/share',
};

const node = (pkg, type, name, args, inner = '') =>
  `<node pkg="${pkg}" type="${type}" name="${name}" args="${args}" respawn="true" respawn_delay="3">${inner}</node>`;
const ours = (role, inner) => node('rover', 'rover.py', role, role, inner);
const param = (name, value) => `<param name="${name}" value="${value}"/>`;

const NODES = {
  base: () => ours('wheels'),
  mast: ({ beams = 720, release = 1 }) => ours('lidar', param('beams', beams) + param('release', release)),
  nav: () => ours('planner'),
  console: () =>
    ours('missions') + node('rosbag', 'record', 'recorder', '-o /srv/bags/run /odom /cmd_vel /scan'),
};

export const system = {
  name: 'ros',
  packages: [
    'python3-roslaunch',
    'python3-rospy',
    'python3-rosmaster',
    'python3-rosparam',
    'python3-rosbag',
    'python3-std-msgs',
    'python3-std-srvs',
    'rosout',
  ],
  version: ['sh', '-c', 'echo ros_comm $(rosversion roslaunch)'],
  logFormat:
    'a folder a host: "[logger][LEVEL] time: message" (rospy, roslaunch, master), rosout.log and stdout with epoch seconds',
  async prepare(lab) {
    await lab.addHosts(['core', ...Object.keys(NODES)], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host, host.name);
      writeFile(host, '/srv/src/rover/manifest.xml', '<package/>\n');
      writeFile(host, '/srv/src/rover/rover.py', CODE, 0o755);
    }
    const disk = 'mkdir /srv/bags; mkfs.ext4 -q -m 0 /srv/disk.img 8G; mount -o loop /srv/disk.img /srv/bags';
    run(lab.host('console'), ['sh', '-ec', disk]);
  },
  async startHost(lab, host) {
    if (host.name !== 'core') return launch(lab, host, 'robot', NODES[host.name]({}));
    lab.start(host, ['roscore'], { env: ENV, log: null });
    const id = await lab.until('the master answers', () =>
      lab.ask(host, ['rosparam', 'get', '/run_id'], { env: ENV }),
    );
    for (const each of lab.hosts()) lab.collect(each, `/srv/ros/log/${id}`, `${each.name}/${id}`);
  },
  ready: (lab) =>
    lab.until(
      'a plan is made',
      () => lab.ask(lab.host('console'), ['grep', '-rl', 'accepted', '/srv/ros/log']),
      90,
    ),
  scenarios: {
    'healthy-rolling-restart': restartEach(Object.keys(NODES), { stop, settleSeconds: 10 }),
    'healthy-busy': planned(
      'a second node asks for 150 plans, ten a second',
      (lab) => {
        const survey = [
          '/srv/src/rover/rover.py',
          'missions',
          '__name:=survey',
          '_pause:=0.1',
          '_count:=150',
        ];
        lab.start(lab.host('console'), survey, { env: ENV, log: null });
        lab.collect(lab.host('console'), '/srv/ros/log/survey.log', 'console/survey.log');
      },
      { seconds: 20 },
    ),
    'master-crash': {
      ...crash('core', {
        fault: 'kill -9 all processes on {culprits}; later it is started again, and all nodes with it',
      }),
      heal: async (lab, [host]) => {
        await lab.startHost(host);
        const others = Object.keys(NODES).map(lab.host);
        await Promise.all(others.map((other) => stop(lab, other)));
        for (const other of others) await lab.startHost(other);
      },
    },
    'base-pause': pause('base'),
    'planner-cut-off': cutOff('nav', { seconds: 30, after: 30 }),
    'lidar-crash-loop': relaunched(
      'mast',
      { beams: '720deg' },
      {
        fault:
          '{culprits} restarted with a parameter at which its node ends, and roslaunch respawns it; later mended',
        pattern: 'crash-loop',
        also: ['node-crash'],
      },
    ),
    'message-type-changed': relaunched(
      'mast',
      { release: 2 },
      {
        fault:
          '{culprits} restarted with a release that publishes /scan with another message type, later rolled back',
        pattern: 'version-skew',
      },
    ),
    'same-node-name': {
      fault: 'a second node named /planner launched on {culprits} while that of nav runs, later ended',
      pattern: 'duplicate-node-id',
      pick: 'console',
      culpritsAccepted: ['console', 'nav'],
      seconds: 30,
      inject: (lab, [host]) => launch(lab, host, 'trial', NODES.nav()),
      heal: (_lab, [host]) => signal(host, 'SIGINT', 'trial.launch'),
    },
    'bag-disk-full': {
      ...fillDisk('console', '/srv/bags', { seconds: 35, after: 22, also: ['crash-loop', 'node-crash'] }),
      inject: (_lab, [host]) =>
        run(host, ['sh', '-c', 'cd /srv/bags; fallocate -l 9G ballast; cat /dev/zero >> ballast; true']),
    },
    'base-crash': crash('base', { after: 20 }),
  },
};

/** A host is launched anew with other settings, and later with the usual ones. */
function relaunched(pick, settings, truth) {
  const relaunch =
    (how) =>
    async (lab, [host]) => {
      await stop(lab, host);
      launch(lab, host, 'robot', NODES[host.name](how));
    };
  return { pick, seconds: 28, ...truth, inject: relaunch(settings), heal: relaunch({}) };
}

/** Ctrl-C to roslaunch, which ends its nodes. */
async function stop(lab, host) {
  signal(host, 'SIGINT', 'bin/roslaunch');
  await lab.until(`${host.name} has ended`, () => pidsOn(host).length === 0);
}

function launch(lab, host, name, nodes) {
  writeFile(host, `/srv/${name}.launch`, `<launch>${nodes}</launch>\n`);
  lab.start(host, ['roslaunch', '--wait', `/srv/${name}.launch`], { env: ENV, log: null });
}
