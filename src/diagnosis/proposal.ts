import { buildModel } from './build-model.ts';
import type { Case } from './case.ts';
import type { ClusterModel, Hypothesis } from './hypothesis.ts';
import { cutFromNames } from './links/cut-from-names.ts';
import { untilBack } from './links/until-back.ts';
import { withQueues } from './queues/with-queues.ts';
import { beforeItsLog } from './ranking/before-its-log.ts';
import { loopsWithDamage } from './ranking/loops-with-damage.ts';
import { ofPlannedStop } from './ranking/of-planned-stop.ts';
import { ofUnheardTurn } from './ranking/of-unheard-turn.ts';
import { sinceRelease } from './ranking/since-release.ts';
import { withHeldPools } from './ranking/with-held-pools.ts';
import { RULES } from './rules/index.ts';
import { behindAddress } from './services/behind-address.ts';
import { failingUpstreams } from './services/failing-upstreams.ts';

/** What the rules make of one system, before it is ranked. */
export interface Proposal {
  /** Without what is always there. */
  input: Case;
  model: ClusterModel;
  /** Each has a line that speaks for it. */
  hypotheses: Hypothesis[];
}

/** What puts a hypothesis into its circumstances, in this order. */
const QUALIFIERS = [sinceRelease, ofPlannedStop, ofUnheardTurn, beforeItsLog, behindAddress];

/** Builds the cluster over time and lets every rule propose. */
export function propose(input: Case): Proposal {
  const model = buildModel(input);
  const ruled = RULES.flatMap((rule) => rule(model)).filter(({ proofs }) => proofs.length > 0);
  const hypotheses = withQueues(model, [
    ...untilBack(model, cutFromNames(model, loopsWithDamage(withHeldPools(ruled)))),
    ...failingUpstreams(model, ruled),
  ]);
  return {
    input,
    model,
    hypotheses: hypotheses.map((hypothesis) =>
      QUALIFIERS.reduce((told, qualify) => qualify(model, told), hypothesis),
    ),
  };
}
