// Reads labeled incidents. Each is a folder with `logs/` and `truth.json`:
// { system, pattern ("none" for a healthy run), also: [patterns that are accepted as well], culprits, culprits_accepted?,
//   start, end, invisible?, nodes?: { name: { ip, log } } }
// or, for a multi-fault run, { system, incidents: [the same], start, end }.
// A folder may hold them in archives (*.tar.gz) instead, as eval/recordings does.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The recordings in the repository, used when no folder is given. */
const DEFAULT_FOLDERS = ['../../sessions', '../../test/golden'].map((path) =>
  fileURLToPath(new URL(path, import.meta.url)),
);

/** The labeled incidents under the given folders, sorted by name. Exits with status 2 if there are none. */
export function labelledIncidents(folders) {
  const sources = folders.length > 0 ? folders : DEFAULT_FOLDERS;
  const found = sources.map(unpack).flatMap((folder) =>
    readdirSync(resolve(folder))
      .sort()
      .filter((name) => ['truth.json', 'logs'].every((part) => existsSync(join(folder, name, part))))
      .map((name) => readIncident(resolve(folder, name)))
      .filter((incident) => incident !== undefined),
  );
  if (found.length > 0) return found;
  process.stderr.write(
    `no labeled incident in ${sources.join(', ')}: expected NAME/truth.json and NAME/logs/\n`,
  );
  process.exit(2);
}

/** Extracts a folder's archives into a temporary folder, removed at exit. Returns the folder itself if it has none. */
function unpack(folder) {
  const archives = readdirSync(folder).filter((name) => name.endsWith('.tar.gz'));
  if (archives.length === 0) return folder;
  const target = mkdtempSync(join(tmpdir(), 'dsdebug-recordings-'));
  process.on('exit', () => rmSync(target, { recursive: true, force: true }));
  for (const name of archives)
    execFileSync('tar', ['-xzf', resolve(folder, name), '-C', target], { stdio: 'pipe' });
  return target;
}

function readIncident(folder) {
  const truth = JSON.parse(readFileSync(join(folder, 'truth.json'), 'utf8'));
  if (truth.invisible) return undefined;
  const logs = join(folder, 'logs');
  const listed = truth.incidents ?? (truth.pattern === 'none' ? [] : [truth]);
  const name = basename(folder);
  return {
    name,
    system: truth.system ?? name.replace(/-.*$/, ''),
    logs,
    files: listFiles(logs),
    long: truth.incidents !== undefined,
    nodes: truth.nodes ?? {},
    faults: listed.map((fault) => ({
      pattern: fault.pattern,
      accepted: [fault.pattern, ...(fault.also ?? [])],
      culprits: fault.culprits ?? [],
      culpritsAccepted: fault.culprits_accepted ?? fault.culprits ?? [],
      startMs: Date.parse(fault.start),
      endMs: fault.end ? Date.parse(fault.end) : Number.POSITIVE_INFINITY,
    })),
  };
}

function listFiles(folder) {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)))
    .sort();
}
