import type { Logs } from './diagnose-logs.ts';
import { every, redis, service } from './write-log.ts';

const redisStart = (second: number): string => `
  ${second} C # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo
  ${second + 0.01} C # Redis version=7.0.15, bits=64, commit=00000000, modified=0, pid=812, just started
  ${second + 0.02} M * Server initialized
  ${second + 0.03} M * Ready to accept connections`;
const saves = (fromS: number, toS: number): string =>
  every(5, fromS, toS, 'M * 1 changes in 3600 seconds. Saving...');
const requests = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'info "request done" "n":#');

/** redis1 is killed at second 60 and restarts at 80. */
export const CRASH: Logs = {
  'redis1.log': redis(812)(redisStart(0), saves(2, 60)) + redis(944)(redisStart(80), saves(82, 120)),
  'redis2.log': redis(813)(
    redisStart(0.1),
    '1.0 S * Connecting to MASTER redis1:6379',
    '60.1 S # Connection with master redis1:6379 lost.',
    every(1, 60.2, 79, 'S # Error condition on socket for SYNC: connect to redis1:6379: Connection refused'),
    '81 S * MASTER <-> REPLICA sync: Finished with success',
  ),
};

/** node1 is paused from second 60 to 90. */
export const PAUSE: Logs = {
  'node1.log': service('node1')(requests(0, 60), requests(90, 150)),
  'node2.log': service('node2')(requests(0, 150), every(3, 62, 90, 'warn "peer node1 is unreachable"')),
};

/** The disk of node1 is full from second 62 to 90. */
export const FULL_DISK: Logs = {
  'node1.log': service('node1')(requests(0, 150), every(3, 62, 90, 'error "No space left on device"')),
};
