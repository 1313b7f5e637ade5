// npm's `prepare` step: builds the package after `npm ci`, before `npm pack`, and in the clone of a git install.
import { spawnSync } from 'node:child_process';

// Before version 12, npm passes --global on to the install in its temporary clone. That gets no compiler, and puts
// a link to the clone in the global folder, which dangles once the clone is deleted. Failing rolls it back.
if (process.env.npm_config_global === 'true' && process.env._PACOTE_NO_PREPARE_) {
  const url = process.env._PACOTE_NO_PREPARE_.split('\n').at(-1);
  process.stderr.write(
    `This npm cannot build a package from git during a global install. Pack it first:\n  npm install -g "./$(npm pack --silent --allow-git=all '${url}')"\n`,
  );
  process.exit(1);
}

// The build writes to stderr, so that the only output of `npm pack --silent` is the name of the tarball.
const { status } = spawnSync('npm run build', { shell: true, stdio: ['ignore', 2, 2] });
process.exit(status ?? 1);
