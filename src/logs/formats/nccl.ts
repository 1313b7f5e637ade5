import { createEvent, type LogFormat, type ReadResult } from './format.ts';
import { levelOfWord } from './text/levels.ts';

/** `host:pid:tid [device]`. A warning has its source location before the level. */
const HEADER = /^([\w.-]{1,64}):(\d{1,9}):\d{1,9} \[-?\d{1,3}\] (?:(\S{1,120}) )?NCCL (INFO|WARN) /;

function readNccl(text: string): ReadResult {
  const [header, node, pid, component, word = ''] = HEADER.exec(text) ?? [];
  if (header === undefined) return undefined;
  return createEvent('nccl', text.slice(header.length), {
    level: levelOfWord(word),
    node,
    pid: Number(pid),
    component,
  });
}

/** What `NCCL_DEBUG` prints in jobs that run on several GPUs. It has no times. */
export const ncclFormat: LogFormat = {
  name: 'nccl',
  lead: /^\w/,
  parse: readNccl,
  samples: [
    {
      text: 'gpu-1:41:90 [0] misc/socket.cc:484 NCCL WARN Connect to 10.0.0.2 failed',
      level: 'warn',
      node: 'gpu-1',
      message: 'Connect to 10.0.0.2 failed',
    },
  ],
};
