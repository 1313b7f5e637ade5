import { FIRST_LINES_AGAIN } from '../../scan/unworded-excerpt.ts';
import { type Observation, observationsOf } from '../case.ts';

/**
 * Whether first lines come again only in a log that a process writes beside the one with its start banner: that of one of its
 * parts, which starts and stops while the process runs. Both logs name the same stream.
 */
export function isOfSideLog(own: readonly Observation[], cluster: readonly Observation[]): boolean {
  const [first] = cluster;
  if (
    first === undefined ||
    cluster.some(({ signal, file }) => signal !== FIRST_LINES_AGAIN || file !== first.file)
  )
    return false;
  const banners = observationsOf({ observations: own }, ['process-started']);
  const name = nameIn(first);
  return (
    name !== undefined &&
    !banners.some(({ file }) => file === first.file) &&
    banners.some(({ file }) => own.some((seen) => seen.file === file && nameIn(seen) === name))
  );
}

/** What a record calls its stream, beside the log that it stands in. */
function nameIn({ stream }: Observation): string | undefined {
  return stream.split('\0')[1] || undefined;
}
