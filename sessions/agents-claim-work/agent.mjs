// node agent.mjs BOARD NAME claims the task `lint`. It exits with 1 if another agent has it.
import { claim } from './board.mjs';

const [board, name] = process.argv.slice(2);
process.exitCode = (await claim(board, 'lint', name)) ? 0 : 1;
