/** The data of the trace page's charts. The browser draws them for a page, and the server for an SVG file. */

/** Microseconds since the start of the trace. */
export type MicrosRange = [fromUs: number, toUs: number];

export interface WaterfallRow {
  service: string;
  operation: string;
  depth: number;
  time: MicrosRange;
  /** Its sections of the critical path. */
  critical: MicrosRange[];
  isFailed: boolean;
  /** The tooltip, which the filter searches too. */
  title: string;
  /** The id of a detail. */
  opens: string;
}

export interface WaterfallChart {
  /** Unique in the page. */
  id: string;
  totalUs: number;
  rows: WaterfallRow[];
  /** The number of spans without a row. */
  hidden: number;
}

export type MapRole = 'first suspect' | 'other suspect' | 'suffers';
export type MapEdgeKind = 'calls' | 'calls with failures' | 'depends on';

export interface ServiceMapChart {
  /** Callers stand in lower columns than their callees, except in a cycle. `row` is 0..1. */
  services: { name: string; column: number; row: number; role?: MapRole | undefined; opens?: string }[];
  /** `from` and `to` index `services`. */
  edges: {
    from: number;
    to: number;
    kind: MapEdgeKind;
    calls?: number;
    note?: string | undefined;
    title: string;
  }[];
}

export interface SpaceTimeChart {
  hosts: string[];
  /** In causal order. `host` indexes `hosts`. */
  events: { host: number; text: string; title: string; opens: string }[];
  /** `from` and `to` index `events`. */
  messages: { from: number; to: number }[];
  /** The number of later events. */
  hidden: number;
}

/** Consecutive hues are far apart, and none is near red, which means failure. */
const HUES = [212, 140, 275, 45, 185, 305, 85, 240, 160, 60];
const LIGHTNESS = [52, 68, 38];

/** A color for each service, in order of appearance. They suit light and dark backgrounds. */
export function serviceColors(rows: readonly WaterfallRow[]): Map<string, string> {
  const services = new Set(rows.map(({ service }) => service));
  return new Map(
    Array.from(services, (service, i) => {
      const lightness = LIGHTNESS[Math.floor(i / HUES.length) % LIGHTNESS.length];
      return [service, `hsl(${HUES[i % HUES.length]},48%,${lightness}%)`];
    }),
  );
}

/**
 * Formats a duration as `850 µs`, `61.2 ms` or `4.2 s`.
 * @param scaleUs the duration that decides the unit
 */
export function formatDuration(us: number, digits = 3, scaleUs = Math.abs(us)): string {
  const [factor, unit] = scaleUs >= 1e6 ? [1e6, 's'] : scaleUs >= 1e3 ? [1e3, 'ms'] : [1, 'µs'];
  return `${Number((us / factor).toPrecision(digits))} ${unit}`;
}
