import type { Logs } from './diagnose-logs.ts';
import { etcd, every } from './write-log.ts';

// A cluster of three etcd members that starts with the logs, for the rules about one that does not form.

const start = (i: number): string =>
  `0 info "starting an etcd server" "etcd-version":"3.5.9","name":"etcd${i}","initial-advertise-peer-urls":["http://10.0.0.${i}:2380"]`;

export const member = (i: number, ...blocks: string[]): string => etcd(start(i), ...blocks);

export const work = (fromS = 3, toS = 90): string => every(2, fromS, toS, 'info "applied request" "index":#');

export const meets = (other: number, atS = 1): string =>
  `${atS} info "established TCP streaming connection with remote peer" "remote-peer-addr":"10.0.0.${other}:2380"`;

export const tries = (other: number, fromS: number, toS: number, error = 'i/o timeout'): string =>
  every(
    4,
    fromS,
    toS,
    `warn "failed to reach the peer URL" "error":"dial tcp 10.0.0.${other}:2380: ${error}"`,
  );

/** etcd1 and etcd2, which have met and both say `ofThird`; the log of etcd3 where it is given. */
export function twoOfThree(ofThird: string, third?: string): Logs {
  return {
    'etcd1.log': member(1, meets(2), work(), ofThird),
    'etcd2.log': member(2, meets(1), work(), ofThird),
    ...(third !== undefined && { 'etcd3.log': member(3, third) }),
  };
}
