import type { CommandSpec } from './define-command.ts';

export const command: CommandSpec = {
  name: 'record',
  summary: 'Record a command and its services, once or many times: their output, log files and OTLP',
  usage: '[options] [-- COMMAND...]',
  operands: '[COMMAND...]',
  options: {
    out: { type: 'string', value: 'FOLDER', help: 'A new or empty folder (default: recording-DATE-TIME)' },
    port: {
      type: 'string',
      value: 'N',
      help: 'Port for OTLP over HTTP and gRPC; 0 picks a free one (default: 4318)',
    },
    host: { type: 'string', value: 'ADDRESS', help: 'Address to listen on (default: 127.0.0.1)' },
    service: {
      type: 'string',
      value: 'NAME=COMMAND',
      help: 'Run this in the shell beside the command, into NAME.log; repeatable, started in order',
    },
    ready: {
      type: 'string',
      value: 'NAME=PORT|TEXT',
      help: 'Wait until the service opens this port or prints this text (default: until its output pauses)',
    },
    'ready-timeout': {
      type: 'string',
      value: 'SECONDS',
      help: 'How long to wait for each --ready (default: 60)',
    },
    follow: { type: 'string', value: 'FILE', help: 'Save what is appended to this log file; repeatable' },
    repeat: {
      type: 'string',
      value: 'N',
      help: 'Run the command N times, into failed/run-NN and passed/run-NN, and print their differences',
    },
  },
  async run(input, terminal) {
    const [{ readSettings }, { record }] = await Promise.all([
      import('./record/settings.ts'),
      import('./record/run-recording.ts'),
    ]);
    return record(readSettings(input), terminal);
  },
};
