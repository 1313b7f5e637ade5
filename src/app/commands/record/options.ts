/**
 * The options that `dsdebug record` and `provoke` share. They describe a *system*, which is a command and the
 * services that it needs, and how to record it. A *tap* is a proxy that sees a service's messages, and a *fault* is
 * an injected disturbance.
 */

import { ACTIONS } from '#experiments/faults/actions';
import type { CommandSpec } from '../define-command.ts';

const ACTION_HELP = Object.entries(ACTIONS)
  .map(([name, { settings }]) => `${name} (${Object.keys(settings).join(', ') || 'none'})`)
  .join(', ');

export const SYSTEM_OPTIONS: CommandSpec['options'] = {
  out: { type: 'string', value: 'FOLDER', help: 'A new or empty folder (default: recording-DATE-TIME)' },
  port: {
    type: 'string',
    value: 'N',
    help: 'Port for OTLP over HTTP and gRPC; 0 picks a free one (default: 4318, or for a cluster 0)',
  },
  host: { type: 'string', value: 'ADDRESS', help: 'Address to listen on for OTLP (default: 127.0.0.1)' },
  system: {
    type: 'string',
    value: 'FILE',
    help: 'A YAML file with services, command and faults; other options add to it or override it',
  },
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
    help: 'How long to wait for each service (default: 60)',
  },
  timeout: { type: 'string', value: 'SECONDS', help: 'End a run that takes longer, and count it as failed' },
  tap: {
    type: 'string',
    value: 'NAME=PORT[:TO_PORT]',
    help: 'Save the messages to this port in wire.log; the service listens on $PORT, or on TO_PORT; repeatable',
  },
  fault: {
    type: 'string',
    value: 'FAULT',
    help: `Inject a fault, such as '{action: hold, ms: 250, on: "PUT /tasks"}'; repeatable. The actions and their settings: ${ACTION_HELP}`,
  },
  follow: { type: 'string', value: 'FILE', help: 'Save what is appended to this log file; repeatable' },
  instrument: {
    type: 'boolean',
    help: 'See the sockets, files, SQLite statements and child programs of Node.js and Python processes, and the goroutines of go test, without a tap',
  },
  fresh: { type: 'boolean', help: 'Restart the services for each run' },
};
