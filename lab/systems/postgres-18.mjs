// PostgreSQL 18 that writes JSON, and does not log connections: a primary and two streaming standbys.
import { installFromConda } from '../conda.mjs';
import { system as postgres } from './postgres.mjs';

const SETTINGS = `log_connections = off
log_disconnections = off
log_replication_commands = off
logging_collector = on
log_destination = jsonlog
log_directory = '/srv/log'
log_filename = 'postgresql.log'
`;

export const system = {
  ...postgres,
  name: 'postgres-18',
  packages: ['conda-forge::postgresql', 'python3-psycopg2'],
  logFormat: 'PostgreSQL jsonlog, and stderr until its collector runs; pino JSON of the application',
  async prepare(lab) {
    lab.scenario.settings = `${SETTINGS}${lab.scenario.settings}`;
    await postgres.prepare(lab, `${installFromConda('postgresql=18')}/bin`);
    for (const host of lab.hosts()) lab.collect(host, '/srv/log/postgresql.json', `${host.name}.json`);
  },
};
