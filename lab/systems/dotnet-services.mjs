// ASP.NET Core: a tyre dealer's front service asks two instances of an order service, which ask a stock service (HttpClient).
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, cutPair, fillDisk, pause, restartEach, smallDisk } from '../faults.mjs';
import { once } from '../once.mjs';
import { badDeploy, TIMES } from '../services/deploys.mjs';
import { everydayScenarios } from '../services/everyday/dotnet-services.mjs';
import { APPS, addSite, listening, startVisitors, steady, visit } from '../services/sites/site.mjs';

const FOLDER = fileURLToPath(new URL('../services/tyres', import.meta.url));
const ROLES = { stock: 'stock', app1: 'orders', app2: 'orders', www: 'front' };
const ENV = {
  API_KEY: 'of-this-year',
  RELEASE: '3.0.2',
  HOME: '/srv',
  // 192 MB, as in a container of 256.
  DOTNET_GCHeapHardLimit: '0xC000000',
  DOTNET_EnableDiagnostics: '0',
};
const PAGES = { 'GET /tyres/#': 24, 'POST /tyres/#/orders': 14, 'GET /favicon.ico': 1 };
// Each request that fails leaves long traces.
const SHORT = { before: 22, seconds: 22, after: 16 };

export const system = {
  name: 'dotnet-services',
  packages: ['conda-forge::dotnet', 'curl'],
  version: ['sh', '-c', 'dotnet --list-runtimes | cut -d" " -f1,2'],
  logFormat:
    'the console logger of .NET: "YYYY-MM-DD HH:MM:SS.mmm level: Category[event]", the message and exceptions indented below',
  async prepare(lab) {
    lab.usePrograms([join(installFromConda('dotnet=8'), 'lib/dotnet')]);
    await addSite(lab, ['stock', ...APPS]);
    smallDisk(lab.host('stock'), '/srv/disk', '4m');
    for (const host of Object.keys(ROLES).map(lab.host))
      await once('tyres', FOLDER, join(host.dir, 'srv/app'), (target) => {
        const sources = join(lab.dir, 'build');
        cpSync(FOLDER, sources, { recursive: true });
        build(sources, target);
      });
  },
  async startHost(lab, host) {
    if (!ROLES[host.name]) return;
    lab.start(host, ['env', '-C', '/srv/app', 'dotnet', 'Tyres.dll', ROLES[host.name]], {
      env: { ...ENV, ...host.deployed },
      log: `${host.name}/service.log`,
    });
    await listening(lab, host, host.name === 'www' ? 80 : 8080);
  },
  ready: (lab) => lab.until('the site', () => visit(lab, '/tyres/1')),
  load: (lab) => startVisitors(lab, 1.3, PAGES),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(APPS, { settleSeconds: 12 }), before: 25 },
    'healthy-steady': { ...steady('/tyres/7?axles=0'), before: 20, seconds: 5, after: 10 },
    'backend-killed': crash('app2', SHORT),
    'backend-pause': pause('app1', SHORT),
    'backend-cut-off': cutOff('app2', SHORT),
    'stock-killed': crash('stock', SHORT),
    'stock-pause': pause('stock', SHORT),
    'stock-link-cut': cutPair('app1', 'stock', {
      ...SHORT,
      also: ['network-partition'],
      culpritsAccepted: ['app1', 'stock'],
    }),
    'out-of-memory': badDeploy(
      'app1',
      { RELEASE: '3.1.0' },
      {
        fault: 'a release on {culprits} leaks until its heap is at the limit, later taken back',
        pattern: 'memory-exhaustion',
        also: ['memory-leak'],
        ...SHORT,
        seconds: 45,
      },
    ),
    'wrong-key': badDeploy(
      'app2',
      { API_KEY: 'of-last-year' },
      {
        fault: '{culprits} is deployed with an old API key for stock, later with the right one',
        pattern: 'tls-auth-failure',
      },
    ),
    'disk-full': fillDisk('stock', '/srv/disk', TIMES),
    ...everydayScenarios(FOLDER, build),
  },
};

/** With what the SDK brings alone: its only source of packages is the project's own folder. */
function build(folder, target) {
  const env = {
    ...process.env,
    DOTNET_CLI_HOME: folder,
    DOTNET_CLI_TELEMETRY_OPTOUT: '1',
    DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE: '1',
    DOTNET_SYSTEM_GLOBALIZATION_INVARIANT: '1',
  };
  const options = ['--source', folder, '--disable-build-servers', '-o', target];
  execFileSync('dotnet', ['publish', ...options], { cwd: folder, env, encoding: 'utf8' });
  execFileSync('chmod', ['755', target]);
}
