// Fetches the servers that the tests of sources run. Nothing is installed into the system, and no service starts.
import { execFileSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Kept between runs. Not in the home folder, because a server may run as an unprivileged user. */
const TOOLS = process.env.DSDEBUG_TEST_SERVERS ?? join(tmpdir(), `dsdebug-servers-${process.getuid?.()}`);

type AptGet = (...args: string[]) => string;

function run(program: string, args: string[], cwd: string): string {
  try {
    return execFileSync(program, args, { cwd, encoding: 'utf8', stdio: 'pipe', maxBuffer: 2 ** 26 });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    throw new Error(`${program} is not on PATH. The tests of sources need Debian, npm and micromamba.`);
  }
}

function once(name: string, install: (folder: string) => void): string {
  mkdirSync(TOOLS, { recursive: true, mode: 0o755 });
  if (lstatSync(TOOLS).uid !== process.getuid?.()) throw new Error(`${TOOLS} belongs to another user`);
  const folder = join(TOOLS, name.replace(/[^\w.-]+/g, '_'));
  const marker = `${folder}.done`;
  if (existsSync(marker)) return folder;
  rmSync(folder, { recursive: true, force: true });
  install(folder);
  writeFileSync(marker, '');
  return folder;
}

/** Unpacks into `root` the packages that `choose` names, with package lists of its own. */
function unpackDebian(root: string, settings: string[], choose: (aptGet: AptGet) => string[]): void {
  const apt = join(root, 'apt');
  for (const folder of ['lists/partial', 'archives/partial'])
    mkdirSync(join(apt, folder), { recursive: true });
  const options = [`Dir::State::Lists=${apt}/lists`, `Dir::Cache=${apt}`, 'Debug::NoLocking=1', ...settings];
  const aptGet: AptGet = (...args) =>
    run('apt-get', ['-qq', ...options.flatMap((option) => ['-o', option]), ...args], apt);
  aptGet('update');
  aptGet('download', ...new Set(choose(aptGet)));
  for (const file of readdirSync(apt).filter((name) => name.endsWith('.deb')))
    run('dpkg-deb', ['--extract', file, root], apt);
  rmSync(apt, { recursive: true });
}

/**
 * Unpacks Debian packages, with the dependencies that this machine lacks, and returns their root: programs are in
 * `usr/bin` and `usr/sbin`. Run them with `debianEnv(root)`.
 */
export function fromDebian(packages: string[]): string {
  return once(`debian-${packages.join('-')}`, (root) =>
    unpackDebian(root, [], (aptGet) => {
      const plan = aptGet('install', '--simulate', '--no-install-recommends', ...packages);
      return [...packages, ...plan.matchAll(/^Inst (\S+)/gm).map((match) => match[1] as string)];
    }),
  );
}

/**
 * Unpacks exactly these packages of another release of Debian, from this machine's mirror, and returns their root.
 * @param prepare runs once after the download
 */
export function fromDebianRelease(
  release: string,
  packages: string[],
  prepare: (root: string) => void,
): string {
  return once(`debian-${release}-${packages.join('-')}`, (root) => {
    const format = ['--no-release-info', '--format', '$(RELEASE) $(REPO_URI)'];
    const [, mirror] =
      /^[a-z]+-updates (.+)$/m.exec(run('apt-get', ['indextargets', ...format], TOOLS)) ?? [];
    if (mirror === undefined) throw new Error('apt knows no mirror of Debian');
    const list = `${root}.list`;
    writeFileSync(list, `deb ${mirror} ${release} main\n`);
    unpackDebian(root, [`Dir::Etc::SourceList=${list}`, 'Dir::Etc::SourceParts=-'], () => packages);
    prepare(root);
  });
}

/**
 * Unpacks the upstream source of a Debian package, which has the tests that a package of npm lacks.
 * @param prepare runs once after the download
 */
export function fromDebianSource(name: string, prepare: (folder: string) => void): string {
  return once(`debian-source-${name}`, (folder) => {
    const apt = join(folder, 'apt');
    mkdirSync(join(apt, 'lists/partial'), { recursive: true });
    const format = ['--no-release-info', '--format', '$(RELEASE) $(REPO_URI)'];
    const [, release, mirror] =
      /^([a-z]+)-updates (.+)$/m.exec(run('apt-get', ['indextargets', ...format], apt)) ?? [];
    if (mirror === undefined) throw new Error('apt knows no mirror of Debian');
    writeFileSync(join(apt, 'sources.list'), `deb-src ${mirror} ${release} main\n`);
    const options = [
      `Dir::State::Lists=${apt}/lists`,
      `Dir::Cache=${apt}`,
      `Dir::Etc::SourceList=${apt}/sources.list`,
      'Dir::Etc::SourceParts=-',
      'Debug::NoLocking=1',
    ].flatMap((option) => ['-o', option]);
    run('apt-get', ['-qq', ...options, 'update'], apt);
    run('apt-get', ['-qq', ...options, 'source', '--download-only', name], apt);
    const archive = readdirSync(apt).find((file) => file.includes('.orig.tar.'));
    if (archive === undefined) throw new Error(`${name} has no upstream archive`);
    run('tar', ['-xf', join(apt, archive), '--strip-components=1'], folder);
    rmSync(apt, { recursive: true });
    prepare(folder);
  });
}

/** The variables with which a program from `fromDebian` finds its libraries. */
export function debianEnv(root: string): Record<string, string> {
  const arch = `${process.arch === 'arm64' ? 'aarch64' : 'x86_64'}-linux-gnu`;
  const folders = [`usr/lib/${arch}`, `lib/${arch}`, 'usr/lib', `usr/lib/${arch}/clickhouse`];
  return { LD_LIBRARY_PATH: folders.map((folder) => join(root, folder)).join(':') };
}

/** Installs packages of conda-forge, such as `etcd` or `opensearch=3`. Programs are in `bin`. */
export function fromConda(...specs: string[]): string {
  return once(`conda-${specs.join('-')}`, (folder) => {
    run(
      'micromamba',
      ['create', '-y', '-q', '--override-channels', '-c', 'conda-forge', '-p', folder, ...specs],
      TOOLS,
    );
  });
}

/** Installs npm packages outside the project, without their scripts. They are in `node_modules` of the result. */
export function fromNpm(...specs: string[]): string {
  return once(`npm-${specs.join('-')}`, (folder) => {
    mkdirSync(folder);
    writeFileSync(join(folder, 'package.json'), '{"private":true}');
    run(
      'npm',
      ['install', '--prefix', folder, '--ignore-scripts', '--no-audit', '--no-fund', ...specs],
      folder,
    );
  });
}
