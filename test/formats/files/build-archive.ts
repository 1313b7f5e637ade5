import { readFileSync } from 'node:fs';
import { crc32, deflateRawSync } from 'node:zlib';
import { Header } from 'tar/core';

export interface TestMember {
  name: string;
  data: string | Uint8Array;
  /** The size that the archive claims, if not the true one. */
  declaredSize?: number;
  link?: string;
}

/**
 * A file made by the real tools. `lines.log.*` hold `LINES`; `logs.*` hold `logs/db1.log` ("one") and `logs/db2.log`
 * ("two"), of which `encrypted.zip` encrypts the first.
 */
export function fixture(name: string): Buffer {
  return readFileSync(new URL(`fixtures/${name}`, import.meta.url));
}

export const LINES = Array.from({ length: 20_000 }, (_, i) => `line ${(i + 1) % 1000}`);

export const membersOf = (files: Record<string, string | Uint8Array>): TestMember[] =>
  Object.entries(files).map(([name, data]) => ({ name, data }));

/** Builds a tar archive with any names and sizes, which archiving tools would correct. */
export function tarOf(members: readonly TestMember[]): Buffer {
  const blocks = members.flatMap(({ name, data, declaredSize, link }) => {
    const body = Buffer.from(data);
    const header = Buffer.alloc(512);
    new Header({
      path: name,
      size: declaredSize ?? body.length,
      mode: 0o644,
      mtime: new Date('2026-11-03T13:00:00Z'),
      ...(link === undefined ? { type: 'File' } : { type: 'SymbolicLink', linkpath: link }),
    }).encode(header);
    return [header, body, Buffer.alloc(-body.length & 511)];
  });
  return Buffer.concat([...blocks, Buffer.alloc(1024)]);
}

/** The same for zip (APPNOTE 4.3), with deflated members. */
export function zipOf(members: readonly TestMember[]): Buffer {
  const files: Buffer[] = [];
  const directory: Buffer[] = [];
  let offset = 0;
  for (const { name, data, declaredSize } of members) {
    const [path, body] = [Buffer.from(name), Buffer.from(data)];
    const packed = deflateRawSync(body);
    const common = Buffer.concat([
      u16(20, 0x800, 8, 0, 0x21),
      u32(crc32(body), packed.length, declaredSize ?? body.length),
      u16(path.length, 0),
    ]);
    const file = Buffer.concat([u32(0x04034b50), common, path, packed]);
    directory.push(Buffer.concat([u32(0x02014b50), u16(20), common, u16(0, 0, 0), u32(0, offset), path]));
    files.push(file);
    offset += file.length;
  }
  const list = Buffer.concat(directory);
  const end = [u32(0x06054b50), u16(0, 0, members.length, members.length), u32(list.length, offset), u16(0)];
  return Buffer.concat([...files, list, ...end]);
}

const u16 = (...values: number[]): Buffer => Buffer.from(Uint16Array.from(values).buffer);
const u32 = (...values: number[]): Buffer => Buffer.from(Uint32Array.from(values).buffer);
