import { analyzeLogs } from '../../src/old-diagnosis/analyze-logs.ts';
import { temporaryFolder } from '../input/files/temporary-folder.ts';
import { type Logs, REQUEST } from '../synthetic/diagnose-logs.ts';

/** Writes logs to a temporary folder and analyzes them. */
export async function analyzeFiles(logs: Logs) {
  return (await analyzeLogs({ ...REQUEST, paths: ['.'] }, { baseFolder: temporaryFolder(logs) })).analysis;
}
