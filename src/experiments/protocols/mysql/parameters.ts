/** Reads the parameter values that a MySQL client sends with a prepared statement, as text. */

import type { Packet } from './packets.ts';
import type { Prepared } from './session.ts';
import { binaryValue, isBitSet, readParameterType, type ValueType } from './values.ts';

const HAS_PARAMETER_COUNT = 0x08;
const BULK_HAS_TYPES = 0x80;
/** What a bulk execution may give in place of a value. */
const INDICATORS = ['', 'NULL', 'DEFAULT', 'IGNORE'];

type Bindings = Pick<Prepared, 'types' | 'sentAhead'>;

function readTypes(packet: Packet, count: number, hasNames: boolean): ValueType[] {
  const types: ValueType[] = [];
  while (types.length < count && !packet.isRead) {
    types.push(readParameterType(packet));
    if (hasNames) packet.string();
  }
  return types;
}

function readValues(packet: Packet, count: number, hasNames: boolean, bindings: Bindings): string[] {
  if (count === 0) return [];
  const nulls = packet.take(Math.ceil(count / 8));
  if (packet.integer(1) === 1) bindings.types = readTypes(packet, count, hasNames);
  const values: string[] = [];
  for (const type of bindings.types)
    if (bindings.sentAhead.has(values.length)) values.push('(long data)');
    else if (isBitSet(nulls, values.length)) values.push('NULL');
    else if (packet.isRead) break;
    else values.push(binaryValue(packet, type));
  return values;
}

/** Attributes come before the text of a query. They are labels such as trace ids, and no part of its words. */
export function skipAttributes(packet: Packet): void {
  const count = packet.count();
  packet.count();
  readValues(packet, count, true, { types: [], sentAhead: new Set() });
}

/** Reads COM_STMT_EXECUTE from its flags on. */
export function readParameters(packet: Packet, prepared: Prepared, hasAttributes: boolean): string[] {
  const { parameterCount } = prepared;
  const flags = packet.integer(1);
  packet.take(4);
  const isCounted = hasAttributes && (parameterCount > 0 || (flags & HAS_PARAMETER_COUNT) !== 0);
  const values = readValues(packet, isCounted ? packet.count() : parameterCount, hasAttributes, prepared);
  prepared.types = prepared.types.slice(0, parameterCount);
  prepared.sentAhead.clear();
  return values.slice(0, parameterCount);
}

/** Reads MariaDB's COM_STMT_BULK_EXECUTE from its flags on. */
export function readBulk(packet: Packet, prepared: Prepared): string[][] {
  if (packet.integer(2) & BULK_HAS_TYPES) prepared.types = readTypes(packet, prepared.parameterCount, false);
  const rows: string[][] = [];
  while (!packet.isRead && prepared.types.length > 0) {
    const values: string[] = [];
    for (const type of prepared.types) {
      if (packet.isRead) break;
      values.push(INDICATORS[packet.integer(1)] || binaryValue(packet, type));
    }
    rows.push(values);
  }
  return rows;
}
