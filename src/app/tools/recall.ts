/**
 * Carries data between the diagnosis and the *memories* (stored results of past investigations), whose modules do
 * not import each other. A memory's *fingerprint* holds the log lines by which a later analysis recognizes the same
 * incident or system. A *baseline* is a memory of a healthy run, whose lines count as *normal*. The memory's code
 * is loaded only when a call needs it.
 */

import type { AnalysisContext } from '#analysis/diagnosis/memory/kept-analysis';
import type { RecalledMemory } from '#common/answer-fields';
import { jsonBytes } from '#common/safety/safe-output';
import { leadingRows } from '#common/size/choose-rows';
import { ignoreUserError, UserError } from '#common/user-error';
import type { KnownNormal } from '#formats/logs/templates/fingerprint';
import type { UpdateArguments } from '#memory/arguments';
import type { Learned } from '#memory/edit';
import type { RecallQuery } from '#memory/recall';

/** The share of an answer's size that memories may take. */
export const MEMORY_SHARE = 0.15;

export async function recallNormals(): Promise<KnownNormal[]> {
  return (await import('#memory/recall')).recallNormals();
}

export async function hasMemories(): Promise<boolean> {
  return (await import('#memory/connection')).hasStore();
}

/**
 * The memories that resemble an incident, within their share of an answer. If room is short, later memories are
 * shortened or dropped first.
 */
export async function recallRows(query: RecallQuery, maxBytes: number): Promise<RecalledMemory[]> {
  const { briefly, recallMemories } = await import('#memory/recall');
  const recalled = await recallMemories(query);
  // The last row has no comma.
  const room = maxBytes * MEMORY_SHARE - jsonBytes({ memories: [] }) + 1;
  const whole = leadingRows(recalled, room, (row) => row);
  return leadingRows([...whole, ...recalled.slice(whole.length).map(briefly)], room, (row) => row);
}

/**
 * The arguments of `memory_create` or `memory_update`, with links to the project's own failure patterns marked as
 * such, and with what is `learned` from a linked analysis.
 */
export async function withLinked<Fields extends Linking>(
  fields: Fields,
  context: AnalysisContext,
): Promise<Fields & { learned: Learned & { warnings: string[] } }> {
  if (fields.links === undefined) return { ...fields, learned: await learnFromAnalysis(fields, context) };
  const { PROJECT_PATTERN } = await import('#memory/fields');
  const { loadProjectPatterns } = await import('#catalog/project/load-patterns');
  const { patterns } = await loadProjectPatterns(context);
  const links = fields.links.map((link) =>
    patterns.some(({ id }) => id === link.to) ? { ...link, rel: PROJECT_PATTERN } : link,
  );
  return { ...fields, links, learned: await learnFromAnalysis(fields, context) };
}

type Linking = Pick<UpdateArguments, 'links' | 'baseline' | 'expected' | 'force'>;

/**
 * The fingerprint, and perhaps the baseline, that a memory takes from the first analysis that it links to.
 * @throws UserError if `baseline` is set and the analysis cannot be a baseline.
 */
async function learnFromAnalysis(
  { links = [], baseline, expected, force }: Linking,
  context: AnalysisContext,
): Promise<Learned & { warnings: string[] }> {
  const { ANALYSIS_ID } = await import('#memory/fields');
  const id = links.map(({ to }) => to.trim()).find((to) => ANALYSIS_ID.test(to));
  if (id === undefined && baseline === true)
    throw new UserError(
      '"baseline" needs the analysis of a healthy run. Call analyze_logs on its logs, and add the analysis_id to "links".',
    );
  if (id === undefined) return { warnings: [] };
  const { findAnalysis, restoreAnalysis } = await import('#analysis/diagnosis/restore-analysis');
  const kept = baseline
    ? await restoreAnalysis(id, context)
    : await findAnalysis(id, context).catch(ignoreUserError);
  if (kept === undefined)
    return {
      warnings: [
        `${id} is no longer available, so no fingerprint was stored. Analyze the logs again, and link the new id with memory_update.`,
      ],
    };
  const { findings, hasIncident, gaps } = kept;
  const recognition = kept.recognition();
  const [incident = []] = recognition.incidents;
  const warnings = [...(kept.warnings ?? [])];
  if (!baseline && expected === undefined && incident.length === 0 && recognition.place === undefined)
    warnings.push(
      `${id} shows no ${hasIncident ? 'line that identifies its ' : ''}incident, so this memory is unlikely to be recognized from logs. Give "symptoms", and quote a line in "evidence".`,
    );
  if (!baseline)
    return {
      fingerprint: {
        incident,
        ...(expected === undefined &&
          recognition.otherErrors.length > 0 && { errors: recognition.otherErrors }),
        cause: recognition.causes[0],
        place: recognition.place,
        system: recognition.system,
        nodes: recognition.nodes,
      },
      warnings,
    };
  if (gaps.length > 0 || recognition.system.length === 0)
    throw new UserError(
      `${id} cannot be a baseline: ${gaps[0] ?? 'it has no ordinary log lines by which its system could be recognized'}. Expected a complete analysis of unfiltered logs.`,
    );
  const serious = findings.find(
    ({ role, severity }) => role === 'root-cause' && severity !== 'low' && severity !== 'info',
  );
  if (serious && !force)
    throw new UserError(
      `${id} cannot be a baseline: it has the ${serious.severity} finding ${serious.pattern}, and later analyses would call that normal. Link the analysis of a healthy run, or set "force" if this one is.`,
    );
  if (serious || hasIncident)
    warnings.push(
      `${id} has an incident, whose errors now count as normal. If that is wrong, call memory_update with "baseline" false.`,
    );
  return {
    fingerprint: { incident: [], system: recognition.system, nodes: recognition.nodes },
    baseline: kept.asBaseline(),
    warnings,
  };
}
