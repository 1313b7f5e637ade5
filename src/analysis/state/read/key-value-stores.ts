/**
 * Prepares the responses of etcd and Consul for comparison. Both stores encode their data in base64, which is
 * decoded so that an answer shows readable keys and values. The status of an etcd member is reshaped so that
 * the member's own address and id do not count as differences between members.
 */

import { decodeBase64Text, isBase64 } from '#common/base64';
import { omitFields } from '../shape.ts';
import { type Fields, isFields, memberOf, type Value } from '../value.ts';

/**
 * Decodes or reshapes a response of etcd or Consul, and returns any other value as it is.
 * @param root the parsed file. Its rows are changed in place, so use only the returned value afterward.
 */
export function decodeResponse(root: Value): Value {
  const rows = memberOf(root, 'kvs') ?? root;
  if (Array.isArray(rows) && rows.length > 0 && rows.every(isFields)) {
    const allHave = (...names: string[]): boolean => rows.every((row) => names.every((name) => name in row));
    if (allHave('key', 'mod_revision')) decodeColumns(rows, ['key', 'value']);
    else if (allHave('key', 'flags', 'value')) decodeColumns(rows, ['value']);
    else if (allHave('Key', 'Flags', 'Value')) decodeColumns(rows, ['Value']);
  }
  const only = Array.isArray(root) && root.length === 1 ? root[0] : root;
  return (isFields(only) && describeMember(only)) || root;
}

/**
 * Decodes the named fields of all rows in place. Binary data stays encoded, with the prefix `base64:`. If any
 * of the strings is not base64, nothing is decoded, since a script may have decoded the file already.
 */
function decodeColumns(rows: readonly Fields[], names: readonly string[]): void {
  const isEncoded = (value: Value | undefined): boolean => typeof value !== 'string' || isBase64(value);
  if (!rows.every((row) => names.every((name) => isEncoded(row[name])))) return;
  for (const row of rows) {
    for (const name of names) {
      const value = row[name];
      if (typeof value === 'string') row[name] = decodeBase64Text(value) ?? `base64:${value}`;
    }
  }
}

/**
 * Reshapes the output of `etcdctl endpoint status` or `hashkv` for one member. Undefined for any other
 * object.
 *
 * The endpoint and the member id differ between members by design, so both move into `header`. There
 * `identity.ts` recognizes them as names of the node, and keeps them out of the comparison. For example,
 * `{Endpoint, Status: {header, dbSize}}` becomes `{dbSize, header: {..., endpoint}}`.
 */
function describeMember(row: Fields): Fields | undefined {
  const endpoint = row.Endpoint ?? row.ENDPOINT;
  const body = row.Status ?? row.HashKV ?? row;
  if (
    endpoint === undefined ||
    !isFields(body) ||
    !['header', 'MemberID', 'HASH', 'RAFT TERM'].some((name) => name in body)
  )
    return undefined;
  const header = {
    ...(isFields(body.header) && body.header),
    ...(body.ID !== undefined && { member_id: body.ID }),
    endpoint,
  };
  return {
    ...omitFields({ ...row, ...body }, (name) => /^(?:Endpoint|ENDPOINT|ID|Status|HashKV)$/.test(name)),
    header,
  };
}
