import { StringDecoder } from 'node:string_decoder';
import { counted } from '../../common/plural.ts';
import { type JsonVisitor, JsonWalker, MAX_VALUE_CHARS } from './json-walker.ts';
import type { MetricsFile } from './metrics-file.ts';

/** A line that starts a document. Reading recovers there if the previous one broke off. */
const DOCUMENT_START = /\n(?=\{ ?"(?:resourceMetrics|resource_metrics|status)")/;

/** Streams one JSON document, or one per line, to a visitor. */
export async function readJson(input: MetricsFile, visitor: JsonVisitor & { end(): void }): Promise<void> {
  const walker = new JsonWalker(visitor);
  const decoder = new StringDecoder('utf8');
  const isComplete = await input.readChunks((chunk) => {
    for (const [i, text] of decoder.write(chunk).split(DOCUMENT_START).entries()) {
      if (i > 0) walker.endDocument();
      walker.push(text);
    }
  });
  walker.endDocument();
  if (walker.broken > 0 && isComplete) {
    input.warn(
      `skipped ${counted(walker.broken, 'part')} of the JSON: cut off, malformed or over ${MAX_VALUE_CHARS / 2 ** 20} MB`,
    );
    input.run.isPartial = true;
  }
  visitor.end();
}
