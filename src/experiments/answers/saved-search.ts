/**
 * Reads and writes the file from which a search is resumed. It is rewritten before each run, so it survives SIGKILL.
 */

import { existsSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import * as z from 'zod';
import { errorCode, errorReason } from '#common/errors';
import { ACTION_NAMES } from '#common/fault';
import { MIB } from '#common/quantity';
import { maskArguments, maskSecrets } from '#common/safety/mask-secrets';
import { mapStrings } from '#common/safety/safe-output';
import { UserError } from '#common/user-error';
import { SEARCH_FILE } from '#formats/files/recording-manifest';
import { runSecrets } from '../events/run-secrets.ts';
import { faultSchema, timedFaultSchema } from '../faults/actions.ts';
import { orUndefined } from '../machine/or-undefined.ts';
import { RESUMED } from '../recording/folders.ts';
import { progressSchema } from '../strategies/progress.ts';

const FORMAT = 1;
const MAX_BYTES = 64 * MIB;
/** Stands for the command among the names of options. */
export const COMMAND = '--';

const originSchema = z.object({
  cwd: z.string(),
  /** The values of the options of `dsdebug provoke` by their names, and the words of its `COMMAND`. */
  options: z.record(z.string(), z.array(z.string())),
  /** The arguments of `run_experiment`, if that began the search. They name a system, and never a command. */
  call: z
    .object({
      system: z.string(),
      faults: z.array(timedFaultSchema).optional(),
      actions: z.array(z.enum(ACTION_NAMES)).min(1).optional(),
      fails_with: z.string().min(1).optional(),
      seed: z.int().min(0).optional(),
      max_time_s: z.number().positive().optional(),
    })
    .optional(),
});

const proofSchema = z.object({
  failure: z.string(),
  faults: z.array(faultSchema),
  failed: z.string(),
  without: z.string(),
  margin_ms: z.number().optional(),
  /** Set in a suite. */
  test: z.string().optional(),
  overtaken: z.boolean(),
  /** Set if the failure needs only a delay: `It fails if … is 46 ms late`. */
  late: z.string().optional(),
  /** Its faults as a sentence. Each event has its process and its line of source. */
  order: z.string().optional(),
  sequence: z.array(z.string()),
  folder: z.string(),
  conditions: z.object({
    isFresh: z.boolean(),
    timeoutMs: z.number().positive().optional(),
    command: z.array(z.string()).optional(),
  }),
});

const savedSchema = z.object({
  origin: originSchema,
  /** The options that had a secret, and so must be given again. */
  masked: z.array(z.string()),
  isFinished: z.boolean(),
  activeMs: z.number().min(0),
  proofs: z.array(proofSchema),
  progress: progressSchema,
});

/** How a search was asked for. */
export type Origin = z.infer<typeof originSchema>;
/** A proved failure, as an answer tells it. */
export type Proof = z.infer<typeof proofSchema>;
export type SavedSearch = z.infer<typeof savedSchema>;

/**
 * Writes the search, with its secrets masked.
 * @param earlier the search before it was resumed. What that masked stays masked, since only one of its runs may have
 * shown a value to be a secret.
 * @returns the problem, if the file could not be written
 */
export function saveSearch(
  folder: string,
  search: Omit<SavedSearch, 'masked'>,
  earlier?: SavedSearch,
): string | undefined {
  const { origin, proofs, progress } = withFolders(search, (path) => relative(folder, path));
  const mask = <Value>(value: Value): Value =>
    mapStrings(value, (text, field) =>
      field === 'folder' || field === 'kind' ? text : runSecrets().hide(maskSecrets(text)),
    );
  const options = Object.entries(withEarlierMasks(origin.options, earlier)).map(([name, given]) => {
    const values = mask(name === COMMAND ? [...maskArguments(given)] : given);
    return { name, values, isMasked: earlier?.masked.includes(name) || values.join() !== given.join() };
  });
  const saved: SavedSearch = {
    ...search,
    origin: {
      cwd: origin.cwd,
      options: Object.fromEntries(options.map(({ name, values }) => [name, values])),
      call: earlier?.masked.length ? earlier.origin.call : mask(origin.call),
    },
    masked: options.flatMap(({ name, isMasked }) => (isMasked ? name : [])),
    proofs: mask(proofs),
    progress: {
      ...progress,
      ...mask({ unseen: progress.unseen }),
      intolerant: mask(progress.intolerant),
      unconfirmed: mask(progress.unconfirmed),
    },
  };
  const [path, next] = [join(folder, SEARCH_FILE), join(folder, `${SEARCH_FILE}.new`)];
  try {
    // A link of that name must not be followed.
    rmSync(next, { force: true });
    writeFileSync(next, `${JSON.stringify({ format: FORMAT, ...saved })}\n`, { mode: 0o600, flag: 'wx' });
    renameSync(next, path);
    return undefined;
  } catch (error) {
    return `cannot write ${path}: ${errorReason(error)}. A resumed search would repeat some attempts.`;
  }
}

/** Returns the options with the stored, masked values in place of the secrets that the user gave again. */
export function withEarlierMasks(
  options: Origin['options'],
  earlier: SavedSearch | undefined,
): Origin['options'] {
  const masked = earlier?.masked.map((name) => [name, earlier.origin.options[name] ?? []]);
  return { ...options, ...Object.fromEntries(masked ?? []) };
}

export function discardSearch(folder: string): void {
  orUndefined(() => rmSync(join(folder, SEARCH_FILE)));
}

/** @param name how the user called the folder @throws UserError if it has no search, or one that is damaged or finished */
export function readSearch(folder: string, name: string = folder): SavedSearch {
  const refusal = (why: string): UserError => new UserError(`"${name}" cannot be resumed: ${why}.`);
  const damage = (why: string): UserError =>
    refusal(`its ${SEARCH_FILE} is damaged (${why}). Start a new search`);
  const path = join(folder, SEARCH_FILE);
  let content: unknown;
  try {
    const stats = statSync(path);
    if (stats.isFile() && stats.size <= MAX_BYTES) content = JSON.parse(readFileSync(path, 'utf8'));
  } catch (error) {
    if (error instanceof SyntaxError) throw damage('it is not JSON');
    if (!['ENOENT', 'ENOTDIR'].includes(errorCode(error) ?? '')) throw refusal(errorReason(error));
    const why = existsSync(folder)
      ? `it has no ${SEARCH_FILE}, so it is no search`
      : 'there is no such folder';
    throw refusal(`${why}. Give the folder that the search recorded into`);
  }
  const { format } = z.object({ format: z.int() }).safeParse(content).data ?? {};
  if (format === undefined) throw damage('it has no "format"');
  if (format !== FORMAT)
    throw refusal(
      `its ${SEARCH_FILE} has format ${format}, and this version reads ${FORMAT}. Upgrade dsdebug`,
    );
  const { data: saved, error } = savedSchema.safeParse(content);
  if (saved === undefined) throw damage(`at "${error.issues[0]?.path.join('.')}"`);
  if (saved.isFinished) {
    const result = saved.proofs[0] ? `found "${saved.proofs[0].failure}"` : 'found nothing';
    throw refusal(`the search has finished, and ${result}. Start a new one, perhaps with another seed`);
  }
  return withFolders(saved, (inside) => join(folder, inside));
}

/** Each resumption records into a subfolder of its own, so that no earlier run is touched. */
export function resumedFolderIn(folder: string): string {
  let number = 1;
  while (existsSync(join(folder, `${RESUMED}${number}`))) number++;
  return join(folder, `${RESUMED}${number}`);
}

function withFolders<Search extends Pick<SavedSearch, 'proofs' | 'progress'>>(
  search: Search,
  change: (path: string) => string,
): Search {
  const { proofs, progress } = search;
  const moved = <Item extends { folder: string }>(item: Item): Item => ({
    ...item,
    folder: change(item.folder),
  });
  return {
    ...search,
    proofs: proofs.map(moved),
    progress: { ...progress, unconfirmed: progress.unconfirmed.map(moved) },
  };
}
