/**
 * The log formats of languages, libraries and application servers. Each format is a row: a regular expression
 * for the start of a line, with sample lines. `row.ts` explains a row's members.
 */
import { splitQuotedMessage, splitTrailingPairs } from '../text/pairs.ts';
import type { FormatRow } from './row.ts';

/** Erlang reports whose body is a message. The others are lists of fields. */
const PLAIN_REPORT = /^=(?:DEBUG|INFO|NOTICE|WARNING|ERROR) /;

/** The thread and the source location of glog. CockroachDB puts a channel before the file. */
const GLOG_SOURCE = String.raw` {1,16}(?:(?<pid>\d{1,20}) {1,16})?(?:\d{1,3}@)?(?<component>\S{1,300}:\d{1,9})`;

/** The console logger of .NET. Its message is usually on the next line. */
const DOTNET = {
  family: 'dotnet-console',
  pattern:
    /\]? ?(?<!^ )(?<level>trce|dbug|info|warn|fail|crit): (?<component>[\w.`+-]{1,200})\[\d{1,10}\](?: |$)/y,
} as const;

/** WebLogic's last groups, `<id> <text>`, as one message. */
const joinGroups = (text: string): { message: string } => ({
  message: text.replace(/> {1,2}</g, ' ').replace(/>$/, ''),
});

/** The loggers of languages, libraries and application servers. */
export const APPLICATION_ROWS: readonly FormatRow[] = [
  // The default layout of Ruby's Logger.
  {
    name: 'ruby-logger',
    pattern: /[A-Z],.(?=\[)/sy,
    rest: 'header',
    samples: [
      {
        text: 'E, [2024-01-15T10:30:45.123456 #812] ERROR -- : boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'boom',
      },
    ],
  },
  // log15 and its descendants in go-ethereum and CometBFT.
  {
    name: 'log15',
    pattern: /(?<level>[A-Z]{1,5}) ?\[(?<date>(?:\d{4}-)?\d\d-\d\d)\|(?<clock>[\d:.]{8,12})\](?= )/y,
    templates: { time: '{date} {clock}' },
    rest: 'header',
    samples: [
      {
        text: 'WARN [01-15|10:30:45.123] Dropping peer',
        time: '2024-01-15T10:30:45.123Z',
        level: 'warn',
        message: 'Dropping peer',
      },
      {
        text: 'E[2024-01-15|10:30:45.123] Stopping peer',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'Stopping peer',
      },
    ],
  },
  {
    name: 'parenthesized-pid',
    beforeTime: /\((?<pid>\d{1,8})\) \[/y,
    pattern: /.?/sy,
    rest: 'header',
    samples: [
      {
        text: '(812) [Mon Jan 15 10:30:45 2024] started',
        time: '2024-01-15T10:30:45.000Z',
        message: 'started',
      },
    ],
  },
  // The reports of Erlang's logger.
  {
    name: 'erlang-report',
    beforeTime: /=(?<level>[A-Z]+) REPORT==== /y,
    pattern: /(?:)/y,
    templates: { message: '{level} REPORT' },
    levels: { error: 'CRASH SUPERVISOR' },
    defaultLevel: 'info',
    finish(event) {
      const { raw, rest } = event.own ?? event;
      if (PLAIN_REPORT.test(raw)) event.message = rest?.[0]?.trim() || event.message;
    },
    samples: [
      {
        text: '=ERROR REPORT==== 15-Jan-2024::10:30:45 ===\nnode down',
        time: '2024-01-15T10:30:45.000Z',
        level: 'error',
        message: 'node down',
      },
    ],
  },
  // Tornado and Jupyter.
  {
    name: 'tornado',
    pattern: /\[(?<level>[DIWEC]) (?<time>\d[\d :.-]{7,26}) (?<component>[A-Za-z_][^\]]{0,120})\] /y,
    samples: [
      {
        text: '[W 2024-01-15 10:30:45.123 JupyterHub app:123] slow',
        time: '2024-01-15T10:30:45.123Z',
        level: 'warn',
        message: 'slow',
      },
    ],
  },
  // WebSphere's basic format: time, thread, component, event type and message.
  {
    name: 'websphere',
    after: 'bracketed-time',
    pattern: /\] [\da-f]{8} (?<component>\S{1,40}) +(?<level>[A-Z]) +(?=\S)/y,
    defaultLevel: 'info',
    samples: [
      {
        text: '[1/15/24 10:30:45:123 UTC] 00000001 WsServerImpl  E   boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'boom',
      },
    ],
  },
  // CockroachDB's variant of glog: `⋮ [n1,s2] 5818  message`, or `[n1] message` in older releases.
  {
    name: 'cockroach',
    beforeTime: /(?<level>[IWEF])(?=\d{4}(?:\d\d){0,2} )/y,
    pattern: new RegExp(
      String.raw`${GLOG_SOURCE} {1,8}(?:\u22ee {0,8})?\[(?=[^\]]{1,200}\])(?:(?:[^\]]{0,200}?,)??(?<node>n\d{1,9})(?=[,\]]))?[^\]]{0,200}\] *(?:\d+ +)?`,
      'y',
    ),
    samples: [
      {
        text: 'W240115 10:30:45.123456 29 2@gossip/gossip.go:1491 ⋮ [n1] 5818  no peers',
        time: '2024-01-15T10:30:45.123Z',
        level: 'warn',
        node: 'n1',
        message: 'no peers',
      },
    ],
  },
  // glog and klog, with or without a year. `torchrun` puts a role and a bracket in front.
  {
    name: 'klog',
    beforeTime: /(?:\[[a-z]{1,16}\d{1,6}\]: ?)?\[?(?<level>[VTDINWEFC])(?=\d{4}(?:\d\d){0,2} )/y,
    pattern: new RegExp(String.raw`${GLOG_SOURCE}(?:\] | +)`, 'y'),
    rest: splitQuotedMessage,
    samples: [
      {
        text: 'E0115 10:30:45.123456  233081 sync.go:398] boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'boom',
      },
    ],
  },
  // PyTorch's variant of glog, whose month may have one digit.
  {
    name: 'pytorch',
    family: 'klog',
    pattern: new RegExp(
      String.raw`(?:\[[a-z]{1,16}\d{1,6}\]: ?)?\[(?<level>[IWEF])(?<month>\d)(?<day>\d\d) (?<clock>[\d:.]{8,18})${GLOG_SOURCE}\] `,
      'y',
    ),
    templates: { time: '0{month}-{day} {clock}' },
    samples: [
      {
        text: '[default3]:[E115 10:30:45.123456 watchdog.cpp:616] timeout',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'timeout',
      },
    ],
  },
  // HashiCorp's hclog (Consul, Vault, Nomad), which pads levels of four letters.
  {
    name: 'hclog',
    after: 'time',
    pattern:
      / \[(?<level>[A-Z][A-Za-z]{2,6})\](?:(?<=\[.{4}\]) |(?<!\[.{4}\])) (?<component>[A-Za-z]\S{0,200}):(?:\s|$)/y,
    rest: splitTrailingPairs,
    samples: [
      {
        text: '2024-01-15T10:30:45.123Z [WARN]  agent.server.raft: failed to contact: server-id=2',
        time: '2024-01-15T10:30:45.123Z',
        level: 'warn',
        message: 'failed to contact',
      },
    ],
  },
  {
    name: 'dotnet-console',
    ...DOTNET,
    samples: [{ text: 'fail: Shop.Orders[13]\n      boom', level: 'error', message: 'boom' }],
  },
  {
    name: 'dotnet-console-timed',
    ...DOTNET,
    after: 'time',
    samples: [
      {
        text: '2024-01-15 10:30:45.123 fail: Shop.Orders[13] boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'boom',
      },
    ],
  },
  {
    name: 'dotnet-console-bracketed',
    ...DOTNET,
    after: 'bracketed-time',
    samples: [
      {
        text: '[2024-01-15 10:30:45.123] fail: Shop.Orders[13] boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'boom',
      },
    ],
  },
  // librdkafka, on which most Kafka clients outside Java are built.
  {
    name: 'librdkafka',
    pattern:
      /%(?<level>[0-7])\|(?<time>\d{10}\.\d{3})\|[A-Z_]{1,24}\|(?<component>[^|]{1,120})\| (?:\[thrd:[^\]]{0,200}\]: )?/y,
    samples: [
      {
        text: '%3|1705314645.123|FAIL|rdkafka#producer-1| [thrd:main]: Disconnected',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'Disconnected',
      },
    ],
  },
  // What `NCCL_DEBUG` prints: `host:pid:tid [device]`, and the source location of a warning. It has no times.
  {
    name: 'nccl',
    pattern:
      /(?<node>\w[\w.-]{0,63}):(?<pid>\d{1,9}):\d{1,9} \[-?\d{1,3}\] (?:(?<component>\S{1,120}) )?NCCL (?<level>INFO|WARN) /y,
    samples: [
      {
        text: 'gpu-1:41:90 [0] misc/socket.cc:484 NCCL WARN Connect to 10.0.0.2 failed',
        level: 'warn',
        node: 'gpu-1',
        message: 'Connect to 10.0.0.2 failed',
      },
    ],
  },
  // The lines that the AWS Lambda runtime writes around each invocation.
  {
    name: 'aws-lambda',
    pattern:
      /(?=(?:START|END|REPORT|INIT_START|XRAY) (?:RequestId|TraceId|Runtime Version): (?<requestId>[\dA-Za-z:.-]{1,100}))/y,
    rest: (text) => ({ message: text.replaceAll('\t', ' ') }),
    samples: [{ text: 'END RequestId: 8f507cfc', message: 'END RequestId: 8f507cfc' }],
  },
  // WebLogic's console.
  {
    name: 'weblogic',
    beforeTime: /<(?!\d)/y,
    pattern: /[^>]{0,20}> {1,2}<(?<level>\w{1,20})> {1,2}<(?<component>[^>]{0,100})> {1,2}</y,
    rest: joinGroups,
    samples: [
      {
        text: '<Jan 15, 2024 10:30:45 AM UTC> <Error> <Cluster> <BEA-000110> <Multicast failed>',
        time: '2024-01-15T10:30:45.000Z',
        level: 'error',
        message: 'BEA-000110 Multicast failed',
      },
    ],
  },
  // WebLogic's server log, which adds the machine and six more groups.
  {
    name: 'weblogic-server',
    family: 'weblogic',
    beforeTime: /####</y,
    pattern:
      /[^>]{0,20}> <(?<level>\w{1,20})> <(?<component>[^>]{0,100})> <(?<node>[^>]{1,100})?>(?: {1,2}<[^>]{0,300}>>?){6} {1,2}</y,
    rest: joinGroups,
    samples: [
      {
        text: '####<Jan 15, 2024 10:30:45 AM UTC> <Error> <Cluster> <web-1> <s1> <main> <<WLS Kernel>> <> <> <1> <BEA-000110> <boom>',
        time: '2024-01-15T10:30:45.000Z',
        level: 'error',
        node: 'web-1',
        message: 'BEA-000110 boom',
      },
    ],
  },
];
