import { matchesIn } from '../logs/matches-in.ts';

// How a client names the host that it calls, which may have no log among the files.

/** `addr=queue:11300`, `"url":"redis://cache:6379"`: whom a record says, beside its words, that it called. */
const CALLED =
  /(?<![\w.-])(?:addr|address|server|endpoint|target|broker|peer|url)"?[=:] ?"?(?:[a-z]{2,10}:\/\/)?([a-z][\w.-]{1,80}):\d{2,5}(?!\w)/i;
/** `kafka-2:9092/2: Timed out`: a server with its port and its id, before what is said of it. */
const SPOKEN_OF = /(?<![\w.-])([a-z][\w.-]{1,120}):\d{2,5}\/(?:\d{1,6}|bootstrap): /i;
/** What is asked: `Get "http://orders/api"`, `to amqp://app@queue:5672`; not `see https://...`, which many errors end with. */
const ASKED =
  /(?<![a-z])(?:get|post|put|patch|delete|head|to|for|url|uri|endpoint)[:=]? ?["'(]?[a-z][a-z+-]{1,15}:\/\/(?:[^\s/@]{0,80}@)?([a-z][\w.-]{1,120})/gi;
/** `to db:5432`, `host='db', port=5432`, `{host: db, port: 5432}`, `to db port 5432`. */
const WITH_PORT =
  /(?<![a-z])(?:to|from|at|on|host"?|server|endpoint|master|primary|broker)[:=]? ?["'`]?([a-z][\w.-]{1,120})["']?(?::|[, ] ?"?port"?[ =:] ?"?)(?:\d{4,5}|80|443)(?!\w|\.\d)/gi;
/** A full name in quotes, or with its port and an end that no logger's has: `on 'db.shop.lab'`, `db.shop.internal:5432`. */
const FULL =
  /(?<![\w.-])(?:[a-z][a-z\d-]{0,62}\.){2,8}(?:local|localdomain|lan|internal|corp|svc|cloud|com|net|org|io|example)(?=:\d{2,5}(?!\w))|(?<=(?:on|to|at) ['"])(?:[a-z][a-z\d-]{0,62}\.){2,8}[a-z]{2,12}(?=['"])/g;
const NO_HOST =
  /^(?:localhost|port|pid|id|fd|line|offset|index|timeout|attempt|code)$|\.(?:go|java|py|rs|rb|c|cc|cpp|js|ts|php|erl|ex|scala|kt)$/i;

const isHost = (name: string): boolean => !NO_HOST.test(name);

/** The server with which a record begins. */
export function serverSpokenOf(text: string): string | undefined {
  return SPOKEN_OF.exec(text)?.slice(1).find(isHost);
}

/** The host that a field beside the words of a record names. */
export function hostInField(text: string): string | undefined {
  return CALLED.exec(text)?.slice(1).find(isHost);
}

/** The one host that the words of a library's error name; undefined where they name none or several. */
export function hostInWords(text: string): string | undefined {
  const named = [ASKED, WITH_PORT, FULL].flatMap((pattern) =>
    matchesIn(text, pattern).map(([whole, host = whole]) => host.toLowerCase()),
  );
  const [host, ...others] = new Set(named.filter(isHost));
  return others.length === 0 ? host : undefined;
}
