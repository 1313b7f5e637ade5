// The full corpus of recordings is not in the tree. This extracts it from the git history into a cache folder.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The last commit whose `test/recordings/` holds every recording, one archive per system. */
const COMMIT = '2497a4fde4cd6380395da5ed2b53fb683e699b03';
const SHORT_COMMIT = COMMIT.slice(0, 8);
const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const MAX_ARCHIVE_BYTES = 2 ** 28;

/**
 * The folder under `cache` that holds the corpus, one subfolder per recording; extracts it on first use.
 * Throws if it is not cached and git does not have the commit.
 */
export function extractCorpus(cache) {
  const target = join(cache, `corpus-${SHORT_COMMIT}`);
  if (existsSync(target)) return target;
  const archives = listArchives();
  process.stderr.write(`Extracting ${archives.length} archives from commit ${SHORT_COMMIT} into ${target}\n`);
  mkdirSync(cache, { recursive: true });
  // Renamed when complete, so that an interrupted extraction is never taken for the corpus.
  const partial = mkdtempSync(`${target}-partial-`);
  try {
    for (const path of archives) {
      const input = execFileSync('git', ['cat-file', 'blob', `${COMMIT}:${path}`], {
        cwd: ROOT,
        maxBuffer: MAX_ARCHIVE_BYTES,
      });
      execFileSync('tar', ['-xzf', '-', '-C', partial], { input });
    }
    if (!existsSync(target)) renameSync(partial, target);
  } finally {
    rmSync(partial, { recursive: true, force: true });
  }
  return target;
}

function listArchives() {
  const listing = spawnSync('git', ['ls-tree', '--name-only', COMMIT, 'test/recordings/'], {
    cwd: ROOT,
    encoding: 'utf8',
  });
  const archives = (listing.stdout ?? '').split('\n').filter((path) => path.endsWith('.tar.gz'));
  if (archives.length > 0) return archives;
  const reason = listing.error?.message ?? listing.stderr.trim();
  throw new Error(
    `The corpus is stored in commit ${SHORT_COMMIT}, which git cannot read here${reason && ` (${reason})`}.\n` +
      'In a shallow clone run `git fetch --unshallow`. Without the git history, use --subset.',
  );
}
