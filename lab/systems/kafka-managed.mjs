// Kafka as a service: no log of a broker, only those of clients in Python, among whose records librdkafka writes its own.
import { fileURLToPath } from 'node:url';
import { planned } from '../faults.mjs';
import { system as cluster } from './kafka.mjs';

const CODE = fileURLToPath(new URL('../services/turbines.py', import.meta.url));
const SCENARIOS = [
  'healthy-consumers-scale',
  'broker-crash',
  'broker-pause',
  'isolate-broker',
  'two-brokers-lost',
  'consumer-crash',
  'consumer-pause',
];

export const system = {
  ...cluster,
  name: 'kafka-managed',
  packages: [...cluster.packages, 'python3-confluent-kafka'],
  logFormat: 'Python: "time LEVEL logger: message"; librdkafka: "%level|epoch|facility|client| message"',
  async prepare(lab) {
    const { start } = lab;
    lab.start = (host, argv, options) => {
      if (!argv.includes('Turbines')) return start(host, argv, { ...options, log: null });
      return start(host, ['/usr/bin/python3', CODE, host.name === 'windfarm' ? 'send' : 'archive']);
    };
    lab.collect = () => {};
    await cluster.prepare(lab);
  },
  scenarios: {
    'healthy-steady': planned('nothing', (lab) => lab.sleep(30)),
    ...Object.fromEntries(SCENARIOS.map((name) => [name, cluster.scenarios[name]])),
  },
};
