/**
 * Gives each kind of log line its error score, and splits a kind whose records are not equally serious, such
 * as `failed=0` and `failed=450`. A kind is the records with one template, level and exception. An outcome is
 * a value that reports success or failure, and a variant is the records of one form with the same outcomes. A
 * line here is all variants with the same level and the same template up to the first outcome.
 */

import { Words } from '#catalog/signals/outcome-words';
import { WEIGHTS } from '#catalog/signals/outcomes';
import { reportedWording } from '#catalog/signals/reported-wording';
import { maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import { mergeRows, periodOf, rowsWithin } from '#common/time-order';
import { isKillNote } from '#formats/files/recording-manifest';
import { isWire } from '#formats/logs/parsers/wire';
import { type Kind, kindsOf } from '#telemetry/table/kinds';
import type { Table } from '#telemetry/table/table';
import type { TableAccess } from '#telemetry/table/table-access';
import {
  COMPLAINT,
  ERROR,
  isAboutWork,
  type Rating,
  rateLine,
  rateMessage,
  withOutcome,
} from './error-score.ts';
import { byInnerFailure, withInnerFailure } from './inner-failures.ts';
import type { PlacedOutcome, SplitForms, Variant } from './variants.ts';

export interface JudgedKind extends Judgment {
  /** The variants that make up the kind's records. */
  readonly variants: readonly Variant[];
}

interface Judgment extends Rating {
  readonly kind: Kind;
  /** Set if a value makes these records a complaint: its name, and all records of the line, whatever their outcome. */
  readonly decidedBy?: { readonly name: string; readonly variants: readonly Variant[] } | undefined;
}

interface Member {
  readonly id: number;
  readonly variant: Variant;
  readonly kind: Kind;
  readonly line: string;
  /** Its worst outcome, unless all are fine. */
  readonly worst: PlacedOutcome | undefined;
}

/**
 * A bad value has an onset if, at its later rate, the records before it would have had it seven times. The
 * chance of seeing none is then e^-7, about 0.001.
 */
const MIN_MISSED = 7;
const MIN_REPEATS = 3;

/** The kind of each variant, by its id. Variants of one kind that are equally serious share the object. */
export function judgeKinds(access: TableAccess, { variants }: SplitForms): (JudgedKind | undefined)[] {
  const { table } = access.loaded;
  const ownKinds = kindsOf(access.loaded);
  const kinds = byInnerFailure(table.forms, ownKinds);
  const members = variants.flatMap((variant, id): Member | [] => {
    const form = table.form[variant?.rows[0] ?? -1] ?? -1;
    const kind = kinds[form];
    if (variant === undefined || kind === undefined) return [];
    const adverse = variant.outcomes.filter(({ weight }) => weight > WEIGHTS.fine);
    const line = lineOf(ownKinds[form] ?? kind, variant);
    return { id, variant, kind, line, worst: maxBy(adverse, ({ weight }) => weight) };
  });
  const byKind = new Map<Kind, { member: Member; judged: Judgment }[]>();
  for (const line of Map.groupBy(members, (member) => member.line).values()) {
    const judge = judgeOfLine(access, line);
    for (const member of line) byKind.getOrInsert(member.kind, []).push({ member, judged: judge(member) });
  }
  const result: (JudgedKind | undefined)[] = variants.map(() => undefined);
  for (const kindVariants of byKind.values())
    for (const part of Map.groupBy(kindVariants, ({ judged }) => gradeOf(judged)).values()) {
      const worst = maxBy(part, ({ judged }) => judged.errorScore + Number(judged.isFailedWork))?.judged;
      const whole = worst && { ...worst, variants: part.map(({ member }) => member.variant) };
      for (const { member } of part) result[member.id] = whole;
    }
  return result;
}

/** What the records of a line have in common whatever their outcome: the level, and the template up to that. */
function lineOf({ level, template }: Kind, variant: Variant): string {
  const at = template.indexOf(variant.outcomes[0]?.name ?? '');
  return `${level} ${at > 0 ? template.slice(0, at) : template}`;
}

/** Errors stay together, whatever else they say. */
function gradeOf({ errorScore, isFailedWork, kind }: Judgment): string {
  if (errorScore < COMPLAINT) return 'ordinary';
  return errorScore >= ERROR ? `error ${kind.outcome}` : `complaint ${kind.outcome} ${isFailedWork}`;
}

/** Whether a value is a failure depends on what the same line says at other times. */
function judgeOfLine(access: TableAccess, line: readonly Member[]): (member: Member) => Judgment {
  const { table } = access.loaded;
  const variants = line.map(({ variant }) => variant);
  const isLesser = (weight: number) => (member: Member) => (member.worst?.weight ?? 0) < weight;
  const onsets = new Map<number, boolean>();
  const setsIn = (weight: number): boolean => {
    const [lesser, others] = [
      line.filter(isLesser(weight)),
      line.filter((candidate) => !isLesser(weight)(candidate)),
    ];
    onsets.set(weight, onsets.get(weight) ?? hasOnset(table, lesser, others));
    return onsets.get(weight) === true;
  };
  const hasFine = line.some(({ worst }) => worst === undefined);
  const recurs = sumBy(variants, ({ rows }) => rows.length) >= MIN_REPEATS;
  return ({ kind, variant, worst }) => {
    const [first = 0] = variant.rows;
    const form = table.formOf(first);
    if (isWire(form) || isKillNote(form)) return { kind, ...rateMessage(kind) };
    const text = form.members ? kind.template : variant.message;
    const judged: Kind = variant.endsInError ? { ...kind, level: 'error' } : kind;
    const ofVariant = rateLine(judged, reportedWording(text), variant.signals);
    const rating = withInnerFailure(ofVariant, first, access, variant.signals);
    if (worst === undefined || rating.errorScore >= ERROR || kind.status !== undefined)
      return { kind, ...rating };
    const { name, type, weight } = worst;
    // A path may have any word in it.
    const namesWork = isAboutWork(
      text
        .split(' ')
        .filter((word) => !word.includes('/'))
        .join(' '),
    );
    const isFailure =
      weight === WEIGHTS.certain ||
      (weight === WEIGHTS.likely && (hasFine || namesWork)) ||
      (type === 'detail' && hasFine && namesWork) ||
      (onsets.get(weight) ?? setsIn(weight));
    // A line that never reports anything else is an error too, although not failed work.
    const isError = isFailure || (weight === WEIGHTS.likely && recurs && !new Words(text).has('routine'));
    // Any other code that is always there is judged by the phrases of the catalog, which know the harmless ones.
    const isSetback = weight >= WEIGHTS.setback && (type !== 'code' || hasFine);
    if (!isError && !isSetback) return { kind, ...rating };
    return {
      kind: { ...kind, outcome: 'failed' },
      ...withOutcome(rating, kind, isError),
      ...(!isFailure && { isFailedWork: rating.isFailedWork }),
      decidedBy: { name, variants },
    };
  };
}

/**
 * Whether the `odd` records begin only after more `usual` records than chance explains (see `MIN_MISSED`).
 */
function hasOnset(table: Table, usual: readonly Member[], odd: readonly Member[]): boolean {
  if (usual.length === 0) return false;
  const rows = mergeRows(
    table,
    odd.map(({ variant }) => variant.rows),
  );
  const period = periodOf(table, rows);
  if (period === undefined || rows.length < MIN_REPEATS) return false;
  const usualIn = (startMs: number, endMs: number): number =>
    sumBy(usual, ({ variant }) => rowsWithin(table, variant.rows, { startMs, endMs }).length);
  const share = rows.length / (rows.length + usualIn(period.startMs, period.endMs));
  return usualIn(-Infinity, period.startMs) * share >= MIN_MISSED;
}
