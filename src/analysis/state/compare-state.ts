/**
 * Runs the tool `compare_state`. A snapshot is a file with the state of one node, such as a JSON dump or a
 * table. The snapshots are parsed into trees (`load.ts`), named after their nodes (`identity.ts`), walked
 * together (`differences.ts`), and their differences are counted (`tally.ts`).
 *
 * The verdict is `equal`, `lagging` (every difference is a node that is behind), `diverged`, or `unknown` (a
 * limit was reached before any difference was found).
 */

import { basename, dirname } from 'node:path';
import { highestFirst } from '#common/counting';
import { counted, plural } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { quoteLine } from '#common/safety/quote-line';
import { takeTurns } from '#common/take-turns';
import { UserError } from '#common/user-error';
import type { StateComparison } from './answer.ts';
import type { StateAnswer } from './answer-schema.ts';
import type { StateArguments } from './arguments.ts';
import { describeTally } from './describe.ts';
import { findDifferences } from './differences.ts';
import { describeHidden, skippedFields } from './hidden.ts';
import { identify, type StateSnapshot } from './identity.ts';
import { loadSnapshots } from './load.ts';
import { IgnorePatterns } from './path.ts';
import { findSnapshots } from './read/files.ts';
import { FORMAT_NAMES } from './read/formats.ts';
import { RELATIONS } from './relation.ts';
import { RowKeys } from './rows.ts';
import { DifferenceTally } from './tally.ts';
import { findTextDifference } from './text-check.ts';

/** The deadline and the abort signal are checked after every 256 differences. */
const CHECK_EVERY = 256;

/**
 * Compares one snapshot of each node.
 * @throws UserError if a path or pattern is invalid, or fewer than two snapshots are usable
 */
export async function compareState(request: StateArguments, context: RunContext): Promise<StateComparison> {
  const ignore = new IgnorePatterns(request.ignore ?? []);
  const keys = new RowKeys(keyFields(request));
  const found = await findSnapshots(request.paths, context);
  const { snapshots, malformed, unread, warnings } = await loadSnapshots(found.files, keys, ignore, context);
  const problems = [...malformed, ...found.warnings];
  if (snapshots.length < 2 && unread === undefined && !found.isLate) throw tooFew(snapshots, problems);

  const { nodes, ignored } = identify(snapshots);
  const trees = snapshots.map(({ tree }) => tree);
  const tally = new DifferenceTally(trees, request.offset + request.limit);
  const isWalked = await walk(snapshots, ignored, tally, context);
  const limit = unread?.limit ?? (isWalked && !found.isLate ? undefined : 'time budget');
  const unusable = malformed.length + found.unusable;
  const files = snapshots.map(({ file }) => file);
  const verdict = verdictOf(tally, limit !== undefined);
  const skipped = skippedFields(snapshots, ignored);
  const differing = skipped.filter(({ values }) => new Set(values).size > 1);
  const hidden = describeHidden(snapshots, differing, verdict === 'equal');
  if (ignore.matched.size > 0) hidden.push('the paths in "ignore"');
  else if (verdict === 'equal') {
    const explained = differing.flatMap(({ path, values }) => [...path.split('.'), ...values.map(String)]);
    const where = await findTextDifference(
      found.files.filter(({ name }) => files.includes(name)),
      explained,
      context,
    );
    if (where !== undefined) {
      hidden.push('differences in how the files are written (see warnings)');
      warnings.push(
        `${where} in text that is not compared, such as comments, titles, quotes, empty rows, repeated keys or the spelling of a value. Run diff on the files if that matters.`,
      );
    }
  }
  if (tally.total > 0 && snapshots.some(({ pairOrder }) => pairOrder !== undefined))
    warnings.push(
      'The items were read as alternating names and values. If they are a plain list, each path is the item before the one that differs.',
    );

  let summary = describeTally(tally, nodes);
  if (limit !== undefined) {
    const extent = unread
      ? `after ${snapshots.length} of ${counted(found.files.length, 'snapshot')}`
      : 'before everything was compared';
    summary = `Partial result, the ${limit} was reached ${extent}. ${tally.total === 0 ? 'No difference was found up to then' : summary}`;
  }
  if (unusable > 0)
    summary += `; ${counted(unusable, 'file')} could not be used and ${plural(unusable, 'was', 'were')} not compared (see warnings)`;
  if (hidden.length > 0 && verdict !== 'diverged') summary += `. Not counted: ${hidden.join('; ')}`;
  const advice = limit === undefined ? adviceOn(request, keys, ignore, tally) : [];
  const answer: StateAnswer = {
    verdict,
    summary: `${summary}.`,
    ...((limit !== undefined || unusable > 0) && { partial: true }),
    root: found.root,
    nodes,
    ...(files.some((file, i) => !file.startsWith(`${nodes[i]}.`) && file !== nodes[i]) && { files }),
    groups: isWalked ? tally.groups().map((group) => group.map((node) => nodes[node] ?? '')) : [],
    totals: Object.fromEntries(
      RELATIONS.flatMap((relation) =>
        tally.totals.has(relation) ? [[relation, tally.totals.get(relation)]] : [],
      ),
    ),
    inferred_keys: [...keys.inferred.keys()].map((key) => quoteLine(key)),
    ignored: [...new Set([...skipped.map(({ path }) => path), ...ignore.matched])],
    warnings: [...problems, ...layoutWarnings(files), ...warnings, ...advice].map((warning) =>
      quoteLine(warning, 400),
    ),
  };
  const page = tally.ranked().slice(request.offset);
  const [name, count = 0] = highestFirst(tally.fields)[0] ?? [];
  return {
    answer,
    page,
    trees,
    later: Math.max(0, tally.total - request.offset - page.length),
    ...(name !== undefined && count > 1 && count * 2 > tally.total && { commonField: { name, count } }),
    ...(unread &&
      snapshots.length > 0 && {
        remaining: [...found.files.filter((file) => file.name === files[0]), ...unread.files].map(
          ({ path }) => path,
        ),
      }),
  };
}

function keyFields({ key = '' }: StateArguments): string[] {
  return key.split(',').flatMap((name) => name.trim() || []);
}

/** @returns whether the walk ended before the deadline */
async function walk(
  snapshots: readonly StateSnapshot[],
  ignored: string[][],
  tally: DifferenceTally,
  context: RunContext,
): Promise<boolean> {
  let count = 0;
  for (const difference of findDifferences(
    snapshots.map(({ tree }) => tree),
    ignored,
  )) {
    tally.add(difference);
    if (++count % CHECK_EVERY !== 0) continue;
    await takeTurns();
    context.signal?.throwIfAborted();
    if (performance.now() > (context.deadlineMs ?? Infinity)) return false;
  }
  return true;
}

function verdictOf(tally: DifferenceTally, isPartial: boolean): StateAnswer['verdict'] {
  if (tally.total === 0) return isPartial ? 'unknown' : 'equal';
  return tally.totals.get('behind') === tally.total ? 'lagging' : 'diverged';
}

function tooFew(snapshots: readonly StateSnapshot[], problems: readonly string[]): UserError {
  const found = snapshots[0] === undefined ? 'none is usable' : `only ${snapshots[0].file} is usable`;
  const reasons = problems.slice(0, 5).map((problem) => ` ${problem.replace(/\.$/, '')}.`);
  return new UserError(
    `At least two snapshots are needed, but ${found}.${reasons.join('')} Pass one file for each node (${FORMAT_NAMES}), or a folder of them.`,
  );
}

/** Warns if each node seems to have a folder of several files, which are not replicas of each other. */
function layoutWarnings(files: readonly string[]): string[] {
  const names = new Set(files.map((file) => basename(file)));
  const folders = new Set(files.map((file) => dirname(file)));
  if (names.size < 2 || folders.size < 2 || files.length !== names.size * folders.size) return [];
  return [
    `Each file is taken as one node, but ${folders.size} folders hold the same ${names.size} file names. To compare like with like, pass one folder, or a glob such as */${basename(files[0] ?? '')}.`,
  ];
}

/** Points out arguments that had no effect, or that are missing. */
function adviceOn(
  request: StateArguments,
  keys: RowKeys,
  ignore: IgnorePatterns,
  tally: DifferenceTally,
): string[] {
  const advice = [
    ...(request.ignore ?? [])
      .filter((pattern) => !ignore.matched.has(pattern))
      .map(
        (pattern) =>
          `"ignore" pattern ${pattern} matches nothing. Write it like the paths in the answer, with * for any name and ** for any depth.`,
      ),
    ...keyFields(request)
      .filter((name) => !keys.used.has(name))
      .map((name) => `"key" had no effect: no list has rows with a field named ${name}.`),
  ];
  if (tally.positional > 0)
    advice.push(
      'Rows without an obvious id were compared by position. If their order does not matter, name the identifying fields in "key".',
    );
  if (request.offset > 0 && request.offset >= tally.total)
    advice.push(`"offset" skips all differences: there ${plural(tally.total, 'is', 'are')} ${tally.total}.`);
  return advice;
}
