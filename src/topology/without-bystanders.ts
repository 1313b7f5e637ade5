/** `[req-928d853c-... req-c8f8... studio 6c1f0c7b... - -]`: for which user and project a service of OpenStack works. */
const REQUEST = /\[(?:None )?req-[0-9a-f-]{36}[^[\]]{0,200}\]/;

/** `Node a reported node b as failing`, `b reported failed by a`: who passed a suspicion on is not spoken of. */
const REPORTER =
  /(?<![a-z])(?:node [\w.:@-]{1,80}(?: \([\w.:@-]{0,80}\))? (?=reported node )|reported failed by [\w.:@-]{1,80})/gi;

/** `view_id(REG,6aa46c64-9b4f,3)`: a view of a group is called after the member that installed it. */
const VIEW = /view_id\(\w{1,12},[\w-]{1,40},\d{1,12}\)/g;

/** `lookup db1 on 10.96.0.10:53`: the name server that was asked is not who is sought. */
const RESOLVER = / on [\d.]{7,15}:53(?=:)(?:: \w{4,5} (?:udp|tcp) \S{1,60})?/g;

/** `"request":{"remote_ip":"10.0.0.9","remote_port":"5751","client_ip":"10.0.0.9"`: who asked Caddy for what failed. */
const CALLER = /"request":\{(?:"(?:remote_ip|remote_port|client_ip)":"[\w.:]{1,45}",){1,3}/;

/** `"host":"db1,db2,db3"`, `hosts=db1:5432,db2:5432`: those whom a client was told to try; it speaks with one of them. */
const TO_TRY = /(?<![\w.-])hosts?"?[:=] ?"?[\w.:-]{1,80}(?:,[\w.:-]{1,80}){1,9}(?=["\s]|$)/;

/** `C-0x55d805bb81f0: shop/sales@10.0.0.9:51234`: the client that PgBouncer turns away; its servers' connections begin with `S-`. */
const POOLED = / C-0x[\da-f]{1,16}: \S{1,130}@[\d.]{7,15}:\d{1,5}/;

/** `[pool www]`: what PHP-FPM calls its workers, as many call their web server. */
const POOL = /\[pool [\w.-]{1,40}\]/;

/** `"headers":{"host":"shop","x-forwarded-for":"10.0.0.9"}`, or the host alone: what came with a request that was served. */
const HEADERS = /"(?:headers":\{[^{}]{0,2000}\}|host(?:name)?":"[^"]{1,260}")(?=,"remoteAddress":)/;

/** `[shop.views] GET http://www/plots/3` and then a traceback: the site of the request that failed. A call that fails says more. */
const SITE = /(?<=\] (?:[A-Z]{3,7} )?)https?:\/\/[\w.:-]{1,260}(?=\/\S{0,300} [\w.]{0,120}[A-Z]\w{1,80}: )/;

/** A record without the names that stand in it only in passing: it does not speak of their bearers. */
export function withoutBystanders(text: string): string {
  return text
    .replace(REQUEST, '')
    .replace(REPORTER, '')
    .replace(VIEW, '')
    .replace(RESOLVER, '')
    .replace(CALLER, '')
    .replace(POOLED, '')
    .replace(POOL, '')
    .replace(HEADERS, '')
    .replace(SITE, '')
    .replace(TO_TRY, '');
}
