import type { Node } from './node.ts';
import { isClientTool, protocolServedBy } from './products.ts';

/** Kinds of services that others speak of by their kind ("the database") and not by name, with the products of each. */
const KINDS: Record<string, { spokenOf: RegExp; products: RegExp }> = {
  database: {
    // `mvcc: database space exceeded` is etcd's word for its own store.
    spokenOf:
      /(?<![a-z\d]|mvcc: )(?:database|db|sql|prisma|postgres(?:ql)?|mysql|mariadb|mongo(?:db)?)(?![a-z\d])/i,
    products:
      /postgres|mysql|mariadb|mongod|cockroach|cassandra|scylla|tidb|oracle(?! corporation)|mssql|clickhouse(?!.keeper)|couchdb|tarantool|(?:elastic|open)search|o\.[eo]\.n\.Node/i,
  },
  coordinator: {
    spokenOf: /(?<![a-z\d])(?:zookeeper|DCS)(?![a-z\d])/i,
    products: /ZooKeeperServer|QuorumPeer|^zookeeper$|(?<![a-z])(?:etcd|[Cc]onsul)(?![a-z])/,
  },
  broker: {
    spokenOf: /(?<![a-z\d])(?:broker|amqp|kafka|rabbitmq|nats|mqtt)(?![a-z\d])/i,
    products: /rabbitmq|(?<!rd)kafka|(?<![a-z])g?nats|activemq|pulsar|mosquitto|artemis/i,
  },
  cache: {
    spokenOf: /(?<![a-z\d])(?:cache|redis(?:exception)?|memcached?|valkey)(?![a-z\d])/i,
    products: /redis|valkey|memcached/i,
  },
  storage: {
    spokenOf: /(?<![a-z\d])(?:ceph(?:fs)?|rados|gluster(?:fs)?|minio)(?![a-z\d])/i,
    products: /^ceph|gluster|minio(?!n)/i,
  },
  proxy: {
    spokenOf: /(?<![a-z\d])(?:proxy|load ?balancer|ingress)(?![a-z\d])/i,
    products:
      /haproxy|envoy|traefik|pgbouncer|proxysql|twemproxy|^(?:[\w-]*[-_.])?(?:proxy|balancer|loadbalancer|lb|ingress)[-_]?\d*$/i,
  },
  nameserver: {
    spokenOf: /(?<![a-z\d])(?:dns|name ?servers?|resolvers?|getaddrinfo|EAI_AGAIN)(?![a-z\d])/i,
    products:
      /unbound|bind 9\.|dnsmasq|coredns|powerdns|pdns|knot resolver|^(?:[\w-]*[-_.])?(?:dns|resolver|nameserver|ns)\d*$/i,
  },
};

/** What tells the kind of a node: its name, the formats of its log, its start banners. */
export interface KindSigns {
  node: Node;
  signs: readonly string[];
}

/**
 * Notes the kind and the protocol of each node, and finds the one node that a text without names speaks of by its kind; undefined where there is none or several.
 * @returns a function over texts
 */
export function kindResolver(told: readonly KindSigns[]): (text: string) => Node | undefined {
  const all = told.map(({ node, signs }) => ({ node, signs: signs.map(withoutUsedServers) }));
  for (const { node, signs } of all) node.protocol ??= protocolServedBy(signs);
  const only = new Map<string, Node>();
  for (const [kind, { products }] of Object.entries(KINDS)) {
    const nodes = all.filter(({ signs }) => signs.some((sign) => products.test(sign)));
    for (const { node } of nodes) node.kind ??= kind;
    const [first] = nodes;
    if (nodes.length === 1 && first) only.set(kind, first.node);
  }
  return (text) => {
    for (const [kind, node] of only) if (KINDS[kind]?.spokenOf.test(text)) return node;
    return undefined;
  };
}

/** A name or a banner without the servers that are merely used: `kafka-consumer`, `Kafka Connect`, `starting with postgres://db/shop`. */
function withoutUsedServers(sign: string): string {
  return sign.replace(/[^\s",]+(?: Connect\b)?/g, (word) =>
    word.includes('://') || isClientTool(word) ? '' : word,
  );
}
