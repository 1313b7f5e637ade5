import { posix } from 'node:path';
import type { Rotation } from './rotation.ts';

/**
 * Names by which each run of a process has files of its own: who writes, and where. In this order, Kubernetes' pods
 * (`NAMESPACE_POD_UID/CONTAINER/RUN.log`) and containers (`POD_NAMESPACE_CONTAINER-ID.log`), glog
 * (`PROGRAM.HOST.USER.log.LEVEL.TIME.PID`), CockroachDB (`PROGRAM.HOST.USER.TIME.PID.log`), and the
 * Kubernetes Dashboard (`logs-from-CONTAINER-in-POD.log`).
 */
const RUNS = [
  /(?:^|\/)[a-z0-9-]+_(?<node>[a-z0-9.-]+)_[0-9a-f-]{32,36}\/(?<program>[a-z0-9.-]+)\/(?<run>\d+)\.log(?:\.(?<date>\d{8}-\d{6}))?$/,
  /(?:^|\/)(?<node>[a-z0-9.-]+)_[a-z0-9-]+_(?<program>[a-z0-9.-]+)-[0-9a-f]{64}\.log$/,
  /(?:^|\/)(?<program>[\w-]+)\.(?<node>[\w.-]+)\.[\w$-]+\.log\.(?<level>INFO|WARNING|ERROR|FATAL)\.(?<date>\d{8}-\d{6})\.\d+$/,
  /(?:^|\/)(?<program>[\w-]+)\.(?<node>[\w.-]+)\.[\w$-]+\.(?<date>20\d\d-\d\d-\d\dT\d\d_\d\d_\d\dZ)\.\d+\.log$/,
  /(?:^|\/)logs-from-(?<program>[a-z0-9-]{1,63}?)-in-(?<node>[a-z0-9.-]{1,253})\.(?:log|txt)$/,
];
/** Sorts behind every date. */
const LIVE = '~';

/**
 * Reads the name of a file that holds one run of a process, or a part of one. The runs of a program on one node are one
 * log, `NODE.log#PROGRAM`; undefined for other names.
 */
export function readRunFile(path: string): Rotation | undefined {
  for (const names of RUNS) {
    const found = names.exec(path);
    if (found?.groups === undefined) continue;
    const { node, program, run, level, date = LIVE } = found.groups;
    const source = `${node}.log#${level === undefined ? program : `${program}.${level}`}`;
    return { source: posix.join(path.slice(0, found.index), source), rank: [Number(run ?? 0), date, 0] };
  }
  return undefined;
}
