/** The catalog's signature sets for systems that consist of several products or go by another name. */
const SIGNATURE_SETS = {
  heimdal: ['heimdal', 'kerberos'],
  'mit-kerberos': ['kerberos'],
  app: ['node', 'postgres'],
  galera: ['galera', 'mysql', 'mariadb'],
  mosquitto: ['mosquitto', 'mqtt'],
  pacemaker: ['pacemaker', 'corosync'],
  patroni: ['patroni', 'postgres', 'etcd'],
  postgres: ['postgres', 'patroni', 'repmgr', 'pgbouncer', 'pg-auto-failover'],
  rabbitmq: ['rabbitmq', 'erlang'],
  web: ['haproxy', 'nginx', 'unbound', 'python', 'gunicorn'],
};

/** The names under which the catalog lists the signatures specific to a system. */
export function signatureSets(system) {
  return SIGNATURE_SETS[system] ?? [system];
}

/** The product behind a system name, without its size, release, configuration or fork. */
export function softwareName(system) {
  return system
    .replace(/-(?:b|managed|runbook|sasl|systemd|wide|text|\d+|sentinel|cluster|mon|osd)\b/g, '')
    .replace('valkey', 'redis');
}
