// Mosquitto: the incidents of its own runbook.
import { edited, misconfigured } from '../changes.mjs';
import { planned } from '../faults.mjs';
import { run } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { repeat } from '../rare-faults.mjs';
import { incident, runbookOf } from '../runbook.mjs';
import { system as mosquitto } from './mosquitto.mjs';

const BROKER = { stop: stopBy('SIGTERM', 'mosquitto -c'), match: 'mosquitto -c' };

export const system = runbookOf(mosquitto, {
  'shared-bridge-id': misconfigured(
    'south',
    edited('/srv/mosquitto.conf', '^restart_timeout', 'remote_clientid north.to-centre\\nrestart_timeout'),
    {
      ...BROKER,
      fault:
        '{culprits} restarted with settings copied from north, the client id of its bridge too; later mended',
      pattern: 'duplicate-node-id',
      also: ['membership-flapping'],
      culpritsAccepted: ['south', 'north'],
      before: 12,
      seconds: 28,
      after: 8,
    },
  ),
  'oversized-message': incident(
    'north',
    'poison-message',
    'a message of 200 KB is published at {culprits}; the centre takes 64 KB at most, and the bridge sends it again after each connection',
    {
      also: ['membership-flapping'],
      culpritsAccepted: ['north', 'centre'],
      seconds: 30,
      setUp: (lab) =>
        run(lab.host('centre'), ['sed', '-i', '1a max_packet_size 65536', '/srv/mosquitto.conf']),
      inject: (_lab, [host]) =>
        run(host, [
          'sh',
          '-c',
          'head -c 200000 /dev/zero | mosquitto_pub -i camera -t sensors/north/picture -q 1 -s',
        ]),
    },
  ),
  'healthy-fleet-update': planned(
    '120 displays connect to the centre, fetch a retained firmware, leave, and connect once more',
    async (lab) => {
      const centre = `-h ${lab.host('centre').ip}`;
      run(lab.host('north'), [
        'sh',
        '-c',
        `head -c 300000 /dev/zero | mosquitto_pub ${centre} -t firmware -r -s`,
      ]);
      const display = `mosquitto_sub ${centre} -i display-$i -c -q 1 -t firmware -W 4; sleep 3`;
      repeat(lab, lab.host('south'), `[ $i -le 120 ] && ( (${display}; ${display}) & )`, {
        seconds: 10,
        apartSeconds: 0.05,
      });
      await lab.sleep(12);
    },
    { before: 12, after: 2 },
  ),
});
