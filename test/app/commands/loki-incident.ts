import { onTestFinished } from 'vitest';
import { loadIncident } from '../../servers/support/incidents.ts';
import { startLoki } from '../../sources/loki-stand-in.ts';

export const { lines, since, until } = loadIncident('etcd-leader-cut-off');
export const selector = '{job="lab"}';
export const WINDOW = ['--since', since, '--until', until, '--selector', selector];

/** A stand-in for Loki that holds a recorded incident and is stopped after the current test. */
export async function loki() {
  const records = lines.map(({ node, timeNs, text }) => ({
    labels: { job: 'lab', host: node },
    timeNs,
    line: text,
  }));
  const server = await startLoki(records, { maxEntries: 50 });
  onTestFinished(server.close);
  return server;
}
