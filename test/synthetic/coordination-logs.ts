import type { Logs } from './diagnose-logs.ts';
import { atSecond } from './write-log.ts';

/** A line: its second, its log's name, and its text, in which `$ISO` and `$PY` stand for the time. */
export type Line = [second: number, log: string, text: string];

/** Sorts lines into their logs. */
export function logsOf(lines: Line[]): Logs {
  const logs: Logs = {};
  for (const [second, log, text] of lines.toSorted((a, b) => a[0] - b[0])) {
    const iso = new Date(atSecond(second)).toISOString();
    const python = iso.slice(0, 23).replace('T', ' ').replace('.', ',');
    logs[`${log}.log`] = `${logs[`${log}.log`] ?? ''}${text.replace('$ISO', iso).replace('$PY', python)}\n`;
  }
  return logs;
}

export const json = (fields: object): string => JSON.stringify({ time: '$ISO', level: 'info', ...fields });

/** Twelve hexadecimal digits that depend on the arguments alone. */
export function hex(...seeds: number[]): string {
  const mixed = seeds.reduce((hash, seed) => Math.imul(hash ^ (seed + 7), 0x9e3779b1) >>> 0, 17);
  return `${mixed.toString(16).padStart(8, 'a')}c${((mixed >>> 7) % 4096).toString(16).padStart(3, 'f')}`;
}

export const range = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

type TaskEvent = 'claim' | 'done' | 'fail' | 'release' | 'expire' | 'reject';
/** How a program logs an event: the name of the log and the line. */
export type TaskStyle = (event: TaskEvent, task: number, worker: number) => [log: string, text: string];

const NAMES = ['planner', 'coder', 'critic'];
const uuid = (task: number): string => `${hex(task).slice(0, 8)}-11aa-42bb-83cc-${hex(task, 1)}`;

export const TASK_STYLES: Record<string, TaskStyle> = {
  'JSON, a log per worker': (event, task, worker) => {
    const msg = {
      claim: 'lease acquired',
      done: 'work item finished',
      fail: 'work item failed',
      release: 'lease released',
      expire: 'lease expired',
      reject: 'lost the race for the lease',
    }[event];
    return [`runner-${worker}`, json({ msg, unit: { id: `u-${task}` }, lease_ms: 30_000 })];
  },
  'JSON events of a coordinator': (event, task, worker) => {
    const name = {
      claim: 'job.assigned',
      done: 'job.completed',
      fail: 'job.failed',
      release: 'job.requeued',
      expire: 'job.stalled',
      reject: 'job.assignment_rejected',
    }[event];
    return ['scheduler', json({ event: name, jobId: task, assignee: `w${worker}`, queue: 'mail' })];
  },
  'JSON states with unknown field names': (event, task, worker) => {
    const to = {
      claim: 'CLAIMED',
      done: 'DONE',
      fail: 'FAILED',
      release: 'RELEASED',
      expire: 'EXPIRED',
      reject: 'DENIED',
    };
    return [
      'board',
      json({ msg: 'card moved', status: to[event], card: `K-${task}`, crew: `agent-${worker}` }),
    ];
  },
  'logfmt in one file': (event, task, worker) => {
    const msg = {
      claim: 'reserved',
      done: 'ack',
      fail: 'errored',
      release: 'nack',
      expire: 'timed out',
      reject: 'conflict',
    };
    return [
      'all',
      `ts=$ISO level=info consumer=c${worker} msg="${msg[event]}" ticket=${1000 + task} prio=${task % 3}`,
    ];
  },
  'prose in one file': (event, task, worker) => {
    const text = {
      claim: `worker-${worker} picked up job ${task}`,
      done: `worker-${worker} finished job ${task} in ${400 + (task % 7)} ms`,
      fail: `job ${task} failed on worker-${worker}`,
      release: `worker-${worker} put back job ${task}`,
      expire: `lease of worker-${worker} on job ${task} expired`,
      reject: `worker-${worker} could not lock job ${task}, skipping`,
    }[event];
    return ['pool', `$ISO INFO ${text}`];
  },
  'prose of a dispatcher': (event, task, worker) => {
    const name = NAMES[worker - 1];
    const text = {
      claim: `Assigned task #${task} to ${name}`,
      done: `Task #${task} completed by ${name}`,
      fail: `Task #${task} failed (${name})`,
      release: `Task #${task} returned to the queue`,
      expire: `Task #${task} timed out`,
      reject: `${name} declined task #${task}`,
    }[event];
    return ['dispatcher', `$PY INFO dispatcher: ${text}`];
  },
  'Python logging with agents as loggers': (event, task, worker) => {
    const text = {
      claim: `Taking subtask 'section ${task}'`,
      done: `Subtask 'section ${task}' is done`,
      fail: `Giving up on subtask 'section ${task}'`,
      release: `Handing off subtask 'section ${task}'`,
      expire: `Subtask 'section ${task}' timed out`,
      reject: `Subtask 'section ${task}' is already taken`,
    }[event];
    return ['crew', `$PY - crew.${NAMES[worker - 1]} - INFO - ${text}`];
  },
  Celery: (event, task, worker) => {
    const text = {
      claim: 'received',
      done: 'succeeded in 0.41s: None',
      fail: "raised unexpected: ValueError('x')",
      release: 'retry: Retry in 1s',
      expire: 'expired',
      reject: 'ignored',
    }[event];
    const process = event === 'claim' ? 'MainProcess' : `ForkPoolWorker-${1 + (task % 2)}`;
    const name = task % 2 ? 'shop.tasks.send_mail' : 'shop.tasks.resize';
    return [`celery${worker}`, `[$PY: INFO/${process}] Task ${name}[${uuid(task)}] ${text}`];
  },
  Sidekiq: (event, task, worker) => {
    const text = {
      claim: 'start',
      done: 'done',
      fail: 'fail',
      release: 'requeued',
      expire: 'interrupted',
      reject: 'skipped',
    };
    const jid = hex(task) + hex(task, 2);
    return [
      `sidekiq${worker}`,
      `$ISO pid=${40 + worker} tid=ox${task % 5} class=MailJob jid=${jid} INFO: ${text[event]}`,
    ];
  },
};

/** The events of one task: seconds after its start, event, and worker (0 is its usual one, 1 the next). */
export type Story = [afterS: number, event: TaskEvent, worker: number][];

const ROUTINE: Story = [
  [0, 'claim', 0],
  [0.6, 'done', 0],
];

/** Sixty tasks on three workers, one a second. Those that `isOdd` selects follow `story`. */
export function taskLogs(
  style: TaskStyle,
  story: Story,
  isOdd = (task: number) => task % 10 === 1 && task < 40,
): Logs {
  return logsOf(
    range(60).flatMap((task) =>
      (isOdd(task) ? story : ROUTINE).map(
        ([afterS, event, worker]): Line => [task + afterS, ...style(event, task, 1 + ((task + worker) % 3))],
      ),
    ),
  );
}
