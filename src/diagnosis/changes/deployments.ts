/** The lines that report a release or a change of settings, however often such lines occur. */

import { sumBy } from '../../common/counting.ts';
import { asString } from '../../common/json.ts';
import type { Change, NodeLog } from './change.ts';
import { watchOf } from './line-behavior.ts';
import { keptRecords } from './node-logs.ts';
import { parseKeptSample } from './record-text.ts';

/** The English words for a release and for a changed setting. They name no fault, so they are not in the catalog. */
const RELEASE =
  /\b(?:deploy(?:ed|ing|ment)|roll(?:ed|ing)?[ -]?out|roll(?:ed|ing)? ?back to|upgrad(?:ed|ing) to|new (?:version|release|image)|scaled (?:up|down) replica ?set)\b/i;
const SETTING =
  /\b(?:config\w{0,7}|settings?|flags?)\b[^\n]{0,80}?\b(?:changed|updated|applied|reloaded|enabled|disabled)\b/i;
const MAX_CHARS = 300;
/** The most records of such a template on one node. A more frequent line is part of the node's work. */
const MAX_RECORDS = 200;
const MAX_DEPLOYMENTS = 1_000;

/** One change for each such record after start-up. They are shown only with an episode that they concern. */
export function deploymentLines(nodes: readonly NodeLog[]): Change[] {
  const watchedFromMs = watchOf(nodes).startMs;
  return nodes
    .flatMap((node) =>
      [...node.templates].flatMap(([templateId, own]) => {
        if (sumBy(own, ({ count }) => count) > MAX_RECORDS) return [];
        const records = keptRecords(own);
        const { message = '', fields } = records[0]?.event ?? {};
        const text = `${asString(fields?.['event.name']) ?? ''} ${message}`.slice(0, MAX_CHARS);
        // Every start reports its settings. A release may be the first thing that a new instance logs.
        const fromMs = RELEASE.test(text)
          ? watchedFromMs
          : SETTING.test(text)
            ? node.startupEndMs
            : undefined;
        if (fromMs === undefined) return [];
        return records.flatMap((record) =>
          (record.event.timeMs ?? 0) >= fromMs ? { node, templateId, record } : [],
        );
      }),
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
