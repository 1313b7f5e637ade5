/** `dsdebug trace`: runs the tool `reconstruct_trace`. */

import { reconstructTraceTool } from '../tools/reconstruct-trace.ts';
import { logPaths, toolCommand } from './tool-command.ts';

export const command = toolCommand(reconstructTraceTool, {
  name: 'trace',
  summary: 'Follow requests across services: span tree, critical path, suspects, message flows, causal order',
  usage: '--logs GLOB... [--trace-id ID] [options]',
  operands: '[GLOB...]',
  except: ['text'],
  read: (input) => ({
    paths: logPaths(input),
    format: input.text('format') ?? (input.flag('json') ? undefined : 'text'),
  }),
});
