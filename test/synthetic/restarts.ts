import { every, log4j } from './write-log.ts';

/** A server starts and is ready a second later. */
export const start = (s: number, version = '3.1.0'): string =>
  `${s} INFO Starting server version ${version}\n${s + 1} INFO ready to accept connections`;

/** A server handles a request every second. */
export const work = (fromS: number, toS: number): string => every(1, fromS, toS, 'INFO handled request #');

/** A server receives SIGTERM. */
export const shutdown = (s: number): string => `${s} INFO received signal 15, shutting down`;

/** The log of a server that starts, works until `untilS`, and then logs `blocks`. */
export const server = (untilS: number, ...blocks: string[]): string =>
  log4j(start(0), work(2, untilS), ...blocks);

/** The log of a server that stops without a shutdown message at `downS` and starts again at `upS`. */
export const restarted = (downS: number, upS: number, ...blocks: string[]): string =>
  server(downS, start(upS), work(upS + 2, 150), ...blocks);

/** A node is refused by a peer every second. */
export const refusedBy = (peer: string, fromS: number, toS: number): string =>
  every(1, fromS, toS, `WARN cannot connect to ${peer}:7000: Connection refused`);

/** What Python prints, without a timestamp, when a program fails at startup. */
export const TRACEBACK = `Traceback (most recent call last):
  File "/app/shop.py", line 9, in <module>
    url = os.environ["DATABASE_URL"]
KeyError: 'DATABASE_URL'
`;
