/** The lines that report a release or a change of settings, however often such lines occur. */

import type { Change, NodeLog } from './change.ts';
import { parseKeptSample } from './record-text.ts';

/** The English of deployment tools. It names no fault, so it is not in the catalog. */
const DEPLOYMENT =
  /\b(?:deploy(?:ed|ing|ment)|roll(?:ed|ing)?[ -]?out|rollback to|rolled back to|upgrad(?:ed|ing) to|new (?:version|release|image)|scaled (?:up|down) replica ?set|(?:config\w{0,7}|settings?|flags?)\b[^\n]{0,80}?\b(?:changed|updated|applied|reloaded|enabled|disabled))\b/i;
const MAX_CHARS = 300;
/** A line that one node logs more often is part of its work. */
const MAX_RECORDS = 200;
const MAX_DEPLOYMENTS = 1_000;

/** One change for each such record after start-up. They are shown only with an episode that they concern. */
export function deploymentLines(nodes: readonly NodeLog[]): Change[] {
  return nodes
    .flatMap((node) =>
      [...node.records].flatMap(([templateId, records]) =>
        records.length > MAX_RECORDS || !DEPLOYMENT.test(records[0]?.event.message.slice(0, MAX_CHARS) ?? '')
          ? []
          : records
              // The log of a deployment tool may have nothing else.
              .filter(
                ({ event }) =>
                  (event.timeMs ?? -Infinity) >=
                  (node.count <= MAX_RECORDS && node.records.size <= 4 ? 0 : (node.startupEndMs ?? 0)),
              )
              .map((record) => ({ node, templateId, record })),
      ),
    )
    .slice(-MAX_DEPLOYMENTS)
    .map(({ node, templateId, record }): Change => {
      const { timeMs } = record.event;
      const period = { startMs: timeMs, endMs: timeMs };
      const sample = parseKeptSample(record);
      return {
        change: 'new',
        sample,
        ...period,
        nodes: [node.name],
        service: node.service,
        count: 1,
        severity: 'plain',
        untested: 'rare',
        templateId,
        detail: '',
        isDeployment: true,
      };
    });
}
