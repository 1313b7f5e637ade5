/** `10.0.0.9 - - [11/Mar/2024:10:15:24 +0000] "GET / HTTP/1.1" 500`, perhaps behind the name of a virtual host. */
const ACCESS = /^(?:[\w.-]{1,80}:\d{1,5} )?([\w.:-]{3,80}) \S{1,80} \S{1,80} \[\d\d\/[A-Z][a-z]{2}\/\d{4}:/;

/** `[client 10.0.0.9:51234] AH01102: ...`, `..., client: 10.0.0.9, server: ...`: the same in Apache's and nginx's logs of errors. */
const CLIENT = /(?:\[client |, client: )([\da-f.]{7,45}|[\da-f:]{7,39})(?::\d{1,5}\]|\]|,)/;

/** `haproxy[56]: 10.0.0.9:59358 [11/Mar/2024:10:15:24.225] front back/<NOSRV>`. */
const OF_HAPROXY =
  /\]: ([\d.]{7,15}):\d{1,5} \[\d\d\/[A-Z][a-z]{2}\/\d{4}:[\d:.]{8,12}\] \S{1,80} \S{1,160} -?\d/;

/** `Exception occurred during processing of request from ('10.0.0.9', 51234)`: Python's socketserver. */
const OF_PYTHON = /during processing of request from (?:\(')?([\d.]{7,15})[:']/;

/** `"req":{"method":"GET",...,"remoteAddress":"::ffff:10.0.0.9","remotePort":51234}`: pino-http and Fastify. */
const OF_PINO = /"remoteAddress":"(?:::ffff:)?([\da-f.:]{3,45})","remotePort":\d{1,5}\}/;

/** `INFO:     10.0.0.9:51234 - "GET / HTTP/1.1" 200 OK`: Uvicorn. */
const OF_UVICORN = /(?:^| )([\d.]{7,15}):\d{1,5} - "[A-Z]{3,7} \//;

/** `error processing WRITE_BLOCK operation  src: /10.0.0.9:46298 dst: /10.0.0.5:50010`: Hadoop. */
const OF_HADOOP = / src: \/([\d.]{7,15}):\d{1,5} dst: \//;

const CLIENTS = [ACCESS, CLIENT, OF_HAPROXY, OF_PYTHON, OF_PINO, OF_UVICORN, OF_HADOOP];

/** Who asked, where a record is of a request that its stream served; an address or a host name. */
export function clientIn(text: string): string | undefined {
  for (const form of CLIENTS) {
    const client = form.exec(text)?.[1];
    if (client !== undefined) return client;
  }
  return undefined;
}

/** A text without a word, where that stands alone in it. */
export function withoutWord(text: string, word: string): string {
  const at = text.indexOf(word);
  const isWord = !/[\w.@-]/.test(`${text.charAt(at - 1)}${text.charAt(at + word.length)}`);
  return at >= 0 && isWord ? `${text.slice(0, at)}${text.slice(at + word.length)}` : text;
}
