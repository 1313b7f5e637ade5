/**
 * Checks that the running Node.js is supported. Every entry point runs this before the program loads, so it uses
 * only syntax that old versions can parse.
 */

/**
 * The oldest supported release, equal to `engines.node` in package.json. Earlier releases silently drop all but the
 * first frame of a zstd file.
 */
const OLDEST = '26.10';

/** One sentence on why this Node.js cannot run the program; undefined if it can. */
export function whyUnsupported(): string | undefined {
  const running = `${process.execPath} is Node.js ${process.versions.node}`;
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  const [oldestMajor = 0, oldestMinor = 0] = OLDEST.split('.').map(Number);
  if ((major - oldestMajor || minor - oldestMinor) < 0)
    return `dsdebug needs Node.js ${OLDEST} or later, but ${running}.`;
  return 'Temporal' in globalThis
    ? undefined
    : `dsdebug needs a build of Node.js with Temporal, such as the official one, but ${running} without it.`;
}
