/**
 * Lists the steps that explain a failing run of a race, a line each. A step is a request or call that touches data,
 * and its keys name that data. A stop is the place at which one of the two operations was held. Of a long run, only
 * the most relevant steps are shown.
 */

import { memoize } from '#common/collections';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { replyOf, type Scene, sceneOf, siteOf, wordsOf } from '../answers/steps.ts';
import { shareKey } from '../events/keys.ts';
import { describeError } from './outcome.ts';
import type { Entry, PairRun, Step } from './pair-run.ts';
import { mayConflict } from './plan.ts';

const MAX_STEPS = 14;
/** A run with no more steps than these is shown whole. */
const FEW_STEPS = 8;
const ERROR_CHARS = 140;
const BACKGROUND = '(background)';
/** A step that comes this often, with the same reply and no other operation between, is a poll. */
const MIN_POLLS = 3;
const NOTES = {
  unanswered: 'is blocked: no reply comes',
  polling: 'is blocked: it keeps asking',
  idle: 'is blocked: it is silent, with no request under way',
  sleeps: 'sleeps',
};

export function sequenceOf(run: PairRun): string[] {
  const entries = withoutPolls(run.entries).filter(
    ({ what, who }) => what !== 'ends' || run.errors.has(who ?? ''),
  );
  const scene = sceneOf(entries.flatMap(({ what, step }) => (what === 'step' ? step.event : [])));
  const shown = choose(entries, run);
  const late = new Set(entries.flatMap(({ what, step }) => (what === 'late reply' ? step : [])));
  const width = Math.max(0, ...[...shown].map(({ who = BACKGROUND }) => who.length));
  const lines = [...shown].map(
    (entry) => `${(entry.who ?? BACKGROUND).padEnd(width)}  ${describe(entry, run, scene, late)}`,
  );
  const hidden = run.entries.filter((entry) => entry.what === 'step' && !shown.has(entry)).length;
  return [
    ...lines,
    ...(hidden > 0 ? [`(${counted(hidden, 'other step')} not shown)`] : []),
    ...doubtOfNames(run),
  ];
}

/**
 * A note for when steps may be attributed wrongly. A shared queue can send one operation's request in the context of
 * the other, which then has more steps than in any serial run.
 */
function doubtOfNames({ entries, profiles, order }: PairRun): string[] {
  const waiting = entries.find(({ what }) => what === 'idle')?.who;
  const [other] = order.schedule.names.filter(
    (name) =>
      name !== waiting &&
      (profiles.get(name)?.steps ?? 0) > (order.pace?.profiles.get(name)?.steps ?? Infinity),
  );
  return waiting && other ? [`(steps of ${waiting} that waited in a queue may have the name ${other})`] : [];
}

function describe(
  { what, who, step }: Entry,
  { errors }: PairRun,
  scene: Scene,
  late: ReadonlySet<Step>,
): string {
  if (step === undefined) {
    if (what === 'ends') return `fails: ${quoteLine(describeError(errors.get(who)), ERROR_CHARS)}`;
    return NOTES[what];
  }
  const { event, reply } = step;
  if (what === 'empties') return `begins ${wordsOf(event)}, which leaves the file empty for a moment`;
  if (what === 'late reply')
    return `only now gets the reply to ${quoteLine(event.meaning.head || event.text, ERROR_CHARS)}`;
  return `${wordsOf(event)}${replyOf(reply)}${siteOf(event, scene)}${late.has(step) ? '  [its reply is held]' : ''}`;
}

/** Keeps only the first step of each series of polls. */
function withoutPolls(entries: readonly Entry[]): Entry[] {
  let stretch = 0;
  const alike = Map.groupBy(entries, ({ what, who, step }, i) => {
    if (who !== entries[i - 1]?.who) stretch++;
    return `${stretch} ${what} ${step?.event.text} ${step?.event.site} ${step?.reply?.text}`;
  });
  const polls = new Set(alike.values().flatMap((same) => (same.length < MIN_POLLS ? [] : same.slice(1))));
  return entries.filter((entry) => !polls.has(entry));
}

/**
 * Chooses the entries to show. The topics are the steps next to a stop and the steps that failed. They score highest,
 * then steps like them, then writes to their keys or with a conflict, then reads. Only the order of the scores
 * matters.
 */
function choose(entries: readonly Entry[], { order, errors }: PairRun): Set<Entry> {
  const steps = entries.flatMap(({ what, step }) => (what === 'step' ? step : []));
  if (steps.length <= FEW_STEPS) return new Set(entries);
  const distance = (step: Step): number =>
    Math.min(
      ...order.schedule.stops.map(({ who, after }) =>
        who === step.who ? Math.abs(step.index + 0.5 - after) : Infinity,
      ),
    );
  const lasts = [...errors.keys()].map((name) => steps.findLast(({ who }) => who === name));
  const topics = steps
    .filter((step) => distance(step) < 1 || lasts.includes(step) || step.reply?.outcome !== undefined)
    .slice(0, MAX_STEPS / 2);
  const firsts = [...new Map(steps.map((step) => [`${step.who} ${step.event.meaning.head}`, step])).values()];
  // A key that all steps share, such as the folder of all files, says nothing about relevance.
  const isCommon = memoize((key: string) => firsts.every(({ event }) => shareKey([key], event.meaning.keys)));
  const scoreOf = (step: Step): number => {
    const { keys, access, head } = step.event.meaning;
    const isOnTopic = topics.some(({ event }) => shareKey(event.meaning.keys, keys));
    const isAgainst = ({ who, event }: Step): boolean =>
      who !== step.who &&
      shareKey(
        event.meaning.keys,
        keys.filter((key) => !isCommon(key)),
      );
    const conflicts = firsts.some((other) => other.who !== step.who && mayConflict(step, other));
    if (topics.includes(step)) return 6;
    if (topics.some(({ event }) => event.meaning.head === head)) return 5;
    if (access === 'write' && topics.some(isAgainst)) return 5;
    if (access === 'write' && (isOnTopic || conflicts)) return isOnTopic ? 4 : 3;
    return isOnTopic ? 2 : Number(conflicts);
  };
  const ranked = steps.map((step) => ({ step, score: scoreOf(step) })).filter(({ score }) => score > 0);
  const kept = new Set(
    ranked
      .sort((a, b) => b.score - a.score)
      .slice(0, MAX_STEPS)
      .map(({ step }) => step),
  );
  return new Set(entries.filter(({ step }) => step === undefined || kept.has(step)));
}
