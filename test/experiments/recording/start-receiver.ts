import { onTestFinished } from 'vitest';
import { Folders } from '#experiments/recording/folders';
import { Receiver } from '#experiments/recording/receiver/receiver';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

/** A receiver on a free port, which is closed after the test. */
export async function startReceiver(isRepeated = false) {
  const out = temporaryFolder();
  const problems: string[] = [];
  const report = (problem: string): void => void problems.push(problem);
  const folders = new Folders(out, isRepeated, report);
  const receiver = new Receiver(folders, report);
  const endpoint = await receiver.listen('127.0.0.1', 0);
  onTestFinished(async () => {
    await receiver.close();
    for (const folder of folders.all) folder.finish({});
  });
  return { out, problems, folders, receiver, endpoint };
}
