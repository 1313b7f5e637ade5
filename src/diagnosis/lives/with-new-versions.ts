import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import type { Life } from './lives.ts';
import { podReleases } from './pod-releases.ts';

const BANNERS = ['process-started', 'process-ready'];
/** Numbers behind a word that says what they are; three alone, as no date, address or duration has them; a commit. */
const VERSION =
  /(?:\bv|version\W{1,3})(\d{1,4}(?:\.\d{1,4}){1,3}(?:-[a-z\d]{1,12})?)(?![\w:])|[ /(]((?:0|[1-9]\d{0,2})(?:\.(?:0|[1-9]\d{0,2})){2}(?:-[a-z\d]{1,12})?)(?![\w:]|\.\d)|(?:commit|revision|sha)\W{1,3}([\da-f]{7,12})/gi;
/** Nobody notices a crash and brings another version within so long. */
const DEPLOYED_MS = 15_000;

/**
 * Notes in each life whether its banner names another version than that of the life, or of the pods, before it. One that
 * ended without a word, and was back at once as another version, was stopped on purpose.
 */
export function withNewVersions(input: Case, lives: Map<Node, Life[]>): Map<Node, Life[]> {
  for (const own of lives.values())
    for (const [i, life] of own.entries()) {
      const before = own[i - 1];
      if (before === undefined) continue;
      life.newVersion = versionChange(input, before, life);
      const isSilent = before.ending === 'unclean' && before.endBy === undefined;
      if (life.newVersion && isSilent && life.startMs - before.endMs <= DEPLOYED_MS)
        before.ending = 'orderly';
    }
  for (const { pods, older } of podReleases(lives)) {
    const before = older.flatMap((node) => lives.get(node) ?? []).at(-1);
    for (const life of pods) life.newVersion = before && versionChange(input, before, life);
  }
  return lives;
}

function versionChange(input: Case, before: Life, life: Life): Life['newVersion'] {
  const old = bannersOf(input, before);
  for (const seen of bannersOf(input, life)) {
    const alike = old.filter(({ templateId }) => templateId === seen.templateId).map(versionsIn);
    const versions = versionsIn(seen);
    const at = versions.findIndex((version) => !alike.flat().includes(version));
    const [from, to] = [alike[0]?.[at], versions[at]];
    if (from && to) return { from, to };
  }
  return undefined;
}

function bannersOf(input: Case, { node, startMs, readyMs = startMs, startBy }: Life): Observation[] {
  const all = observationsOf(input, BANNERS, { observer: node, fromMs: startMs, toMs: readyMs });
  return startBy === undefined ? [] : [startBy, ...all];
}

function versionsIn({ text }: Observation): string[] {
  return [...text.matchAll(VERSION)].flatMap(([, named, bare, commit]) => named ?? bare ?? commit ?? []);
}
