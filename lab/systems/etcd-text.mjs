// etcd with the logger that it has by default up to 3.4: lines of text, with other words than those of its JSON.
import { system as etcd } from './etcd.mjs';

export const system = {
  ...etcd,
  name: 'etcd-text',
  logFormat: 'capnslog: "time L | package: message"; Raft\'s own lines',
  prepare(lab) {
    lab.scenario.settings = { ...lab.scenario.settings, logger: 'capnslog' };
    return etcd.prepare(lab);
  },
};
