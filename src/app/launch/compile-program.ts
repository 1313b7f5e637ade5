// A step of the build. It runs typical commands, and stores the code that V8 compiled for them.
import { fileURLToPath } from 'node:url';
import { packageFile } from '#common/package-files';
import { loadProgram } from './script.ts';

/** All stored code is loaded at every start, so rare commands are better left out. */
const COMMANDS = [
  ['analyze', 'etcd-leader-cut-off/logs', '--json'],
  ['analyze', 'patroni-leader-cut-off/logs'],
  ['analyze', 'rabbitmq-one-link-lost/logs'],
  ['query', 'etcd-leader-cut-off/logs'],
];

process.chdir(fileURLToPath(packageFile('sessions')));
const { program, saveCompiled } = loadProgram();
for (const argv of COMMANDS)
  if ((await program.runCommand(argv)) !== 0) throw new Error(`dsdebug ${argv.join(' ')} failed`);
saveCompiled();
