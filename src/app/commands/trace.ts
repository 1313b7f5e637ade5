import { reconstructTraceTool } from '../tools/reconstruct-trace.ts';
import { defineCommand } from './define-command.ts';
import { runTool } from './run-tool.ts';
import { JSON_OPTION, logPaths, toolOptions } from './tool-options.ts';

export const command = defineCommand({
  name: 'trace',
  summary: 'Follow requests across services: span tree, critical path, suspects, message flows, causal order',
  usage: '--logs GLOB... [--trace-id ID] [options]',
  options: { ...toolOptions(reconstructTraceTool), json: JSON_OPTION },
  async run(input, terminal) {
    const answer = await runTool(reconstructTraceTool, { paths: logPaths(input) }, input, terminal);
    return answer === undefined ? 2 : 0;
  },
});
