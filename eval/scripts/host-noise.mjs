// Background log lines of an ordinary Linux host, for wrap.mjs. They are modeled on Debian and Ubuntu, but are far more
// frequent, so that a recording of one minute contains them all.

/** Pairs of a period in seconds and the lines logged each period. `#` stands for a number that changes. */
const PERIODIC_LINES = [
  [5, ['metrics-agent[412]: pushed # series']],
  [
    7,
    [
      'kernel: [UFW BLOCK] IN=eth0 OUT= SRC=203.0.113.7 DST=198.51.100.4 LEN=44 TTL=241 PROTO=TCP SPT=4# DPT=23 SYN',
    ],
  ],
  [
    17,
    [
      'sshd[#]: error: kex_exchange_identification: read: Connection reset by peer',
      'sshd[#]: Connection reset by 203.0.113.9 port 5#',
    ],
  ],
  [
    20,
    [
      'CRON[#]: pam_unix(cron:session): session opened for user root(uid=0) by (uid=0)',
      'CRON[#]: (root) CMD (command -v debian-sa1 > /dev/null && debian-sa1 1 1)',
      'CRON[#]: pam_unix(cron:session): session closed for user root',
    ],
  ],
  [
    23,
    [
      'systemd[1]: Starting sysstat-collect.service - system activity accounting tool...',
      'systemd[1]: sysstat-collect.service: Deactivated successfully.',
      'systemd[1]: Finished sysstat-collect.service - system activity accounting tool.',
    ],
  ],
  [29, ['systemd-timesyncd[380]: Timed out waiting for reply from 192.0.2.123:123 (ntp.example.org).']],
  [
    41,
    [
      'systemd[1]: motd-news.service: Main process exited, code=exited, status=1/FAILURE',
      "systemd[1]: motd-news.service: Failed with result 'exit-code'.",
    ],
  ],
  [
    43,
    [
      'systemd[1]: offsite-copy.service: Main process exited, code=exited, status=1/FAILURE',
      "systemd[1]: offsite-copy.service: Failed with result 'exit-code'.",
    ],
  ],
  [
    47,
    [
      'systemd[1]: Stopping mailer.service - Outgoing mail...',
      'systemd[1]: Started mailer.service - Outgoing mail.',
    ],
  ],
  [
    31,
    [
      'sshd[#]: Accepted publickey for deploy from 192.0.2.50 port 5# ssh2: ED25519 SHA256:abc',
      'systemd-logind[610]: New session # of user deploy.',
      'systemd[1]: Starting user@1000.service - User Manager for UID 1000...',
      'systemd[#]: Listening on dirmngr.socket - GnuPG network certificate management daemon.',
      'systemd[#]: Startup finished in 61ms.',
      'systemd[1]: Started user@1000.service - User Manager for UID 1000.',
      'systemd[1]: Started session-#.scope - Session # of User deploy.',
    ],
  ],
  [
    37,
    [
      'sshd[#]: Received disconnect from 192.0.2.50 port 5#:11: disconnected by user',
      'systemd[1]: Stopping user@1000.service - User Manager for UID 1000...',
      'systemd[#]: Reached target shutdown.target - Shutdown.',
      'systemd[#]: Finished systemd-exit.service - Exit the Session.',
      'systemd[1]: Stopped user@1000.service - User Manager for UID 1000.',
    ],
  ],
];

/** A host's syslog lines in (afterMs, untilMs]. Each host has its own phase. */
export function syslogNoise(host, afterMs, untilMs = afterMs) {
  const phase = [...host].reduce((sum, char) => sum * 7 + char.charCodeAt(0), 0) % 1_000;
  const lines = [];
  for (let second = Math.floor(afterMs / 1_000) + 1; second * 1_000 <= untilMs; second++) {
    const head = `${new Date(second * 1_000).toISOString().replace('Z', '+00:00')} ${host}`;
    for (const [periodS, messages] of PERIODIC_LINES)
      if ((second + phase) % periodS === 0)
        lines.push(...messages.map((text) => `${head} ${text.replaceAll('#', 1_000 + (second % 9_000))}`));
  }
  return lines;
}

const AGENT_PERIOD_MS = 4_000;

/** The lines of a log shipping agent in (afterMs, untilMs]. */
export function agentNoise(host, afterMs, untilMs = afterMs) {
  const lines = [];
  for (let ms = afterMs - (afterMs % AGENT_PERIOD_MS) + AGENT_PERIOD_MS; ms <= untilMs; ms += AGENT_PERIOD_MS)
    lines.push(`${new Date(ms).toISOString()} INFO shipped ${200 + (ms % 17)} lines of ${host}`);
  return lines;
}
