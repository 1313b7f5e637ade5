/**
 * Recognizes and splits a file of OTLP (OpenTelemetry's protocol) in protobuf. An export is a list of
 * resources, each with the telemetry of one process, so concatenated exports are one longer list. The
 * Collector's file exporter puts the length of each export before it, in four bytes, big-endian.
 */

const PREFIX_BYTES = 4;
/**
 * The highest first byte of the length prefix of an export below 128 MiB. A protobuf tag is at least 8, so
 * the two cannot be confused.
 */
const MAX_PREFIX_LEAD = 7;
/** The tags of the fields 1 and 2, when they hold a message or text. */
const [FIRST, SECOND] = [0x0a, 0x12];
const MAX_VARINT_BYTES = 5;

/** The most bytes that {@link nextPart} looks at. */
export const HEADER_BYTES: number = 1 + MAX_VARINT_BYTES;

/** The content of the field at a position, which may end beyond the bytes. Undefined unless it has the tag. */
function fieldAt(bytes: Buffer, at: number, tag: number): { start: number; end: number } | undefined {
  if (bytes[at] !== tag) return undefined;
  let length = 0;
  for (let i = 0; i < MAX_VARINT_BYTES; i++) {
    const byte = bytes[at + 1 + i] ?? 0x80;
    length += (byte & 0x7f) * 128 ** i;
    if (byte < 0x80) return { start: at + 2 + i, end: at + 2 + i + length };
  }
  return undefined;
}

/** The length prefix or the resource that starts at a position. Undefined if it is neither. */
export function nextPart(bytes: Buffer, at: number): { end: number; isResource: boolean } | undefined {
  if ((bytes[at] ?? FIRST) <= MAX_PREFIX_LEAD) return { end: at + PREFIX_BYTES, isResource: false };
  const field = fieldAt(bytes, at, FIRST);
  return field && { end: field.end, isResource: true };
}

/** Whether a file starts with a resource that has an attribute, or else a scope, in fields that nest properly. */
export function isOtlpProtobuf(head: Buffer): boolean {
  const inside = (outer: ReturnType<typeof fieldAt>, tag: number, at = outer?.start): typeof outer => {
    const field = at === undefined ? undefined : fieldAt(head, at, tag);
    return field && outer && field.end <= outer.end ? field : undefined;
  };
  const entry = fieldAt(head, nextPart(head, 0)?.isResource === false ? PREFIX_BYTES : 0, FIRST);
  const resource = inside(entry, FIRST);
  const attribute = inside(resource, FIRST);
  if (attribute !== undefined) {
    const key = inside(attribute, FIRST);
    return key !== undefined && inside(attribute, SECOND, key.end)?.end === attribute.end;
  }
  // A resource without attributes is empty, or has only the 2 bytes of its count of dropped attributes.
  const scopes = (resource?.end ?? 0) - (resource?.start ?? 0) <= 2 && inside(entry, SECOND, resource?.end);
  return scopes ? inside(scopes, SECOND, inside(scopes, FIRST)?.end) !== undefined : false;
}
