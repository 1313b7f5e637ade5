// OpenSearch: the incidents of its own runbook.
import { inSteps } from '../changes.mjs';
import { run } from '../network.mjs';
import { endJobs, incident, runbookOf, startJobs } from '../runbook.mjs';
import { ask, system as opensearch } from './opensearch.mjs';

const HOSTS = ['os1', 'os2', 'os3'];
const set = (lab, persistent) => ask(lab, '_cluster/settings', 'PUT', { persistent });
const post = (path, body) =>
  `set -o pipefail; curl -sS --fail-with-body -H 'content-type: application/json' http://os2:9200/${path} -d '${JSON.stringify(body)}' | cut -c 1-400`;

export const system = runbookOf(opensearch, {
  'flood-stage': incident(
    'os3',
    'disk-full',
    'the disk of {culprits} is 97 % full, over the flood-stage watermark: its indices turn read-only; later freed',
    {
      disk: '400m',
      seconds: 32,
      after: 22,
      leadUp: (lab) => set(lab, { 'cluster.info.update.interval': '10s' }),
      inject: (_lab, [host]) => run(host, ['fallocate', '-l', '388M', '/srv/data/ballast']),
      heal: (_lab, [host]) => run(host, ['rm', '/srv/data/ballast']),
    },
  ),
  'circuit-breaker': incident(
    'library',
    'memory-exhaustion',
    'a dashboard on {culprits} aggregates on _id, whose field data is more than the breaker allows, again and again',
    {
      culpritsAccepted: ['library', ...HOSTS],
      leadUp: (lab) => set(lab, { 'indices.breaker.fielddata.limit': '200b' }),
      inject: (lab) =>
        startJobs(lab, 'library', {
          dashboard: post('titles/_search', { size: 0, aggs: { ids: { terms: { field: '_id' } } } }),
        }),
      heal: (lab) => endJobs(lab, 'library', 'dashboard'),
    },
  ),
  'rejected-writes': incident(
    'library',
    'thundering-herd',
    'forty importers on {culprits} write at the same moment, again and again; the queue for writes holds three, and the rest is rejected',
    {
      also: ['latency-spike'],
      culpritsAccepted: ['library', ...HOSTS],
      setUp: (lab) => {
        const small = 'echo thread_pool.write.queue_size: 3 >> /srv/etc/opensearch.yml';
        for (const name of HOSTS) run(lab.host(name), ['sh', '-c', small]);
      },
      inject: (lab) => {
        const curl =
          'curl -sZ --parallel-immediate -H \'content-type: application/json\' -d \'{"title":"tea"}\'';
        const all = `${curl} 'http://os2:9200/titles/_doc?refresh=true&routing=[1-40]'`;
        startJobs(lab, 'library', { import: `! { ${all} 2>&1 || true; } | grep -oP '"error".{200}'` });
      },
      heal: (lab) => endJobs(lab, 'library', 'import'),
    },
  ),
  'healthy-node-drained': inSteps(
    'all shards moved off os3 by an allocation filter, and later allowed back',
    (lab, name) => set(lab, { 'cluster.routing.allocation.exclude._name': name }),
    ['os3', null],
    { apartSeconds: 12, after: 5 },
  ),
});
