/** Writes the sentences for facts about metrics, AI agents, and the processes of a recorded run. */

import { soleItem, tally } from '#common/collections';
import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { listAndCount } from '#common/shorten';
import type { ProcessState } from '#formats/files/recording-manifest';
import { describeEnding } from '#formats/files/recording-manifest';
import { describeAnomaly, formatTime, shortName } from '../../../metrics/describe.ts';
import type { Anomaly } from '../../../metrics/detect/anomalies.ts';
import { describeStateChange } from '../../../metrics/state-changes.ts';
import type { AgentProblem, AgentReport } from '../../../traces/survey-agents.ts';
import type { GrowthFact } from '../../changes/growth.ts';
import type { AnomalyFact } from '../../facts/metrics/anomalies.ts';
import type { StepFact } from '../../facts/metrics/steps.ts';
import type { Clock } from '../../run/clock.ts';
import type { Wording } from './wording.ts';
import { plain } from './wording.ts';

const NAMES_SHOWN = 10;

export function describeMetric(
  { row: { component, why }, anomaly, state }: AnomalyFact,
  clock: Clock,
): Wording {
  if (state) return plain(describeStateChange(state, (timeMs) => clock.at(timeMs)));
  const text = anomaly ? describeChange(anomaly, clock) : why;
  if (text.startsWith(component)) return plain(text);
  return { sentence: `On ${component}, ${text}`, row: `${component}: ${text}` };
}

/** `cart_cpu rose from 2% to 90% (45x) since 14:02:10`. A column whose name has its owner is named as it is written. */
function describeChange(anomaly: Anomaly, clock: Clock): string {
  const { signal, start, end } = anomaly;
  const { series } = signal;
  const { id, metric } = series;
  const owner = id.endsWith(metric) && !id.endsWith(`:${metric}`) ? id.slice(0, -metric.length) : '';
  const at = (time: number): string => (series.clock === 'epoch' ? clock.at(time) : formatTime(time, series));
  const when =
    end === undefined
      ? `since ${at(start)}`
      : end === start
        ? `at ${at(start)}`
        : `between ${at(start)} and ${at(end)}`;
  return `${shortName(owner)}${describeAnomaly(anomaly)} ${when}`;
}

export function describeStep({ series: { id, values } }: StepFact): string {
  const [first, last] = [values[0], values.at(-1)].map((value = 0) => Number(value.toPrecision(4)));
  return `${id} went from ${first} at its first point to ${last} at its last`;
}

export function describeGrowth(
  { series: { label, unit, numberAt }, rows, nodes, period }: GrowthFact,
  clock: Clock,
): string {
  const [first, last] = [rows[0], rows.at(-1)].map((row = 0) =>
    unit === '' ? String(numberAt(row)) : `${Math.round(numberAt(row) / 1e6)} MB`,
  );
  return `${quoteLine(label)}${nodes[0] ? ` of ${nodes[0]}` : ''} grew steadily from ${first} to ${last}, ${clock.during(period)}`;
}

/** The error of a tool may be text that the agent only read, so it stays out of the verdict. */
export function describeAgentProblem({ type, summary, count, result }: AgentProblem): Wording {
  const wording = plain(summary);
  if (type !== 'failing-tool' || !result) return wording;
  return { ...wording, row: `${wording.row}${count > 1 ? ', the first' : ''} with "${result}"` };
}

export function describeAgentWork(agents: AgentReport['agents'], count: number): string {
  const tokens = sumBy(agents, (row) => row.input_tokens + row.output_tokens);
  const calls = sumBy(agents, (row) => row.tool_calls);
  return `${counted(count, 'agent')} made ${counted(calls, 'tool call')}${tokens > 0 ? ` and used ${counted(tokens, 'token')}` : ''}`;
}

/** The command, and the services that ended alike. */
export function describeProcesses(
  commands: readonly ProcessState[],
  services: readonly ProcessState[],
  clock: Clock,
): string {
  const alike = Map.groupBy(services, (service) => describeServices([service], clock, ''));
  const ofServices = Array.from(alike.values(), (same) => describeServices(same, clock));
  return [describeCommands(commands, clock), ...ofServices].filter(Boolean).join('; ');
}

/** @param services they all ended in the same way */
export function describeServices(
  services: readonly ProcessState[],
  clock: Clock,
  names: string = listAndCount(services, NAMES_SHOWN, ({ name }) => quoteLine(name)),
): string {
  const [service] = services;
  if (service?.endMs === undefined) return `${names} kept running`;
  const how =
    service.signal && services.length > 1 ? `were killed by ${service.signal}` : describeEnding(service);
  return `${names} ${how} ${service.wasStopped ? 'when stopped by the recorder' : `at ${clock.at(service.endMs)}`}`;
}

/** `the command (pytest.log) exited with status 1 at 14:02:10`, or for several runs the count of each ending. */
function describeCommands(commands: readonly ProcessState[], clock: Clock): string {
  const only = soleItem(commands);
  if (only?.endMs !== undefined)
    return `the ${only.isCheck ? 'check' : 'command'} (${quoteLine(only.name)}.log) ${describeEnding(only)} at ${clock.at(only.endMs)}`;
  const counts = Array.from(
    tally(commands.map(describeEnding)),
    ([how, runs]) => `${how} in ${counted(runs, 'run')}`,
  );
  return counts.length > 0
    ? `the command ${commands.some(({ isCheck }) => isCheck) ? 'or its check ' : ''}${counts.join(', ')}`
    : '';
}
