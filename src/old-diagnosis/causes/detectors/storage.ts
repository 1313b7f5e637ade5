import { AFTERMATH_MS, MAX_BACKOFF_MS, REACTION_MS } from '../../read/time-scales.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Detector } from './detector.ts';
import { exitsDuring, type StatedFault, type StatedSpell, statedFaults } from './stated-fault.ts';

/** The quiet time that separates two spells of disk errors. It is long because writers retry only now and then. */
const RETRY_GAP_MS = AFTERMATH_MS;

const NO_SPACE: StatedFault = {
  pattern: 'disk-full',
  message: 'no-space',
  signals: ['no-space'],
  recovery: ['space-relieved'],
  culprit: 'origin',
  gapMs: RETRY_GAP_MS,
};

/** Failed archiving, which fills the disk because a database keeps every log segment that it could not archive. */
const ARCHIVE_BACKLOG: StatedFault = {
  pattern: 'disk-full',
  message: 'archive-backlog',
  signals: ['archive-failed'],
  culprit: 'observer',
  minLines: 6,
  gapMs: 2 * RETRY_GAP_MS,
};

const DEVICE_FAILED: StatedFault = {
  pattern: 'disk-failure',
  message: 'io-error',
  signals: ['device-failed'],
  culprit: 'origin',
  gapMs: RETRY_GAP_MS,
  // An error that names another node is that of a socket. Some libraries report a full disk as an I/O error.
  accepts: ({ subjects, observer, timeMs }, { observations }) =>
    subjects.length === 0 &&
    !observations.has(['no-space'], { observer, fromMs: timeMs - RETRY_GAP_MS, toMs: timeMs + RETRY_GAP_MS }),
  features: (stated, timeline) => ({ exited: exitsDuring(stated, timeline) }),
};

const SLOW_DISK: StatedFault = {
  pattern: 'slow-disk',
  message: 'slow-io',
  signals: ['slow-disk'],
  culprit: 'observer',
  minLines: 2,
  gapMs: RETRY_GAP_MS,
  features: (stated, timeline) => ({ afterPause: followsPause(stated, timeline) }),
};

const CORRUPT_DATA: StatedFault = {
  pattern: 'data-corruption',
  message: 'corrupt',
  signals: ['data-corruption'],
  culprit: 'origin',
  // Damaged files are found again at every start.
  gapMs: MAX_BACKOFF_MS,
  features: (stated, timeline) => ({ exited: exitsDuring(stated, timeline) }),
};

const FAULTS = [NO_SPACE, ARCHIVE_BACKLOG, DEVICE_FAILED, SLOW_DISK, CORRUPT_DATA];

/** Disks that are full, broken or slow, and stored data that is damaged. */
export const storage: Detector = {
  id: 'storage',
  patterns: ['disk-full', 'disk-failure', 'slow-disk', 'data-corruption'],
  detect: (timeline) => FAULTS.flatMap((fault) => statedFaults(timeline, fault)),
};

/** Whether all lines come at the end of the culprit's silence. A resumed process reports its pending write as slow. */
function followsPause({ spell, culprit }: StatedSpell, { downtime }: ClusterTimeline): boolean {
  return downtime.some(
    ({ kind, node, endMs = Infinity }) =>
      kind === 'silence' &&
      node === culprit &&
      spell.every(({ timeMs }) => Math.abs(timeMs - endMs) <= REACTION_MS),
  );
}
