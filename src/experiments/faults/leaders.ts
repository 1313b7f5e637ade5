/**
 * Works out which replica leads each group, so that a fault can target a role such as `etcd.leader`. The replicas' logs
 * decide if they can, and otherwise their traffic does. A claim is a line in which a replica says that it leads.
 */

import type { Signal } from '#catalog/patterns/names';
import { catalogMatcher } from '#catalog/signals/catalog-matcher';
import { distinct, maxBy, soleItem, tally } from '#common/collections';
import { highestFirst } from '#common/counting';
import { type Event, isUnasked } from '../events/event.ts';
import type { Watcher } from '../events/journal.ts';
import { KINDS } from '../events/kinds.ts';
import { withoutDigits } from '../events/meaning.ts';
import type { Groups } from './targets.ts';

const RESIGNATIONS: readonly Signal[] = ['role-replica', 'leader-stepped-down', 'election-started'];
const OF_ROLES: readonly Signal[] = [
  ...RESIGNATIONS,
  'role-primary',
  'leader-elected',
  'leader-lost',
  'leader-replaced',
  'leadership-transferred',
  'failover-started',
];
const READ_CHARS = 2_000;
const KEPT_MESSAGES = 2_000;
/** A leader is expected to pass a write on within 150 ms. The busiest replica is judged by the last 1,000 ms. */
const [PASSING_MS, COUNTED_MS] = [150, 1_000];
/**
 * The busiest replica counts as the leader if it sent at least 1.4 times as many messages as the next, plus 2. If the
 * next sent 10, the leader must have sent 16.
 */
const CLEARLY = { factor: 1.4, more: 2 };

/** The wording of the surest evidence: the replica's own log. */
export const LOGGED = 'as it logged';

export interface Leader {
  readonly name: string;
  /** The evidence, as a clause: `as it logged`. */
  readonly why: string;
}

export class Leaders implements Watcher {
  readonly groups: Groups;
  readonly #replicas: ReadonlySet<string>;
  /** For each replica, its latest claim, and the event number of the latest line that says it does not lead. */
  readonly #claims = new Map<string, Event>();
  readonly #resigned = new Map<string, number>();
  /** The lines that tell of an election, but not who won it. */
  readonly #elections: Event[] = [];
  #messages: Event[] = [];

  constructor(groups: Groups) {
    this.groups = groups;
    this.#replicas = new Set([...groups.values()].flat());
  }

  onArrival(event: Event): void {
    if (event.kind === KINDS.line) {
      if (this.#replicas.has(event.from)) this.#read(event);
    } else if (this.#messages.push(event) > 2 * KEPT_MESSAGES)
      this.#messages = this.#messages.slice(-KEPT_MESSAGES);
  }

  /** @param trigger the event at which the leader is needed */
  leaderOf(group: string, trigger: Event): Leader {
    const members = this.groups.get(group) ?? [];
    const writes = this.#messages
      .filter((event) => isUnasked(event) && !event.isFromServer && !event.isBetweenReplicas)
      .filter(({ to = '', number }) => members.includes(to) && number <= trigger.number)
      .filter(({ meaning }) => meaning.access === 'write');
    const last = writes.findLast((write) => write !== trigger);
    const clues: [() => string | undefined, string][] = [
      [() => this.#claimant(members), LOGGED],
      [() => this.#lastStanding(members), 'since all others logged that they follow'],
      [() => last && this.#spreader(members, last), 'since it passed the last write on to its peers'],
      [() => this.#busiest(members, trigger.timeMs), 'since it sent its peers the most messages'],
      [() => writes.at(-1)?.to, 'since it got the last write'],
    ];
    for (const [find, why] of clues) {
      const name = find();
      if (name !== undefined && !this.#follows(name, members)) return { name, why };
    }
    return {
      name: members.find((name) => !this.#follows(name, members)) ?? group,
      why: 'only since it is the first: nothing shows who leads',
    };
  }

  #read(line: Event): void {
    const matches = signalsIn(line);
    const has = (signals: readonly Signal[]): boolean =>
      matches.some(({ signal }) => signals.includes(signal));
    if (has(['role-primary'])) this.#claims.set(line.from, line);
    else if (has(RESIGNATIONS)) this.#resigned.set(line.from, line.number);
    else if (matches.some(({ signal, attrs }) => signal === 'leader-elected' && attrs.peer === undefined))
      this.#elections.push(line);
  }

  /**
   * Returns the replica with the latest claim that still stands. An election that only one replica logs counts as that
   * replica's claim, as for the leader of a stream.
   */
  #claimant(members: readonly string[]): string | undefined {
    const elections = this.#elections.filter(({ from }) => members.includes(from)).slice(-members.length);
    const news = elections.at(-1);
    const tellers = elections.filter(
      ({ words }) => withoutDigits(words) === withoutDigits(news?.words ?? ''),
    );
    const isClaim = distinct(tellers.map(({ from }) => from)).length === 1;
    const claims = members.flatMap((name) => this.#claims.get(name) ?? []);
    const standing = [...claims, ...(news && isClaim ? [news] : [])].filter(
      ({ from, number }) => number > (this.#resigned.get(from) ?? 0),
    );
    return maxBy(standing, ({ number }) => number)?.from;
  }

  /** Whether a replica's log rules it out as the leader. If all replicas have stepped down, no replica is ruled out. */
  #follows(name: string, members: readonly string[]): boolean {
    const hasResigned = (one: string): boolean =>
      (this.#resigned.get(one) ?? 0) > (this.#claims.get(one)?.number ?? 0);
    return hasResigned(name) && name !== this.#claimant(members) && !members.every(hasResigned);
  }

  #lastStanding(members: readonly string[]): string | undefined {
    return members.length > 1 ? soleItem(members.filter((name) => !this.#resigned.has(name))) : undefined;
  }

  #spreader(members: readonly string[], { timeMs, meaning: { keys } }: Event): string | undefined {
    const copies = this.#between(members, timeMs, timeMs + PASSING_MS).filter(({ words }) =>
      keys.some((key) => words.includes(key)),
    );
    const reach = (name: string): number =>
      distinct(copies.flatMap(({ from, to }) => (from === name ? [to] : []))).length;
    return soleItem(members.filter((name) => reach(name) > 1));
  }

  #busiest(members: readonly string[], nowMs: number): string | undefined {
    const sent = tally(this.#between(members, nowMs - COUNTED_MS, nowMs).map(({ from }) => from));
    const [[name, most] = [undefined, 0], [, next] = ['', 0]] = highestFirst(sent);
    return members.length > 2 && most >= CLEARLY.factor * next + CLEARLY.more ? name : undefined;
  }

  #between(members: readonly string[], startMs: number, endMs: number): Event[] {
    return this.#messages.filter(
      ({ from, to = '', timeMs }) =>
        timeMs >= startMs && timeMs <= endMs && members.includes(from) && members.includes(to),
    );
  }
}

function signalsIn({ text }: Event): ReturnType<ReturnType<typeof catalogMatcher>['match']> {
  const raw = text.slice(0, READ_CHARS);
  return catalogMatcher().match({ raw, message: raw, rest: undefined });
}

/** For a log line about leaders or roles, returns the message without the line's header and other fields. */
export function clauseOfRoles(event: Event): string | undefined {
  const at = signalsIn(event).find(({ signal }) => OF_ROLES.includes(signal))?.start;
  if (at === undefined) return undefined;
  const line = event.text.slice(0, READ_CHARS);
  const start = Math.max(
    ...['"', '] ', ' # ', ' * ', ' - '].map((mark) =>
      line.slice(0, at).includes(mark) ? line.slice(0, at).lastIndexOf(mark) + mark.length : 0,
    ),
  );
  const end = line[start - 1] === '"' ? line.indexOf('"', at) : -1;
  return line.slice(start, end < 0 ? undefined : end);
}
