import { fileURLToPath } from 'node:url';

export const SESSIONS = fileURLToPath(new URL('../../sessions', import.meta.url));

/** Arguments for each tool but those of the memory, with paths in `SESSIONS`. */
export const CALLS = {
  analyze_logs: { paths: ['etcd-leader-cut-off/logs'] },
  query_logs: { paths: ['etcd-leader-cut-off/logs'], text: '/became leader/' },
  query_sql: {
    paths: ['etcd-leader-cut-off/logs'],
    sql: "SELECT node FROM logs WHERE message REGEXP 'became leader'",
  },
  find_differences: {
    paths: ['postgres-replication-login/logs'],
    baseline_paths: ['postgres-replication-login/healthy'],
  },
  match_failure_pattern: { symptoms: 'cluster has no leader' },
  reconstruct_trace: { paths: ['orders-payment-killed/traces'], visualize: 'sequence' },
  analyze_metrics: { paths: ['memory-growth-in-agents/metrics.csv'] },
  compare_state: { paths: ['state-divergence-after-partition/state'] },
  check_history: { history: '0 :invoke :write 1\n0 :ok :write 1' },
  fetch_telemetry: {},
};
