/**
 * Groups the forms of a table into templates and kinds. The miner runs once for each form, not for each record.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `job 17 failed` and
 * `job 18 failed`. A template joins forms that differ in further words: `login of <*> failed`. The miner
 * (`TemplateMiner`) finds templates. A kind is the records with one template, level, HTTP failure status, exception and
 * deepest cause.
 */

import { memoize, memoizeWeakly } from '#common/collections';
import { increment } from '#common/counting';
import { maskSecrets } from '#common/safety/mask-secrets';
import type { Level } from '#formats/logs/event';
import { isWire } from '#formats/logs/parsers/wire';
import { isFrame } from '#formats/logs/stack-trace';
import { formOf, textOf, WILDCARD } from '#formats/logs/templates/message-form';
import { TemplateMiner } from '#formats/logs/templates/template-miner';
import { withoutRandomWords } from '../system/names.ts';
import type { LoadedTable } from './load-table.ts';
import { formatPair } from './record-body.ts';
import { withPlainDurations } from './scan/amounts.ts';
import { FEW_VALUES } from './scan/forms.ts';
import { plainWordsOf } from './scan/line-words.ts';
import { mayTell, tellingWords } from './scan/telling-words.ts';
import { sharedMessages } from './shared-messages.ts';
import { type Form, hasWordSlots } from './table.ts';

/** The records that a person would call the same line. The texts are masked, and have `<*>` for variable parts. */
export interface Kind {
  readonly template: string;
  readonly level: Level | undefined;
  readonly status: number | undefined;
  readonly exception: string | undefined;
  /** The deepest cause, if that is not the exception itself. */
  readonly cause: string | undefined;
  /** Set by the diagnosis for the records whose values report a failure, such as `failed=3`. */
  readonly outcome?: 'failed';
}

/** The template of the records beyond the limit on forms. */
export const OTHER_TEMPLATE = '(other)';

/** The template of each form, by its id. A form without rows has none. */
export const templatesOf: (loaded: LoadedTable) => readonly string[] = memoizeWeakly(
  ({ table }: LoadedTable) => mineTemplates(table.forms, table.occurrences('form')),
);

/** The kind of each form, by its id. Forms of one kind share the object. */
export const kindsOf: (loaded: LoadedTable) => readonly Kind[] = memoizeWeakly((loaded: LoadedTable) =>
  toKinds(loaded.table.forms, templatesOf(loaded)),
);

const HELD = / \(held [\d.]{1,20} ms\)$/;

/**
 * Like `kindsOf`, for tables that are compared. Their templates are mined together, so that the same line has the same
 * kind in all. Random ids do not affect the kind, nor does the `(held 12 ms)` that a recording adds to a delayed
 * message.
 */
export function commonKindsOf(tables: readonly LoadedTable[]): (readonly Kind[])[] {
  if (tables.length === 1) return tables.map(kindsOf);
  const forms = tables
    .flatMap(({ table }) => table.forms)
    .map((form) => ({
      ...form,
      message: withoutRandomWords(isWire(form) ? form.message.replace(HELD, '') : form.message),
    }));
  const counts = tables.flatMap(({ table }) => [...table.occurrences('form')]);
  const kinds = toKinds(forms, mineTemplates(forms, counts));
  return tables.map(({ table }) => kinds.splice(0, table.forms.length));
}

/** @param counts the number of rows of each form */
function mineTemplates(forms: readonly Form[], counts: ArrayLike<number>): string[] {
  const miner = new TemplateMiner();
  const messages = sharedMessages(forms);
  const mine = memoize((message: string) => miner.add(withPlainDurations(withoutFrames(message)), 0));
  const minedIds = forms.map((form, i) => {
    if (counts[i] === 0 || form.members !== undefined || form.isOverflow) return undefined;
    const template = mine(messages[i] ?? '');
    miner.count(template, counts[i]);
    return template.id;
  });
  const texts = new Map(miner.templates().map(({ id, text }) => [id, text]));
  const mined = minedIds.map((id) => (id === undefined ? undefined : (texts.get(miner.resolve(id)) ?? '')));
  const withWordSlots = new Set(forms.flatMap((form, i) => (hasWordSlots(form) ? mined[i] : [])));
  const fewValued = fewValuedMembers(forms, counts);
  return forms.map(({ members, message }, i) => {
    const template = mined[i];
    if (template !== undefined)
      return withWordSlots.has(template) && hidesReport(template, message)
        ? errorTemplate(message)
        : template;
    if (counts[i] === 0) return '';
    return members === undefined ? OTHER_TEMPLATE : memberTemplate(members, fewValued);
  });
}

/**
 * Whether a template hides a word that changes what a message reports, such as `failed`. That word would be lost among
 * the thousands of names that the same `<*>` stands for.
 */
function hidesReport(template: string, message: string): boolean {
  const fixed = new Set(plainWordsOf(template));
  const masked = plainWordsOf(message).filter((text) => !fixed.has(text) && mayTell(text, false));
  return (
    tellingWords(
      message,
      masked.map((text) => ({ text, isKey: false })),
    ).length > 0
  );
}

/** Removes the stack frames from a message, because the same error has different frames for each caller. */
function withoutFrames(message: string): string {
  if (!message.includes('\n')) return message;
  return message
    .split('\n')
    .filter((line, i) => i === 0 || !isFrame(line))
    .join('\n');
}

function toKinds(forms: readonly Form[], templates: readonly string[]): Kind[] {
  const byKey = new Map<string, Kind>();
  const templateOfError = memoize(errorTemplate);
  return forms.map((form, i) => {
    const { level, status } = form;
    const [exception, cause] = [form.exception, form.cause].map((line) => line && templateOfError(line));
    const kind = {
      template: templates[i] ?? '',
      level,
      status,
      exception,
      cause: cause === exception ? undefined : cause,
    };
    return byKey.getOrInsert(JSON.stringify(kind), kind);
  });
}

/** A kind in one line: `error write failed (status 503) <- TimeoutException: <*>`. */
export function describeKind({ level, template, status, exception, cause, outcome }: Kind): string {
  const result = status ? `(status ${status})` : outcome && `(${outcome})`;
  const head = [level, template, result].filter(Boolean).join(' ');
  const errors = [exception, cause].filter((error) => error && !template.includes(error));
  return [head, ...errors].join(' <- ');
}

/** The class of an exception stays, although the miner would take its dots for a host name. */
function errorTemplate(line: string): string {
  const masked = maskSecrets(line);
  const [name = ''] = /^[A-Za-z][\w.$]{0,200}(?=:|$)/.exec(masked) ?? [];
  const { tokens, spaced } = formOf(masked.slice(name.length));
  return name + textOf(tokens, spaced);
}

/**
 * The JSON members of records without a message that have few values, each of which occurs twice or more on average.
 */
function fewValuedMembers(forms: readonly Form[], counts: ArrayLike<number>): Set<string> {
  const values = new Map<string, Set<string>>();
  const rows = new Map<string, number>();
  for (const [i, { members }] of forms.entries())
    for (const [name, value] of members ?? []) {
      if (value === undefined || counts[i] === 0) continue;
      values.getOrInsertComputed(name, () => new Set()).add(value);
      increment(rows, name, counts[i]);
    }
  const isFew = (name: string, { size }: Set<string>): boolean =>
    size < FEW_VALUES && (rows.get(name) ?? 0) >= 2 * size;
  return new Set([...values].flatMap(([name, nameValues]) => (isFew(name, nameValues) ? name : [])));
}

/** The few-valued members come first, since they tell the kinds apart and a long template is cut. */
function memberTemplate(members: NonNullable<Form['members']>, fewValued: ReadonlySet<string>): string {
  const [fixed, variable]: [string[], string[]] = [[], []];
  for (const [name, value] of members) {
    if (value !== undefined && fewValued.has(name)) fixed.push(maskSecrets(formatPair([name, value])));
    else variable.push(`${name}=${WILDCARD}`);
  }
  return [...fixed, ...variable].join(' ');
}
