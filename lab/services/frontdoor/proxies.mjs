// The proxies of `frontdoor`: for each, its command, and its configuration as a function of the services
// (`{ name, prefix, hosts }`, the one that takes all other paths last). All wait 3 s for a connection and 5 s for an
// answer, and try again as they do by default; only HAProxy checks health.

export const ACCESS_LOG = '/srv/access.log';
export const CONFIG = '/srv/proxy.yml';

const INGRESS = `'$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent" $request_length $request_time [$proxy_upstream_name] [$proxy_alternative_upstream_name] $upstream_addr $upstream_response_length $upstream_response_time $upstream_status $request_id'`;
const AS_JSON = `escape=json '{"time":"$time_iso8601","remote_addr":"$remote_addr","host":"$host","method":"$request_method","uri":"$request_uri","status":$status,"body_bytes_sent":$body_bytes_sent,"request_time":$request_time,"upstream_addr":"$upstream_addr","upstream_status":"$upstream_status","upstream_connect_time":"$upstream_connect_time","upstream_response_time":"$upstream_response_time","http_referer":"$http_referer","http_user_agent":"$http_user_agent"}'`;
const AS_PAIRS = `'$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent" "$http_x_forwarded_for" rt=$request_time ua="$upstream_addr" us="$upstream_status" uct="$upstream_connect_time" urt="$upstream_response_time"'`;

const each = (list, line, between = '\n') => list.map(line).join(between);

/** With `ingress`, as ingress-nginx does it: no server is ever marked as down, and there are three tries. */
const nginx = (format, { ingress = false } = {}) => ({
  argv: ['nginx', '-e', '/srv/error.log', '-c', CONFIG],
  config: (services) => `daemon off;
pid /srv/nginx.pid;
events { worker_connections 1024; }
http {
  ${format ? `log_format main ${format};` : ''}
  access_log ${ACCESS_LOG} ${format ? 'main' : 'combined'};
  proxy_connect_timeout 3s;
  proxy_read_timeout 5s;
  proxy_http_version 1.1;
  proxy_set_header Connection "";
  ${ingress ? 'proxy_next_upstream_tries 3;' : ''}
  ${each(services, ({ name, hosts }) => `upstream ${name} { ${each(hosts, ({ ip }) => `server ${ip}:8080${ingress ? ' max_fails=0' : ''};`)} keepalive 16; }`)}
  server {
    listen 80;
    set $proxy_alternative_upstream_name "";
    ${each(services, ({ name, prefix }) => `location ${prefix} { set $proxy_upstream_name shop-${name}-8080; proxy_pass http://${name}; }`)}
  }
}
`,
});

const MODULES = 'mpm_event authz_core proxy proxy_http proxy_balancer slotmem_shm lbmethod_byrequests';
const apache = {
  argv: ['apache2', '-DFOREGROUND', '-f', CONFIG],
  config: (services) => `ServerName shop.example
${each(MODULES.split(' '), (name) => `LoadModule ${name}_module /usr/lib/apache2/modules/mod_${name}.so`)}
Listen 80
User www-data
Group www-data
DefaultRuntimeDir /srv
PidFile /srv/apache.pid
ErrorLog /srv/error.log
CustomLog ${ACCESS_LOG} "%h %l %u %t \\"%r\\" %>s %O \\"%{Referer}i\\" \\"%{User-Agent}i\\""
${each(
  services,
  ({ name, prefix, hosts }) => `<Proxy balancer://${name}>
${each(hosts, ({ ip }) => `  BalancerMember http://${ip}:8080 connectiontimeout=3 timeout=5`)}
</Proxy>
ProxyPass ${prefix} balancer://${name}${prefix}`,
)}
`,
};

/** Only the frontend logs, so that the log holds no word of the health checks. */
const haproxy = {
  argv: ['sh', '-c', `exec haproxy -db -f ${CONFIG} >> ${ACCESS_LOG}`],
  config: (services) => `global
  maxconn 1000
  log stdout format raw local0
defaults
  mode http
  timeout connect 3s
  timeout server 5s
  timeout client 30s
frontend http-in
  bind :80
  log global
  option httplog
  option dontlognull
${each(services, ({ name, prefix }) => `  use_backend ${name} if { path_beg ${prefix} }`)}
${each(
  services,
  ({ name, hosts }) => `backend ${name}
  balance roundrobin
  option httpchk GET /health
${each(hosts, (host) => `  server ${host.name} ${host.ip}:8080 check`)}`,
)}
`,
};

const traefik = (format) => ({
  argv: [
    'traefik',
    '--entryPoints.web.address=:80',
    `--providers.file.filename=${CONFIG}`,
    '--providers.file.watch=false',
    '--global.checkNewVersion=false',
    '--serversTransport.forwardingTimeouts.dialTimeout=3s',
    '--serversTransport.forwardingTimeouts.responseHeaderTimeout=5s',
    `--accessLog.filePath=${ACCESS_LOG}`,
    `--accessLog.format=${format}`,
  ],
  config: (services) => `http:
  routers:
${each(services, ({ name, prefix }) => `    ${name}: { rule: "PathPrefix(\`${prefix}\`)", service: ${name} }`)}
  services:
${each(services, ({ name, hosts }) => `    ${name}: { loadBalancer: { servers: [${each(hosts, ({ ip }) => `{ url: "http://${ip}:8080" }`, ', ')}] } }`)}
`,
});

const caddy = {
  argv: ['caddy', 'run', '--adapter', 'caddyfile', '--config', CONFIG],
  config: (services) => `:80 {
  log {
    output file ${ACCESS_LOG}
  }
${each(
  services,
  ({ prefix, hosts }) => `  reverse_proxy ${prefix}* ${each(hosts, ({ ip }) => `${ip}:8080`, ' ')} {
    transport http {
      dial_timeout 3s
      response_header_timeout 5s
    }
  }`,
)}
}
`,
};

export const PROXIES = {
  ingress: { format: 'nginx, the default format of ingress-nginx', ...nginx(INGRESS, { ingress: true }) },
  nginxjson: { format: 'nginx, a JSON object a line', ...nginx(AS_JSON) },
  nginxkv: { format: 'nginx, combined with key=value pairs of the upstream', ...nginx(AS_PAIRS) },
  nginx: { format: 'nginx, combined', ...nginx() },
  apache: { format: 'Apache httpd, combined', ...apache },
  haproxy: { format: 'HAProxy, option httplog, without a prefix of syslog', ...haproxy },
  traefik: { format: 'Traefik, common', ...traefik('common') },
  traefikjson: { format: 'Traefik, JSON', ...traefik('json') },
  caddy: { format: 'Caddy, JSON', ...caddy },
};
