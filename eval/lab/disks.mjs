import { pidsOn, run, signal } from './network.mjs';

const startHost = (lab, host) => lab.startHost(host);
const shell = (host, script) => run(host, ['sh', '-ec', script]);
const imageOf = (host) => `${host.dir}/disk.img`;
const mounting = (host) => `mount -o loop,errors=remount-ro ${imageOf(host)}`;

/** Puts what is at `path` of a host on a device of its own (ext4 in a file), which goes with the host. */
export function ownDisk(host, path) {
  const owner = shell(host, `mkdir -p ${path}; stat -c %u:%g ${path}`).trim();
  shell(host, `mkfs.ext4 -q -E lazy_itable_init=0,root_owner=${owner} -d ${path} ${imageOf(host)} 1G`);
  shell(host, `${mounting(host)} ${path}; chmod 777 ${path}; rmdir ${path}/lost+found`);
}

/** The file system is shut down, as when its device is gone: all that is asked of it ends in an I/O error. */
export const failingDisk = (pick, path, more) =>
  brokenDisk(pick, path, 'answers with I/O errors', `xfs_io -x -c 'shutdown -f' ${path}`, more);

/** The kernel finds an error in the file system, and makes it read-only under the files that are open. */
export const readOnlyDisk = (pick, path, more) =>
  brokenDisk(
    pick,
    path,
    'turns read-only after an error',
    `sync -f ${path}; echo lab > /sys/fs/ext4/$(basename $(findmnt -no SOURCE ${path} | tail -1))/trigger_fs_error`,
    more,
  );

/** `meet` brings about what uses the disk. `node-crash` is added to `also` when the node ends of it. */
function brokenDisk(pick, path, how, script, { meet, match = ' ', start = startHost, ...truth } = {}) {
  const also = [...(truth.also ?? [])];
  return {
    fault: `the disk at ${path} of {culprits} ${how} while it runs; later it is checked and mounted anew, and the node started`,
    pattern: 'disk-failure',
    pick,
    seconds: 25,
    setUp: ownDisks(pick, path),
    ...truth,
    also,
    inject: (lab, [host]) => {
      shell(host, script);
      return meet?.(lab, host);
    },
    heal: async (lab, [host]) => {
      if (pidsOn(host, match).length === 0) also.push('node-crash');
      for (const name of ['SIGTERM', 'SIGKILL']) {
        signal(host, name, match);
        await lab.sleep(1.5);
      }
      shell(host, `umount ${path}; e2fsck -fy ${imageOf(host)} || test $? = 1; ${mounting(host)} ${path}`);
      await start(lab, host);
    },
  };
}

/** A `setUp` that gives a disk to the picked host, or to all when it is not yet known which. */
const ownDisks = (pick, path) => (lab) => {
  for (const host of typeof pick === 'string' ? [lab.host(pick)] : lab.hosts()) ownDisk(host, path);
};
