/** What memories say is normal for the system that is analyzed: its baseline, and the lines that are expected. */

import { distinct, maxBy, memoize } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { eventsOfText } from '../../../logs/read-events.ts';
import {
  constantWords,
  isSameSystem,
  type KnownNormal,
  MAX_SYSTEM_LINES,
  templateTest,
} from '../../../logs/templates/fingerprint.ts';
import { WILDCARD } from '../../../logs/templates/message-form.ts';
import type { TemplateMiner } from '../../../logs/templates/template-miner.ts';
import type { Excerpt } from '../../read/excerpt.ts';
import { SETTLE_MS } from '../../read/time-scales.ts';
import { codesInText } from '../../summary/error-codes.ts';
import { peersAmong, peersIn } from '../../summary/named-peers.ts';
import { type Change, isComplaint, OUTAGE_ERRORS } from '../change.ts';
import { type LoggedKind, wholeKind } from '../logged-kinds.ts';
import { parseSample, quoteWithLogger } from '../record-text.ts';
import type { Profile, ProfileLine } from './profile.ts';

export interface Remembered {
  /** The memory whose baseline is of this system. */
  readonly baseline: KnownNormal | undefined;
  /** The memory that expects each kind of line. */
  readonly expected: ReadonlyMap<LoggedKind, KnownNormal>;
}

/** The share of a run's usual templates that a baseline must have. With less, whole services would look new. */
const MIN_COVERED = 0.7;
const MAX_COMPARED_CHARS = 2_000;

/** The templates that a run logs all the time or at start-up, the most frequent first. */
export function usualTemplates({ lines }: Profile): string[] {
  const isUsual = ({ changes = [], kind }: ProfileLine): boolean =>
    kind?.severity === 'plain' && changes.every(({ change }) => change !== 'new');
  const usual = lines
    .filter((line) => isUsual(line) && constantWords(line.template).length > 0)
    .sort((a, b) => b.count - a.count);
  return [...new Set(usual.map(({ template }) => template))].slice(0, MAX_SYSTEM_LINES);
}

/** Chooses what applies to a run. Expected lines apply unless their memory is of another system. */
export function applyNormals(profile: Profile, normals: readonly KnownNormal[]): Remembered {
  if (normals.length === 0) return { baseline: undefined, expected: new Map() };
  const usual = usualTemplates(profile);
  const has = templateTest(profile.lines.map(({ template }) => template));
  const isSame = memoize(({ system }: KnownNormal) => isSameSystem(system, has, usual));
  const covered = ({ baseline }: KnownNormal): number =>
    usual.filter(templateTest(baseline?.lines.map(({ template }) => template) ?? [])).length / usual.length;
  const fitting = normals.filter((one) => one.baseline && isSame(one) && covered(one) >= MIN_COVERED);
  const rules = normals
    .filter((normal) => normal.expected.length > 0 && isSame(normal) !== false)
    .flatMap((normal) => normal.expected.map((text) => ({ normal, ...readExpected(text) })));
  const expected = new Map<LoggedKind, KnownNormal>();
  for (const { kind, template } of rules.length > 0 ? profile.lines : []) {
    if (kind === undefined) continue;
    const logged = quoteWithLogger(kind.sample, [], MAX_COMPARED_CHARS);
    const line = { words: phrase(`${logged} ${kind.sample.message}`), parts: phrases(template) };
    const named =
      kind.peers ??
      peersAmong(
        rules.flatMap(({ peers }) => peers),
        logged,
      );
    const rule = rules.find(
      (one) => isExpected(one, line, kind.detail) && one.peers.every((peer) => named.includes(peer)),
    );
    if (rule) expected.set(kind, rule.normal);
  }
  // The user's own baseline wins over a shared one, then the newest.
  return { baseline: maxBy(fitting, ({ isShared }) => Number(!isShared)), expected };
}

export function expectedPeers(normals: readonly KnownNormal[]): string[] {
  return distinct(normals.flatMap(({ expected }) => expected.flatMap((text) => readExpected(text).peers)));
}

/** An expected line is still reported at this many times its usual rate. */
const SHARP_RISE = 10;

/** Whether an expected line rose sharply, or flooded the logs: it outnumbers what its nodes usually log in that time. */
export function isSharpRise(
  { change, untested, count, startMs = 0, endMs = 0, nodes }: Change,
  kind: LoggedKind,
): boolean {
  if (untested !== undefined || count < OUTAGE_ERRORS || !isComplaint(wholeKind(kind))) return false;
  const writers = distinct(kind.writers.map(({ node }) => node)).filter(({ name }) => nodes.includes(name));
  const loggedMs = Math.max(...writers.map((node) => (node.endMs ?? 0) - (node.startMs ?? 0)));
  const lengthMs = Math.max(endMs - startMs, SETTLE_MS);
  const own = wholeKind(kind).count;
  if (change === 'surge')
    return count / lengthMs >= (SHARP_RISE * (own - count)) / Math.max(1, loggedMs - lengthMs);
  return change === 'new' && count / lengthMs > (sumBy(writers, (node) => node.count) - own) / loggedMs;
}

/** A test of whether a quoted line is expected. Undefined if none is. */
export function expectedTest(
  expected: readonly Change[],
  changes: readonly Change[],
  miner: TemplateMiner,
): ((line: Excerpt & { head?: string | undefined }) => boolean) | undefined {
  const ids = new Set(expected.map(({ templateId }) => templateId));
  // The same message may also carry an error that nobody expects.
  for (const { templateId } of changes.filter(isComplaint)) ids.delete(templateId);
  if (ids.size === 0) return undefined;
  return (line) => {
    const id = miner.idOf(parseSample({ ...line, text: line.head ?? line.text }).message);
    return id !== undefined && ids.has(miner.resolve(id));
  };
}

/** A message as all its constant words, and as the runs of them between wildcards. Each has a space at both ends. */
interface Wording {
  words: string;
  parts: string[];
}

function phrase(text: string): string {
  return ` ${constantWords(text).join(' ')} `;
}

function phrases(template: string): string[] {
  return template
    .split(WILDCARD)
    .map(phrase)
    .filter((part) => part.trim() !== '');
}

/** Reads the wording and status codes of an expected line: a message, a part of one, a template or a whole line. */
function readExpected(text: string): Wording & { codes: string; peers: string[] } {
  const [event] = eventsOfText(text).events;
  const message = event?.timeMs !== undefined || event?.level !== undefined ? event.message : text;
  return {
    words: phrase(message),
    parts: phrases(message),
    codes: codesInText(text),
    peers: peersIn(message),
  };
}

function hasInOrder(words: string, parts: readonly string[]): boolean {
  let at = 0;
  for (const part of parts) {
    at = words.indexOf(part, at);
    if (at < 0) return false;
    at += part.length - 1;
  }
  return parts.length > 0;
}

/** Whether a line is expected: it has the rule's words, or the rule is mostly its template. Status codes must agree. */
function isExpected(rule: Wording & { codes: string }, line: Wording, detail: string): boolean {
  const [, codes] = detail.split('code=');
  if (rule.codes !== '' && codes !== undefined && codes !== rule.codes) return false;
  if (hasInOrder(line.words, rule.parts)) return true;
  // The template leaves out the error, so it would stand for any.
  const hasError = detail !== '' && !detail.startsWith('code=');
  return (
    !hasError &&
    line.parts.length > 0 &&
    hasInOrder(rule.words, line.parts) &&
    2 * line.parts.join('').length >= rule.words.length
  );
}
