import { UserError } from '../../common/user-error.ts';
import { checkHistoryTool } from '../tools/check-history.ts';
import { type CommandInput, defineCommand } from './define-command.ts';
import { forwardOptions, JSON_OPTION, MAX_BYTES_OPTION } from './options.ts';
import { runTool } from './run-tool.ts';

export const command = defineCommand({
  name: 'check-history',
  summary: 'Check a recorded history of operations for linearizability or transaction isolation',
  usage: 'FILE [options]',
  operands: { path: 'FILE' },
  options: {
    model: {
      type: 'string',
      value: 'NAME',
      help: 'Data model: register, kv, list-append, ... (default: detected)',
    },
    'initial-value': {
      type: 'string',
      value: 'VALUE',
      help: 'Initial value of each object, as JSON (default: none)',
    },
    'nil-read': {
      type: 'string',
      value: 'MEANING',
      help: 'What a read of nil means: absent (default) or unknown',
    },
    partition: {
      type: 'string',
      value: 'BOOLEAN',
      help: 'Check each key separately (default: true); false treats all keys as one object',
    },
    'consistency-models': {
      type: 'string',
      multiple: true,
      value: 'NAME',
      help: 'Isolation levels to check transactions against (default: strict-serializable)',
    },
    anomalies: {
      type: 'string',
      multiple: true,
      value: 'TYPE',
      help: 'Check only for these anomalies, such as G1c',
    },
    'linearizable-keys': { type: 'boolean', help: 'rw-register: assume each key is linearizable' },
    'sequential-keys': { type: 'boolean', help: 'rw-register: assume each key is sequentially consistent' },
    'wfr-keys': { type: 'boolean', help: 'rw-register: assume writes follow reads within a transaction' },
    'allow-negative': { type: 'boolean', help: 'bank: allow negative balances' },
    'group-size': { type: 'string', value: 'N', help: 'long-fork: number of keys in a group' },
    'timeout-ms': { type: 'string', value: 'MS', help: 'Time limit of the check (default: 30000)' },
    'max-memory-mb': { type: 'string', value: 'MB', help: 'Memory limit of the check (default: 1024)' },
    'max-bytes': MAX_BYTES_OPTION,
    'fail-on-invalid': { type: 'boolean', help: 'Exit with status 1 if the history is invalid' },
    json: JSON_OPTION,
  },
  async run(input, terminal) {
    const answer = await runTool(checkHistoryTool, toolArguments(input), input, terminal);
    if (answer === undefined) return 2;
    const invalid = 'verdict' in answer.data && answer.data.verdict === 'invalid';
    return invalid && input.flag('fail-on-invalid') ? 1 : 0;
  },
});

function toolArguments(input: CommandInput): Record<string, unknown> {
  const [path, ...more] = input.positionals;
  if (path === undefined || more.length > 0) {
    throw new UserError('expected exactly one history file. Usage: dsdebug check-history FILE');
  }
  const args = forwardOptions(input, ['initial-value', 'fail-on-invalid']);
  args.path = path;
  const initial = input.text('initial-value');
  if (initial !== undefined) args.initial_value = jsonOrText(initial);
  return args;
}

function jsonOrText(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
