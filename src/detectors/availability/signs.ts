import type { Observation } from '../../evidence/observation.ts';
import { LEADERLESS } from '../../evidence/signal-groups.ts';
import {
  CLOCK_TOLERANCE_MS,
  MIN_OUTAGE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  STARTUP_MS,
  TIMEOUT_MS,
  AFTERMATH_MS,
} from '../../evidence/time.ts';
import { distinct } from '../../statistics/collections.ts';
import type { ContactLoss, LossKind } from '../../timeline/reachability.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { arePeers, hasOwnLog, type Node } from '../../topology/node.ts';
import { ramp } from '../detector.ts';
import type { Suspect } from './suspects.ts';

export function signsOf(timeline: ClusterTimeline, suspect: Suspect) {
  const { nodes, losses, partners, firstMs, lastMs, symptoms, interval, recovery } = suspect;
  const { observations, activity } = timeline;
  const [node] = nodes;
  const side = new Set(nodes);
  const inbound = losses.filter(({ subject }) => side.has(subject));
  const outbound = losses.filter(({ observer }) => side.has(observer));
  const share = (test: (loss: ContactLoss) => boolean) => losses.filter(test).length / losses.length;
  const kind = (k: LossKind) => share((l) => l.kind === k);
  const endMs = recovery?.timeMs ?? lastMs;
  const during = { fromMs: firstMs + SAME_MOMENT_MS, toMs: endMs - CLOCK_TOLERANCE_MS };
  const early = outbound.filter(
    (l) => l.timeMs < endMs - CLOCK_TOLERANCE_MS || l.timeMs <= firstMs + REACTION_MS,
  );
  const witnesses = distinct(inbound.map((l) => l.observer));
  const lost = distinct(early.map((l) => l.subject));
  const lines = losses.map((l) => l.line);
  const has = (list: readonly Observation[], ids: readonly string[]) =>
    list.some((o) => ids.includes(o.signal));
  const spanMs = Math.max(MIN_OUTAGE_MS, (endMs - firstMs) * 0.7);
  const from = firstMs + (endMs - firstMs) * 0.7 - spanMs + SAME_MOMENT_MS;
  const wrote = (n: Node) => activity.get(n)?.count(from, from + spanMs - SAME_MOMENT_MS) ?? 0;
  const usual = (n: Node) =>
    activity.get(n)?.count(interval.startMs - REACTION_MS - spanMs, interval.startMs - REACTION_MS) ?? 0;
  const normal = (n: Node) =>
    wrote(n) -
    new Set(
      observations
        .find('any', { observer: n, fromMs: from, toMs: from + spanMs, keywords: true })
        .filter((o) => o.tone === 'bad')
        .map((o) => o.line),
    ).size;
  const busy = (n: Node) => usual(n) >= 5 && normal(n) >= usual(n) * 0.5;
  const logged = activity.has(node);
  const strong = losses.filter((l) => l.line.match === 'phrase');
  const basis = strong.length ? strong : losses;
  const other = (l: ContactLoss) => (side.has(l.subject) ? l.observer : l.subject);
  const among = basis.filter((l) => arePeers(l.observer, l.subject));
  const links = distinct((among.length ? among : basis).map(other));
  const linked = new Set(partners);
  const peers = timeline.nodes.filter((n) => arePeers(n, node) && !side.has(n));
  const far = links[0];
  const heard = observations
    .find(['vote-refused', 'vote-granted', 'accusation-heard', 'higher-term-seen'], {
      fromMs: firstMs - SAME_MOMENT_MS,
      toMs: firstMs + (endMs - firstMs) * 0.6,
    })
    .filter((o) => o.subjects[0] === node);
  const connected = suspect.recoveries.filter(
    (o) => o.match === 'phrase' && o.subjects.length > 0 && o.timeMs < firstMs + (lastMs - firstMs) * 0.6,
  );
  const leaderless = symptoms.filter(
    (o) => LEADERLESS.includes(o.signal) && o.timeMs <= Math.max(during.toMs, firstMs),
  );
  const noRoute = kind('no-route') > 0 || has(symptoms, ['no-route', 'link-down']);
  const downShare = (k: string) => share((l) => l.during?.kind === k && side.has(l.during.node));
  return {
    noRoute,
    ownNoRoute: has(symptoms, ['no-route', 'link-down']),
    connectTimeouts: kind('connect-timeout') > 0,
    readTimeouts: kind('read-timeout'),
    refused: ramp(kind('refused'), 0.05, 0.5),
    closed: kind('closed'),
    closedFirst: ['closed', 'refused'].includes(losses[0]?.kind ?? ''),
    suspected: has(lines, ['member-removed', 'member-suspected', 'peer-unreachable']),
    reported:
      has(lines, ['partition-detected']) ||
      observations.has(['partition-detected'], { fromMs: firstMs - MIN_OUTAGE_MS, toMs: endMs + SETTLE_MS }),
    bothDirections: witnesses.length > 0 && lost.length > 0,
    reportsLoss: lost.length > 0,
    lostSeveral: lost.length > 1,
    inbound: witnesses.length > 0,
    observers: ramp(witnesses.length, 1, 3),
    repeated: ramp(losses.length, 1, 10),
    sustained: ramp(endMs - firstMs, REACTION_MS, SETTLE_MS),
    recovered: recovery !== undefined,
    keywords: strong.length === 0,
    leaderless: leaderless.length > 0,
    logging: ramp(wrote(node) + 1, 1, 4),
    wentSilent: logged && wrote(node) === 0 && usual(node) > 0,
    noLog: !hasOwnLog(node),
    stranger: !hasOwnLog(node) && peers.length === 0 && witnesses.length < 2,
    exited: downShare('exit'),
    silent: downShare('silence'),
    otherDown: share((l) => l.during !== undefined && !side.has(l.during.node)),
    minor: 1 - suspect.share,
    amongPeers: among.length > 0,
    singleLink: links.length === 1,
    mutualLink: links.length === 1 && far !== undefined && witnesses.includes(far) && lost.includes(far),
    unaffectedPeers: among.length > 0 && peers.some((n) => !linked.has(n)),
    otherCallersFine:
      among.length === 0 &&
      links.length === 1 &&
      far !== undefined &&
      timeline.nodes.some((n) => arePeers(n, outbound.length ? node : far) && !linked.has(n) && !side.has(n)),
    stillHeard: heard.length > 0,
    stillConnects: connected.length > 0,
    stillWorking: busy(node),
    bothWorking: busy(node) && far !== undefined && busy(far),
    refusedWhileRunning: kind('refused') > 0.3 && wrote(node) > 0,
    atStartup: firstMs - timeline.startMs < SETTLE_MS,
    atEnd: timeline.endMs - firstMs < TIMEOUT_MS,
    logEnded: logged && (activity.get(node)?.lastMs ?? 0) <= firstMs + SAME_MOMENT_MS,
    wokeUp: outbound.length > 0 && early.length === 0,
    warned: lines.some((l) => l.level === 'warn' || l.level === 'error' || l.level === 'fatal'),
    proxy: node.kind === 'proxy',
    ownErrors:
      observations.find(
        [
          'no-space',
          'auth-failure',
          'tls-failure',
          'certificate-rejected',
          'certificate-expired',
          'connections-exhausted',
          'descriptors-exhausted',
          'disk-error',
          'out-of-memory',
          'overload',
        ],
        { fromMs: interval.startMs - TIMEOUT_MS, toMs: lastMs },
      ).length > 0,
    lookups: observations.has(['dns-failure'], {
      fromMs: interval.startMs - TIMEOUT_MS,
      toMs: firstMs + SAME_MOMENT_MS,
    }),
    maintenanceNear: [node, ...partners].some((n) =>
      (timeline.maintenance.get(n) ?? []).some(
        (w) =>
          w.kind !== 'startup' &&
          w.startMs <= firstMs + REACTION_MS &&
          (w.endMs ?? Infinity) + SETTLE_MS >= firstMs,
      ),
    ),
  };
}
