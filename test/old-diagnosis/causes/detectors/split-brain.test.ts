import { splitBrain } from '../../../../src/old-diagnosis/causes/detectors/consensus/split-brain.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { app, checkpoints, etcdMember, postgresStart } from '../../../synthetic/routine-logs.ts';
import { every, postgres } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const standby = (...blocks: string[]): string =>
  postgres(1)(
    '0 LOG:  starting PostgreSQL 15.4\n0.1 LOG:  entering standby mode',
    '0.2 LOG:  database system is ready to accept read-only connections',
    every(5, 2, 120, 'LOG:  restartpoint complete: wrote # buffers'),
    ...blocks,
  );
const promotion = (...ofPrimary: string[]): Logs => ({
  'pg1.log': postgres(1)(postgresStart, ...ofPrimary),
  'pg2.log': standby('60 LOG:  received promote request\n60.1 LOG:  selected new timeline ID: 2'),
  'pg3.log': standby(),
});

const master = (s: number): string => `${s} warn "Switching to state: MASTER"`;
const backup = (s: number): string => `${s} warn "Switching to state: BACKUP"`;
/** front1 leads from the start, and front2 takes the role at second 60. */
const takeover = (ofFirst: string, ofSecond = ''): Logs => ({
  'front1.log': app('front1', master(1), ofFirst),
  'front2.log': app('front2', backup(1), master(60), ofSecond),
});

describeDetector(splitBrain, {
  fires: [
    {
      name: 'a standby is promoted while its primary keeps working',
      logs: promotion(checkpoints),
      pattern: 'split-brain',
      culprits: ['pg2'],
      startS: 60,
    },
    {
      name: 'a second leader appears, and the first never steps down',
      logs: takeover(''),
      pattern: 'split-brain',
      culprits: ['front2'],
      startS: 60,
    },
    {
      name: 'the second leader retreats after a while',
      logs: takeover('', backup(95)),
      pattern: 'split-brain',
      culprits: ['front2'],
      startS: 60,
    },
    {
      name: 'a monitor finds two leaders',
      logs: {
        'monitor.log': app('monitor', every(5, 60, 120, 'error "More than one master, fix manually"')),
      },
      pattern: 'split-brain',
      startS: 60,
    },
  ],
  quiet: [
    { name: 'the previous leader steps down at once', logs: takeover(backup(60.5)), healthy: true },
    {
      name: 'the primary was shut down before the promotion',
      logs: promotion(
        every(5, 2, 55, 'LOG:  checkpoint complete: wrote # buffers'),
        '55 LOG:  received fast shutdown request\n55.5 LOG:  database system is shut down',
      ),
    },
    {
      name: 'the previous leader follows late after a requested transfer',
      logs: takeover(backup(71), '59.9 info "leadership transfer finished"'),
    },
    {
      name: 'a higher term fences the previous leader',
      logs: {
        'etcd1.log': etcdMember(1, '1 info "became leader at term 2"'),
        'etcd2.log': etcdMember(2, '60 info "became leader at term 3"'),
      },
    },
    {
      name: 'members each begin as leader while the cluster forms',
      logs: { 'front1.log': app('front1', master(1)), 'front2.log': app('front2', master(3), backup(12)) },
      healthy: true,
    },
  ],
});
