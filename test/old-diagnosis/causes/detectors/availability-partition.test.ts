import { availability } from '../../../../src/old-diagnosis/causes/detectors/availability/availability.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { member } from '../../../synthetic/members.ts';
import { every, log4j, syslog } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

/** One line about each of some peers, every two seconds. */
const about =
  (text: (peer: string) => string) =>
  (peers: string[], fromS = 60, toS = 90): string =>
    peers.map((peer) => every(2, fromS, toS, text(peer))).join('\n');
const timeouts = about((peer) => `WARN dial tcp ${peer}:7000: i/o timeout`);
const noRoute = about((peer) => `WARN connect to ${peer}:7000 failed: No route to host`);
const refusals = about((peer) => `WARN connect to ${peer}:7000 failed: Connection refused`);
const slowReads = about((peer) => `WARN request to ${peer}:7000 failed: Read timed out`);
const back = (peer: string, second = 90): string => `${second} INFO ${peer} is reachable again`;
const working = every(1, 2, 120, 'INFO applied batch #');
const restart = (stopS: number): string =>
  `${stopS} INFO Received SIGTERM, shutting down\n${stopS + 10} INFO Starting server version 3.1.0\n${stopS + 11} INFO ready to accept connections`;
const flaps = (peer: string): string =>
  [45, 62, 79, 96]
    .map((second) => `${timeouts([peer], second, second + 6)}\n${back(peer, second + 7)}`)
    .join('\n');

/** The logs of node1, node2 and so on. */
const cluster = (...blocks: string[]): Logs =>
  Object.fromEntries(blocks.map((block, i) => [`node${i + 1}.log`, member(block)]));
const kernel = (...blocks: string[]): Logs => ({
  'host1.log': syslog('host1')('0 cron[5]: job done', ...blocks, '120 cron[5]: job done'),
});
const linkDown = (second: number, forS: number): string =>
  `${second} kernel: e1000e: eth0 NIC Link is Down\n${second + forS} kernel: e1000e: eth0 NIC Link is Up 1000 Mbps`;

describeDetector(availability, {
  fires: [
    {
      name: 'a member and its peers lose each other',
      logs: cluster(timeouts(['node3']), timeouts(['node3']), timeouts(['node1', 'node2'])),
      pattern: 'network-partition',
      culprits: ['node3'],
      startS: 60,
    },
    {
      name: 'only the isolated member logs errors',
      logs: cluster('', '', noRoute(['node1', 'node2'])),
      pattern: 'network-partition',
      culprits: ['node3'],
      startS: 60,
    },
    {
      name: 'the smaller side of a split is the culprit',
      logs: cluster(
        ...Array<string>(3).fill(timeouts(['node4', 'node5'])),
        ...Array<string>(2).fill(timeouts(['node1', 'node2', 'node3'])),
      ),
      pattern: 'network-partition',
      culprits: ['node4', 'node5'],
      startS: 60,
    },
    {
      name: 'timeouts that name no node date the start',
      logs: cluster(
        timeouts(['node3'], 80, 100),
        timeouts(['node3'], 80, 100),
        `${every(4, 56, 80, 'WARN request timed out')}\n${timeouts(['node1', 'node2'], 80, 100)}`,
      ),
      pattern: 'network-partition',
      startS: 56,
      withinS: 2,
    },
    {
      name: 'a machine reports its link down',
      logs: kernel(linkDown(60, 30)),
      pattern: 'network-partition',
      culprits: ['host1'],
      startS: 60,
    },
    {
      name: 'a member finds no route, and does not say to whom',
      logs: cluster('', '', every(2, 60, 90, 'ERROR send failed: Network is unreachable')),
      pattern: 'network-partition',
      culprits: ['node3'],
      startS: 60,
    },
    {
      name: 'two members lose each other, and the third loses neither',
      logs: cluster(timeouts(['node2']), timeouts(['node1']), ''),
      pattern: 'asymmetric-partition',
      culprits: ['node1', 'node2'],
      startS: 60,
    },
    {
      name: 'one instance of a service cannot connect to a working database',
      logs: {
        'app1.log': member(working, timeouts(['db'])),
        'app2.log': member(working),
        'db.log': member(working),
      },
      pattern: 'asymmetric-partition',
      culprits: ['app1', 'db'],
      startS: 60,
    },
    {
      name: 'a running member refuses its peers',
      logs: cluster(refusals(['node3']), refusals(['node3']), working),
      pattern: 'asymmetric-partition',
      culprits: ['node3'],
      startS: 60,
    },
    {
      name: 'a member drops out and rejoins four times',
      logs: cluster(flaps('node3'), flaps('node3'), `${flaps('node1')}\n${flaps('node2')}`),
      pattern: 'membership-flapping',
      culprits: ['node3'],
      startS: 45,
    },
    {
      name: 'an interface goes down four times',
      logs: kernel(...[45, 60, 75, 90].map((second) => linkDown(second, 4))),
      pattern: 'membership-flapping',
      culprits: ['host1'],
      startS: 45,
    },
    {
      name: 'a member without a log refuses connections',
      logs: cluster(refusals(['node3']), refusals(['node3'])),
      pattern: 'node-crash',
      culprits: ['node3'],
      startS: 60,
    },
    {
      name: 'reads from a member with a sparse log time out',
      logs: cluster(
        `${slowReads(['node3'])}\n${back('node3')}`,
        `${slowReads(['node3'])}\n${back('node3')}`,
        '',
      ),
      pattern: 'process-pause',
      culprits: ['node3'],
      startS: 60,
    },
  ],
  quiet: [
    {
      name: 'members refuse each other while the cluster forms',
      logs: cluster(refusals(['node2', 'node3'], 1, 6), refusals(['node3'], 1, 6), ''),
      healthy: true,
    },
    {
      name: 'a rolling restart',
      logs: cluster(
        `${restart(45)}\n${refusals(['node2'], 76, 85)}`,
        `${refusals(['node1'], 46, 55)}\n${restart(75)}`,
        `${refusals(['node1'], 46, 55)}\n${refusals(['node2'], 76, 85)}`,
      ),
      healthy: true,
    },
    { name: 'one timeout', logs: cluster(slowReads(['node2'], 60, 61), '', ''), healthy: true },
    {
      name: 'one closed connection',
      logs: cluster('60 WARN link to node2:7000 failed: Connection reset by peer', '', ''),
      healthy: true,
    },
    { name: 'a link that comes up during boot', logs: kernel(linkDown(2, 2)), healthy: true },
    {
      name: 'one election',
      logs: cluster('60 INFO starting a new election at term 4', '', ''),
      healthy: true,
    },
    {
      name: 'read timeouts on a server that keeps working',
      logs: { 'app.log': member(slowReads(['db'])), 'db.log': member(working) },
    },
    {
      name: 'a crash is no partition',
      logs: {
        ...cluster(refusals(['node3']), refusals(['node3'])),
        'node3.log': log4j(every(1, 0, 60, 'INFO applied batch #'), '90 INFO Starting server version 3.1.0'),
      },
      patterns: ['network-partition', 'asymmetric-partition', 'membership-flapping'],
    },
    {
      name: 'retries at a slow, steady pace are no flapping',
      logs: cluster(every(12, 45, 110, 'WARN dial tcp node3:7000: i/o timeout'), '', ''),
      patterns: ['membership-flapping'],
    },
    {
      name: 'a member that loses all its peers has no partial partition',
      logs: cluster(timeouts(['node3']), timeouts(['node3']), noRoute(['node1', 'node2'])),
      patterns: ['asymmetric-partition', 'process-pause', 'node-crash'],
    },
  ],
});
