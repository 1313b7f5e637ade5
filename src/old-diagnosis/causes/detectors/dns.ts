import type { FeatureOf, Signal } from '../../../catalog/patterns/names.ts';
import { distinct, groupBy, soleItem } from '../../../common/collections.ts';
import { contains, overlap } from '../../../common/interval.ts';
import { isAddress } from '../../../system/address.ts';
import { arePeers, hasOwnLog, type Node } from '../../../system/node.ts';
import { isInMaintenance } from '../../lifecycle/maintenance.ts';
import {
  AFTERMATH_MS,
  LONG_TIMEOUT_MS,
  QUIET_GAP_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  TIMEOUT_MS,
} from '../../read/time-scales.ts';
import type { Observation } from '../../records/observations/observation.ts';
import { isError } from '../../records/observations/observed.ts';
import { PEER_SUSPECTED, TIMED_OUT } from '../../records/observations/signal-groups.ts';
import { lastOf, rangeOf, type Spell } from '../../records/observations/spells.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Candidate, Detector, Features } from './detector.ts';
import {
  type CommonFeatures,
  exitsDuring,
  isExcerpt,
  type StatedFault,
  type StatedSpell,
  statedCandidate,
  statedSpells,
  transientInMaintenance,
} from './stated-fault.ts';

/** Failed lookups. Those of all nodes form one spell, because resolvers are shared. */
const LOOKUPS: StatedFault = {
  pattern: 'dns-failure',
  message: 'lookups-fail',
  signals: ['dns-failure'],
  culprit: () => undefined,
  gapMs: LONG_TIMEOUT_MS,
  features: featuresOf,
};

/** The signals of lost contact that point to the network and not to the resolver. */
const CONTACT_LOST: readonly Signal[] = [...TIMED_OUT, ...PEER_SUSPECTED, 'no-route'];

/** Host names that cannot be resolved. */
export const dns: Detector = {
  id: 'dns',
  patterns: ['dns-failure'],
  detect: (timeline) => statedSpells(timeline, LOOKUPS).map(({ spell }) => candidateOf(spell, timeline)),
};

function candidateOf(spell: Spell, timeline: ClusterTimeline): Candidate {
  const clients = distinct(spell.map(({ observer }) => observer));
  const names = namesSought(spell);
  const server = nameServerAtFault(spell, clients, timeline);
  const span = { ...rangeOf(spell), steady: true };
  const nameUnknown = !server && timeline.observations.has(['name-unknown'], span);
  const culprit = server ?? (clients.length === 1 ? clients[0] : nameUnknown ? onlyTarget(spell) : undefined);
  const data = {
    server,
    name: soleItem(names),
    nameUnknown,
    shared: !culprit && !nameUnknown,
  };
  return statedCandidate(timeline, { ...LOOKUPS, data: () => data }, { spell, culprit });
}

function featuresOf(
  { spell }: StatedSpell,
  timeline: ClusterTimeline,
): Features<Exclude<FeatureOf<'lookups-fail'>, keyof CommonFeatures>> {
  const sinceFirstStart = hasAlwaysFailed(spell, timeline);
  const sinceRestart = !sinceFirstStart && beginsWithRestart(spell, timeline);
  return {
    duringMaintenance: transientInMaintenance(spell, timeline),
    sinceFirstStart,
    sinceRestart,
    exited: exitsDuring({ spell, culprit: lastOf(spell).observer }, timeline),
    severalNames: namesSought(spell).length > 1,
    targetDown: spell.filter((line) => seeksStoppedNode(line, timeline)).length / spell.length,
    contactLostFirst: !sinceRestart && lostContactFirst(spell, timeline),
  };
}

/** The host names that were looked up. An address in such a line is that of the name server. */
function namesSought(spell: Spell): string[] {
  const names = spell.flatMap(({ attrs, subjects }) => attrs.peer ?? subjects.map(({ name }) => name));
  return distinct(names).filter((name) => !isAddress(name));
}

/** The one node that all lookups seek. */
function onlyTarget(spell: Spell): Node | undefined {
  return soleItem(spell.flatMap(({ subjects }) => subjects).filter(({ name }) => !isAddress(name)));
}

/** The name server that was down. If several clients fail, also the only one, or the only one that logged nothing. */
function nameServerAtFault(
  spell: Spell,
  clients: readonly Node[],
  timeline: ClusterTimeline,
): Node | undefined {
  const [startMs, endMs] = [spell[0].timeMs, lastOf(spell).timeMs];
  const servers = timeline.nodes.filter(({ kind }) => kind === 'nameserver');
  const down = servers.filter((server) =>
    [
      ...timeline.downtime.filter(({ node }) => node === server),
      ...(timeline.maintenance.get(server) ?? []).filter(({ kind }) => kind !== 'startup'),
    ].some((period) => overlap(period, { startMs, endMs }, SETTLE_MS)),
  );
  const silent = servers.filter((server) => !timeline.activity.get(server)?.count(startMs, endMs));
  const suspects = clients.length > 1 ? [down, servers, silent] : [down];
  return suspects.find((some) => some.length === 1)?.[0];
}

/** Whether a lookup seeks a stopped node, which has no DNS name. A line that names no host may be about any peer. */
function seeksStoppedNode(
  { observer, subjects, attrs, timeMs }: Observation,
  timeline: ClusterTimeline,
): boolean {
  const isUnnamed = subjects.length === 0 && attrs.peer === undefined;
  if (isUnnamed)
    return timeline.nodes.some(
      (node) =>
        arePeers(node, observer) &&
        isInMaintenance(timeline.maintenance, node, timeMs, ['restart', 'shutdown']),
    );
  return subjects.some(
    (target) =>
      hasOwnLog(target) &&
      target.kind !== 'nameserver' &&
      (isInMaintenance(timeline.maintenance, target, timeMs) ||
        timeline.downtime.some((down) => down.node === target && contains(down, timeMs, TIMEOUT_MS))),
  );
}

/** Whether a name outside the system has failed since the first start, like an update check behind a firewall. */
function hasAlwaysFailed(spell: Spell, timeline: ClusterTimeline): boolean {
  const { observations, incarnations } = timeline;
  const [{ observer, signal, templateId }] = spell;
  const [firstRun] = incarnations.get(observer) ?? [];
  if (firstRun === undefined || spell.some(({ subjects }) => subjects.some(hasOwnLog))) return false;
  // A log that begins with errors and without a start may begin in the middle of an incident.
  if (firstRun.startLine === undefined && (spell.some(isError) || isExcerpt(timeline))) return false;
  return observations
    .find([signal], { observer, toMs: firstRun.startupEndMs + TIMEOUT_MS, steady: true })
    .some((line) => line.templateId === templateId);
}

/** Whether each node fails from its own restart on, which may have brought a wrong name or resolver. */
function beginsWithRestart(spell: Spell, { incarnations }: ClusterTimeline): boolean {
  return [...groupBy(spell, ({ observer }) => observer)].every(([node, [first = spell[0]]]) =>
    (incarnations.get(node) ?? [])
      .slice(1)
      .some(({ startMs }) =>
        contains({ startMs, endMs: startMs + QUIET_GAP_MS }, first.timeMs, SAME_MOMENT_MS),
      ),
  );
}

/** Whether a client lost contact with a node before the first lookup failed, so that the network may cause both. */
function lostContactFirst(spell: Spell, { observations, maintenance }: ClusterTimeline): boolean {
  const [{ timeMs: firstMs }] = spell;
  const clients = new Set(spell.map(({ observer }) => observer));
  return observations
    .find(CONTACT_LOST, { fromMs: firstMs - AFTERMATH_MS, toMs: firstMs - SAME_MOMENT_MS })
    .some(({ observer, subjects, timeMs }) => {
      const ends = [observer, ...subjects];
      return (
        ends.some((node) => clients.has(node)) &&
        !ends.some((node) => isInMaintenance(maintenance, node, timeMs))
      );
    });
}
