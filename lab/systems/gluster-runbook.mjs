// GlusterFS: the incidents of its own runbook.
import { repeat } from '../rare-faults.mjs';
import { incident, runbookOf, sh } from '../runbook.mjs';
import { system as gluster } from './gluster.mjs';

const set = (lab, setting) => sh(lab.host('gfs1'), `gluster --mode=script volume set gv0 ${setting}`);

export const system = runbookOf(gluster, {
  'brick-folder-gone': incident(
    'gfs2',
    'disk-failure',
    'the file system under the brick of {culprits} vanishes while it runs; the health check of the brick ends it',
    {
      also: ['node-crash'],
      before: 6,
      leadUp: (lab) => {
        set(lab, 'storage.health-check-interval 5');
        return lab.sleep(5);
      },
      inject: (_lab, [host]) => sh(host, 'umount --lazy /srv/brick'),
    },
  ),
  'client-not-allowed': incident(
    'client',
    'tls-auth-failure',
    'auth.allow is set to a list that lacks {culprits}; later mended',
    {
      before: 10,
      seconds: 20,
      after: 10,
      inject: (lab) => set(lab, 'auth.allow 10.90.2.7'),
      heal: (lab) => set(lab, `auth.allow ${lab.host('client').ip}`),
    },
  ),
  'inodes-used-up': incident(
    'gfs3',
    'disk-full',
    'the brick of {culprits} has room but no free inode, while new files are made; later it gets more',
    {
      before: 12,
      seconds: 20,
      after: 8,
      inject: (lab, [host]) => {
        sh(host, 'mount -o remount,nr_inodes=$(($(df --output=iused /srv/brick | tail -1) + 10)) /srv/brick');
        repeat(lab, lab.host('client'), 'date > /mnt/mail$i', { seconds: 26 });
      },
      heal: (_lab, [host]) => sh(host, 'mount -o remount,nr_inodes=100000 /srv/brick'),
    },
  ),
});
