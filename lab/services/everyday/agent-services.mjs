// Everyday incidents of the system `agent-services`.
import { pause } from '../../faults.mjs';
import { writeFile } from '../../network.mjs';
import { deploy } from '../deploys.mjs';
import { COPED, causing, crowd, edited, everyday, SWITCH, strayRequests } from './shared.mjs';

const FILE = 'server.mjs';
const THINK = 'await sleep(80 + 200 * Math.random());';
const ANSWER = 'response.send(messages.at(-1).content);';
const RUNS = 'http://supervisor:8000/runs';

/** The model allows half as many requests again as an ordinary day needs, with room for bursts. */
function setQuota(lab) {
  edited(['llm'], FILE, [
    ['left: 3', 'left: 25'],
    ['Math.min(3,', 'Math.min(25,'],
  ])(lab);
  writeFile(lab.host('llm'), '/srv/limits.json', '{"perMinute":420}');
}

export function everydayScenarios(travellers) {
  const { badRelease, scenario, switched } = everyday({
    file: FILE,
    hosts: ['trains', 'hotels'],
    restart: (lab, host) => deploy(lab, host, {}),
    oddities: strayRequests('travellers', [`${RUNS}/Ghent`, `-X POST ${RUNS}/`, `-X POST ${RUNS}/K%F6ln`]),
  });
  return {
    'healthy-rush': scenario({
      ...COPED,
      fault: 'none: twice as many travellers for a minute, amid everyday exceptions and client errors',
      ...crowd('travellers', 1, travellers),
    }),
    'model-overloaded': switched({
      fault: '{culprits} answers 503 to three requests of five',
      pattern: 'cascading-failure',
      also: ['latency-spike'],
      pick: 'llm',
      after: 15,
      setUp: edited(['llm'], FILE, [
        [
          THINK,
          `${THINK}
  if (existsSync('${SWITCH}') && Math.random() < 0.6)
    return refuse(response, 503, 'server_error', null, 'The engine is currently overloaded, please try again later');`,
        ],
      ]),
    }),
    'tool-renames-argument': badRelease(
      'renames the argument of its tool; trains still sends the old one',
      [
        ['{ city: z.string() }', '{ destination: z.string() }'],
        ['async ({ city }) => ({\n', 'async ({ destination: city }) => ({\n'],
      ],
      { only: 'timetable', culpritsAccepted: ['timetable', 'trains'], ...causing('version-skew') },
    ),
    'release-crashes': badRelease(
      'reports each run to a collector that is not there, without catching the failure: it dies and is started again and again',
      [
        [
          ANSWER,
          `${ANSWER}\n  fetch('http://127.0.0.1:4318/v1/traces', { method: 'POST', body: JSON.stringify(thread) });`,
        ],
      ],
      { only: 'hotels', ...causing('crash-loop') },
    ),
    'rush-meets-quota': scenario({
      fault: 'three times the travellers: the agents ask twice as much as the quota at {culprits} allows',
      pattern: 'limit-reached',
      also: ['retry-storm', 'throughput-collapse', 'thundering-herd'],
      pick: 'llm',
      after: 20,
      setUp: setQuota,
      ...crowd('travellers', 2, travellers),
    }),
    'tool-server-hangs': scenario(pause('rooms', { after: 15 })),
  };
}
