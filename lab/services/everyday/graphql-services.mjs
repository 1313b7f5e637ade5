// Everyday incidents of the system `graphql-services`.
import { signal } from '../../network.mjs';
import { deploy } from '../deploys.mjs';
import { APPS } from '../sites/site.mjs';
import { COPED, causing, edited, everyday, SWITCH } from './shared.mjs';

const FILE = 'server.mjs';
const ODDITIES = [
  'query Cover { album(id: #) { cover } }',
  'query Shelf { albums(sort: "artist") { id } }',
  'query AlbumPage { album(id: "undefined") { title } }',
];
const RUSH = '2.75';
const ORDER = 'function order(_, { album }) {';
const readOnly = (value) =>
  `alter system set default_transaction_read_only = ${value}; select pg_reload_conf()`;

export function everydayScenarios(startShoppers) {
  const { badRelease, changedInDatabase, scenario, switched } = everyday({
    file: FILE,
    restart: (lab, host) => deploy(lab, host, {}),
    oddities: (lab) => startShoppers(lab, '0.04', ...ODDITIES),
  });
  return {
    'healthy-rush': scenario({
      ...COPED,
      inject: (lab) => startShoppers(lab, RUSH),
      heal: (lab) => signal(lab.host('visitors'), 'SIGTERM', RUSH),
    }),
    'subgraph-renames-field': badRelease(
      "renames a field that the gateways' supergraph still has: each album's page fails",
      [
        ['stock: Int! }', 'inStock: Int! }'],
        ['Album: { __resolve', 'Album: { inStock: ({ stock }) => stock, __resolve'],
      ],
      { only: 'catalog', culpritsAccepted: ['catalog', ...APPS], ...causing('version-skew') },
    ),
    'release-blocks-event-loop': badRelease(
      "waits for a command at each album's page, which blocks its event loop: requests queue up and time out",
      [['reviews({ id }) {', "reviews({ id }) {\n          load('child_process').execSync('sleep 0.9');"]],
      { only: 'reviews', after: 20, ...causing('latency-spike', 'throughput-collapse') },
    ),
    'flag-throws': switched({
      fault:
        'a feature flag is switched on at {culprits}, without a restart: the code behind it throws at half of the orders; later off',
      pattern: 'faulty-release',
      pick: 'orders',
      setUp: edited(['orders'], FILE, [
        [
          ORDER,
          `${ORDER}
  if (load('fs').existsSync('${SWITCH}')) [{ items: [] }, {}][album % 2].items.map((item) => item.id);`,
        ],
      ]),
    }),
    'import-empties-titles': changedInDatabase(
      'records',
      'update albums set title = null where id % 3 = 0',
      "update albums set title = 'Album ' || id",
      {
        fault:
          'an import on {culprits} empties the titles of a third of the albums, on which the unchanged catalog fails; later mended',
        pattern: 'poison-message',
        also: ['data-corruption'],
        culpritsAccepted: ['db', 'catalog'],
      },
    ),
    'database-set-read-only': changedInDatabase('records', readOnly('on'), readOnly('off'), {
      fault:
        'a setting meant for a replica is applied to {culprits}, which becomes read-only: orders and reviews fail; later taken back',
      pattern: 'faulty-release',
    }),
  };
}
