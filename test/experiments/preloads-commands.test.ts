import { expect, it } from 'vitest';
import { lineFor, wordsFor } from '#experiments/preloads/commands';

const PRELOAD = { home: '/pkg', code: '00' };

it.each([
  'echo PYTHONPATH=. > .env',
  'echo "a; PYTHONPATH=." > run.sh',
  'cat > run.sh <<END\nPYTHONPATH=. pytest\nEND',
  'MY_PYTHONPATH=. pytest',
  'PYTHONPATH= pytest',
  'PYTHONPATH=$EXTRA pytest',
  'docker run -e PYTHONPATH=. tests',
])('leaves a line that may not set PYTHONPATH to a folder: %s', (line) => {
  expect(lineFor(line, PRELOAD)).toBe(line);
});

it.each([
  ['python3', 'tool.py', '-I'],
  ['python3', '-W', '-I', 'tool.py'],
  ['python3', '-I', '-'],
  ['python3', '-I', '--version'],
  ['grep', '-I', 'python3'],
  ['env', 'echo', 'PYTHONPATH=.', 'x'],
])('leaves a command that needs no change, or can have none: %s %s %s', (...argv) => {
  expect(wordsFor(argv[0] ?? '', argv, PRELOAD)).toEqual(argv);
});
