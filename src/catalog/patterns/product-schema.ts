import * as z from 'zod';
import { parseRegexEntry, REGEX_ENTRY } from './regex-entry.ts';
import { slug } from './signal-schema.ts';

function compiles(entry: string): boolean {
  const parsed = parseRegexEntry(entry);
  try {
    if (parsed) RegExp(parsed.source, parsed.flags);
    return true;
  } catch {
    return false;
  }
}

const word = z.string().min(1);
const terms = z.array(word.refine(compiles, 'is not a valid regular expression'));
const port = z.number().int().min(1).max(65_535);

const server = z.strictObject({
  name: slug,
  prefixes: z.array(word).min(1).describe('How the names of its programs, units, logs and folders begin'),
  except: z.array(word).default([]).describe('Longer prefixes that belong to other programs'),
  ports: z.array(port).default([]).describe('Default ports'),
  role: z
    .enum(['coordinator', 'proxy'])
    .optional()
    .describe('A coordinator runs elections for another server; a proxy forwards requests and has no peers'),
  signatures: terms
    .default([])
    .describe('Case-sensitive text in its own records, but not in errors that clients quote'),
  mostly_clients: z
    .boolean()
    .default(false)
    .describe('Running this software does not make a node a cluster member'),
});

const protocol = z.strictObject({
  name: slug,
  servers: terms.min(1).describe("Text in a server's name, log format or startup banner"),
  libraries: terms.min(1).describe('Words in the errors and stack traces of its client libraries'),
});

const kind = z.strictObject({
  name: slug,
  words: terms.min(1).describe('Words by which other nodes refer to a node of this kind'),
  products: terms.min(1).describe("Text in the node's name, log format or startup banner"),
});

const phrase = z.strictObject({
  regex: z
    .string()
    .regex(REGEX_ENTRY, 'must be written as /.../ or /.../i')
    .refine(compiles, 'is not a valid regular expression'),
  examples: z.array(word).min(1).describe('Log text that it matches'),
});

const captures = (what: string) =>
  z
    .array(phrase.extend({ examples: z.record(word, word).describe('Log text → the value in it') }))
    .default([])
    .describe(what);

/** Content of `patterns/products.yaml`. */
export const productsFile = z
  .strictObject({
    servers: z
      .array(server)
      .default([])
      .describe('Known servers. On a shared machine the first one is the main server'),
    client_tools: terms
      .default([])
      .describe('Text in the name of a program that only uses the server that it is named after'),
    system_programs: terms.default([]).describe('The syslog tags of operating system programs'),
    agents: terms.default([]).describe('The names of mail, monitoring and management agents'),
    stock_units: terms.default([]).describe('The names of systemd units that ship with a distribution'),
    companions: z
      .record(slug, port)
      .default({})
      .describe('Programs that run next to a server → their default port'),
    protocols: z.array(protocol).default([]),
    http_clients: terms.default([]).describe('Case-sensitive names of HTTP client libraries'),
    kinds: z.array(kind).default([]).describe('A node has the first kind that matches'),
    own_addresses: z
      .record(slug, z.array(phrase))
      .default({})
      .describe(
        "Phrases that capture the writer's own address. The addresses under each key are counted separately",
      ),
    listening_ports: z
      .array(phrase)
      .default([])
      .describe('Phrases that capture a port on which the writer listens'),
    request_clients: z
      .array(phrase)
      .default([])
      .describe('Phrases that capture the client of a request that the writer served'),
    incidental_names: z.array(phrase).default([]).describe('Text with names that the record is not about'),
    captures: z
      .strictObject({
        session: captures("The writer's session id, by which servers refer to it"),
        leader_address: captures('The address of the leader that the writer follows'),
        leader_name: captures('The host and port of that leader, in a line without addresses'),
        shard: captures('The shard, partition or replication group that a record is about'),
        lock: captures('The lock that a record waits for'),
        lock_holder: captures('Who holds that lock'),
        process: captures('The process or unit that a kernel or systemd record is about'),
      })
      .prefault({})
      .describe('Phrases that capture a value, by what the value is'),
  })
  .describe('Product names and the log phrases that identify nodes or capture a value');

export type ProductsEntry = z.infer<typeof productsFile>;
