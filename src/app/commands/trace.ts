import { reconstructTraceTool } from '../tools/reconstruct-trace.ts';
import { defineCommand } from './define-command.ts';
import { forwardOptions, JSON_OPTION, logPaths, MAX_BYTES_OPTION, TIMEZONE_OPTION } from './options.ts';
import { runTool } from './run-tool.ts';

export const command = defineCommand({
  name: 'trace',
  summary: 'Follow requests across services: span tree, critical path, suspects, message flows, causal order',
  usage: '--logs GLOB... [--trace-id ID] [options]',
  options: {
    logs: {
      type: 'string',
      multiple: true,
      value: 'GLOB',
      help: 'Trace exports, logs or - (standard input); may be repeated',
    },
    'trace-id': { type: 'string', value: 'ID', help: 'Show this trace (default: an overview of all traces)' },
    visualize: {
      type: 'string',
      value: '[KIND]',
      choices: ['tree', 'timeline', 'sequence', 'space-time', 'html', 'none'],
      help: 'Draw a diagram: tree (if no KIND is given), timeline, sequence, space-time or html',
    },
    'analyze-flow': {
      type: 'boolean',
      help: 'Analyze the message flow between services; --visualize draws it',
    },
    baseline: {
      type: 'string',
      multiple: true,
      value: 'GLOB',
      help: 'Traces from a healthy period to compare with',
    },
    'adjust-clock-skew': {
      type: 'boolean',
      help: 'Show times adjusted for clock skew next to the raw times',
    },
    parser: {
      type: 'string',
      value: 'REGEX',
      help: 'Parse custom vector-clock logs; needs the named groups host, clock and event',
    },
    'execution-delimiter': {
      type: 'string',
      value: 'REGEX',
      help: 'Separator between executions in one file',
    },
    since: { type: 'string', value: 'TIME', help: 'Only traces that end at or after this time (ISO 8601)' },
    until: { type: 'string', value: 'TIME', help: 'Only traces that start at or before this time' },
    timezone: TIMEZONE_OPTION,
    output: { type: 'string', value: 'FILE', help: 'Write the diagram to an .html or .svg file' },
    limit: { type: 'string', value: 'N', help: 'Maximum number of traces in the overview (default: 10)' },
    'max-bytes': MAX_BYTES_OPTION,
    json: JSON_OPTION,
  },
  async run(input, terminal) {
    const args = { paths: logPaths(input), ...forwardOptions(input, ['logs']) };
    const answer = await runTool(reconstructTraceTool, args, input, terminal);
    return answer === undefined ? 2 : 0;
  },
});
