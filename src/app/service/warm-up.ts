/** Warms up the server's worker thread while it waits for its first call, so that this call is faster. */

import { fileURLToPath } from 'node:url';
import { packageFile } from '#common/package-files';

/** Incidents of the skill's worked examples: 0.3 MB of JSON and of text in several formats. */
const EXAMPLES = ['etcd-leader-cut-off/logs', 'patroni-leader-cut-off/logs', 'rabbitmq-one-link-lost/logs'];

/**
 * Analyzes example logs and discards the results, so that the first call finds the code loaded and compiled. It bypasses
 * the tool, which would store the analysis and open the memory database.
 * @throws the reason of the signal when aborted
 */
export async function warmUp(signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  const { rehearse } = await import('#analysis/diagnosis/diagnose');
  const context = { baseFolder: fileURLToPath(packageFile('sessions')), roots: [], signal };
  for (const path of EXAMPLES) await rehearse([path], context);
}
