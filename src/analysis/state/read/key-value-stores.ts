/** The responses of etcd and Consul, which encode their data in base64. */
import { decodeBase64Text, isBase64 } from '#common/base64';
import { omitFields } from '../shape.ts';
import { type Fields, isFields, memberOf, type Value } from '../value.ts';

/**
 * Decodes the keys and values of such a response, and returns any other value as it is.
 * @param root is consumed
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

/** Binary data stays encoded. Nothing is decoded unless everything is base64, since a script may have done it already. */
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

/** `etcdctl endpoint status` or `hashkv` for one member, with what names the member moved into the header. */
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
