/**
 * Compares the versions of software that the lines of two sides (the bad and the good input) name. Most
 * versions are logged once, too rarely for the significance test. An item is one line, a form is all lines
 * that differ only in their variable parts, and a kind holds similar forms of one service.
 */

import { firstOfEach } from '#common/collections';
import { compactText } from '#telemetry/table/record-body';
import type { Example, ItemKind } from './evidence/evidence.ts';
import { formOfItem, type LineStore, rowOf } from './evidence/line-store.ts';

export interface ChangedVersion {
  readonly bad: string;
  readonly good: string;
  /** A line with the bad side's version. */
  readonly example: Example;
}

interface Mention {
  /** The service, and the words before the version. */
  readonly subject: string;
  readonly version: string;
  readonly example: Example;
}

/** Of a form that names a version, this many records are read from each end. */
const RECORDS_PER_END = 100;
const MAX_RECORDS = 10_000;
const MAX_LINE_CHARS = 4_000;
const SUBJECT = { words: 2, chars: 120 };

/** Numbers joined by dots, perhaps with a `v` before them and a tag behind them, but with no unit. */
const CANDIDATE =
  /(?<![a-z\d.])v?\d{1,9}(?:\.\d{1,9}){0,5}(?:[-+_]?(?:alpha|beta|rc|dev)\.?\d{0,4}|_\d{1,4})?(?![a-z\d%]|\.\d)/gi;
/** `v18` or `3.11.4`. An address has four parts, and a date or a time a leading zero or a year at its end. */
const EVIDENT = /^(?:v|\d{1,4}\.(?:0|[1-9]\d{0,2})\.(?:0|[1-9]\d{0,2})(?![\d.]))/i;
/** What makes a version of any number: `version "17"`, `image: postgres:16`. */
const ANNOUNCED = /(?:version\W{1,4}|image\W{1,3}[\w./-]{1,80}:)$/i;
/** What makes a version of `22.04`: `ubuntu-22.04`, `okhttp/3.1`, `pg@8.11`, `numpy==2.1`, `Python 3.13`, `using libpq 17.2`. */
const ATTACHED =
  /(?:[a-z](?:[-/@]|==)|\b(?:python|node(?:\.js)?|go|java|jdk|ruby|php|perl|rust|(?:using|running) [a-z][\w.+-]{0,30}) )$/i;

/** The subjects of which the good side names one version, and the bad side one other, in the order of their lines. */
export function compareVersions(store: LineStore, kinds: readonly ItemKind[]): ChangedVersion[] {
  const formOf = (item: number): number => formOfItem(store, item);
  const mentionsIn = (kind: ItemKind, item: number): Mention[] => {
    const text = compactText(store.sideOf(item).access.reader.event(rowOf(item)), MAX_LINE_CHARS);
    return versionsIn(text).map(([words, version]) => ({
      subject: `${kind.owner}\n${words}`,
      version,
      example: [kind, item],
    }));
  };
  const mentions = kinds
    .filter((kind) => kind.store === store && kind.name === '')
    .flatMap((kind) => Array.from(Map.groupBy(kind.items, formOf).values(), (items) => ({ kind, items })))
    .sort((a, b) => a.items.length - b.items.length)
    .slice(0, MAX_RECORDS)
    .values()
    .filter(({ kind, items: [first = 0] }) => mentionsIn(kind, first).length > 0)
    .flatMap(({ kind, items }) =>
      items
        .toSpliced(RECORDS_PER_END, items.length - 2 * RECORDS_PER_END)
        .map((item) => mentionsIn(kind, item)),
    )
    .take(MAX_RECORDS)
    .toArray()
    .flat();
  const changes = [...Map.groupBy(mentions, ({ subject }) => subject).values()].flatMap(
    (same): ChangedVersion | [] => {
      const [bad = [], [good, ...otherGood] = []] = [0, 1].map((side) =>
        firstOfEach(
          same.filter(({ example: [, item] }) => store.fileOf(item).side === side),
          ({ version }) => version,
        ),
      );
      const [changed, ...otherBad] = bad.filter(({ version }) => version !== good?.version);
      if (changed === undefined || good === undefined || otherGood.length + otherBad.length > 0) return [];
      return { bad: changed.version, good: good.version, example: changed.example };
    },
  );
  changes.sort((a, b) => store.lineOf(a.example[1]) - store.lineOf(b.example[1]));
  return firstOfEach(changes, ({ bad, good }) => `${bad} ${good}`);
}

/**
 * Each version in a text, with the words just before it. These words never reach back past the previous
 * version.
 */
function versionsIn(text: string): [words: string, version: string][] {
  let from = 0;
  return [...text.matchAll(CANDIDATE)].flatMap(({ 0: version, index }) => {
    const before = text.slice(Math.max(from, index - SUBJECT.chars), index);
    if (
      !EVIDENT.test(version) &&
      !ANNOUNCED.test(before) &&
      !(version.includes('.') && ATTACHED.test(before))
    )
      return [];
    from = index + version.length;
    const words = before.trim().split(' ').slice(-SUBJECT.words);
    return [[words.join(' ').replace(/\d+/g, '*'), version]];
  });
}
