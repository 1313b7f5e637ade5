import { fileURLToPath } from 'node:url';
import { packageFile } from '../../common/package-files.ts';
import { sanitize } from '../../common/safety/safe-output.ts';

/** Incidents of the skill's worked examples: 0.3 MB of JSON and of text in several formats. */
const EXAMPLES = ['etcd-leader-cut-off/logs', 'patroni-leader-cut-off/logs', 'rabbitmq-one-link-lost/logs'];

/**
 * Analyzes example logs and discards the results, so that the first call finds the code loaded and compiled. It bypasses
 * the tool, which would store the analysis and open the memory database. The files are too small to be indexed.
 * @throws the reason of the signal when aborted
 */
export async function warmUp(signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  const { analyzeLogs } = await import('../../diagnosis/analyze-logs.ts');
  signal.throwIfAborted();
  const { fitSize } = await import('../../diagnosis/answer/size/fit-size.ts');
  const { DEFAULT_BYTES } = await import('../../diagnosis/answer/size/size-caps.ts');
  const context = { baseFolder: fileURLToPath(packageFile('sessions')), roots: [], signal };
  for (const path of EXAMPLES) {
    const { analysis } = await analyzeLogs({ paths: [path], max_findings: 10 }, context);
    signal.throwIfAborted();
    sanitize(fitSize(analysis, { detail: 'concise', maxBytes: DEFAULT_BYTES.concise, call: {}, output: {} }));
  }
}
