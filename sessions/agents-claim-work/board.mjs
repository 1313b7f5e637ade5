// A board of tasks in a folder, which several agents share.
import { appendFile, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

export async function reset(board) {
  await rm(board, { recursive: true, force: true });
  await mkdir(board, { recursive: true });
  await writeFile(join(board, 'lint.done'), '');
}

/** Resolves to whether this agent got the task. */
export async function claim(board, task, agent) {
  const file = join(board, `${task}.owner`);
  if (await readFile(file, 'utf8').catch(() => '')) return false;
  try {
    await writeFile(file, agent, { flag: process.env.FIXED ? 'wx' : 'w' });
  } catch (error) {
    if (error.code === 'EEXIST') return false;
    throw error;
  }
  await appendFile(join(board, `${task}.done`), `${agent}\n`);
  return true;
}

export async function doneBy(board, task) {
  return (await readFile(join(board, `${task}.done`), 'utf8')).split('\n').filter(Boolean);
}
