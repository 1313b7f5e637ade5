import type { RunContext } from '../../common/run-context.ts';
import type { LogFile } from '../../logs/event.ts';
import { hostInName, type Instance } from '../../logs/formats/json/instance.ts';
import { fileHead } from '../../logs/formats/probe/file-ends.ts';
import { readEvents } from '../../logs/read-events.ts';

/** The number of records sampled from all files together. */
const SAMPLED_RECORDS = 2_000;
const MIN_RECORDS_PER_FILE = 20;
/** A key or a column for a service or a container. */
const SERVICE_KEY = /(?:service|app|application|container)(?:.?name)?\\?["=,;|\t\r\n]/i;

/** The instances named `service@host` at the start of some files, for a query with no analysis to name its nodes. */
export async function sampleInstances(files: readonly LogFile[], context: RunContext): Promise<Instance[]> {
  const found = new Map<string | undefined, Instance>();
  for (const file of files.filter((one) => SERVICE_KEY.test(fileHead(one)))) {
    let left = Math.max(MIN_RECORDS_PER_FILE, SAMPLED_RECORDS / files.length);
    const sample = ({ node, resource }: Instance): false | undefined => {
      if (hostInName({ node, resource }) !== undefined) found.set(node, { node, resource });
      return --left > 0 ? undefined : false;
    };
    await readEvents(file, sample, {
      deadlineMs: context.deadlineMs,
      ...(context.signal && { signal: context.signal }),
    });
  }
  return [...found.values()];
}
