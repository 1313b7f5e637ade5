/** The registry of the products that a source can read from. A product's name here is the KIND in `NAME=KIND:URL`. */
import type { SourceKind } from '../source.ts';

/** The kinds of source by name. Each is loaded when it is used. */
export const KINDS: Readonly<Record<string, () => Promise<SourceKind>>> = {
  clickhouse: async () => (await import('./clickhouse/index.ts')).clickhouseSource,
  docker: async () => (await import('./docker/index.ts')).dockerSource,
  elasticsearch: async () => (await import('./opensearch/index.ts')).opensearchSource,
  grafana: async () => (await import('./grafana.ts')).grafanaSource,
  jaeger: async () => (await import('./jaeger.ts')).jaegerSource,
  kubernetes: async () => (await import('./kubernetes/index.ts')).kubernetesSource,
  loki: async () => (await import('./loki/index.ts')).lokiSource,
  opensearch: async () => (await import('./opensearch/index.ts')).opensearchSource,
  prometheus: async () => (await import('./prometheus.ts')).prometheusSource,
  tempo: async () => (await import('./tempo.ts')).tempoSource,
  victorialogs: async () => (await import('./victorialogs.ts')).victorialogsSource,
};
