/**
 * Converts a file of OTLP protobuf to OTLP JSON lines, as if it were a compressed file, so that later readers need only
 * JSON. An export is one OTLP request, and has a part for each resource (the process that sent the data).
 */
import { MIB } from '#common/quantity';
import { HEADER_BYTES, nextPart } from '../../otlp/framing.ts';
import { decodeExport, detectSignal } from '../../otlp/protobuf.ts';
import type { Located } from '../content.ts';
import { readBytes } from '../read-bytes.ts';
import type { MemberWriter, UnpackLimits } from './members.ts';

/** One resource is held in memory, and becomes one line. */
const MAX_RESOURCE_BYTES = 32 * MIB;

/** Writes one line for each resource of each export, and reports damage to the writer. */
export async function unpackOtlp(file: Located, writer: MemberWriter, limits: UnpackLimits): Promise<void> {
  let held: Buffer[] = [];
  let heldBytes = 0;
  let neededBytes = 0;
  let damage: string | undefined;

  const convert = (bytes: Buffer): void => {
    const signal = detectSignal(bytes);
    const decoded = decodeExport(bytes, signal ?? 'logs');
    damage ??= decoded.damage;
    if (signal === undefined) return;
    const line = Buffer.from(`${JSON.stringify(decoded.request)}\n`);
    limits.countBytes(line.length);
    writer.write(line);
  };

  /** Converts the complete resources that are held. False if the rest of the file cannot be read. */
  const drain = (isLast: boolean): boolean => {
    const bytes = Buffer.concat(held);
    let at = 0;
    [held, neededBytes] = [[], 0];
    while (bytes.length - at >= (isLast ? 1 : HEADER_BYTES)) {
      const part = nextPart(bytes, at);
      if (part === undefined || part.end - at > MAX_RESOURCE_BYTES) {
        damage ??= part ? `an export exceeds ${MAX_RESOURCE_BYTES / MIB} MiB` : 'expected another export';
        return false;
      }
      if (part.end > bytes.length && !isLast) {
        neededBytes = part.end - at;
        break;
      }
      if (part.end > bytes.length) damage ??= 'unexpected end of file';
      if (part.isResource) convert(bytes.subarray(at, part.end));
      at = part.end;
    }
    held = [bytes.subarray(at)];
    heldBytes = bytes.length - at;
    return true;
  };

  writer.begin();
  const problem = await readBytes(file, (chunk) => {
    limits.countBytes(chunk.length);
    held.push(Buffer.from(chunk));
    heldBytes += chunk.length;
    return heldBytes < neededBytes || drain(false);
  });
  drain(true);
  if (problem !== undefined) writer.report(problem);
  else if (damage !== undefined)
    writer.report(
      `is truncated or corrupt (OTLP protobuf: ${damage}); the part that could be decoded was read`,
    );
}
