import { expectSamples, type Sample } from '../expect-samples.ts';

const SAMPLES: Sample[] = [
  {
    name: 'akka',
    text: '[INFO] [01/15/2024 10:30:45.123] [sys-akka.actor.default-dispatcher-3] [akka.cluster.Cluster(akka://sys)] Cluster Node [akka://sys@10.0.0.1:2552] - Started up successfully',
    time: '2024-01-15T10:30:45.123Z',
    level: 'info',
    message: 'Cluster Node [akka://sys@10.0.0.1:2552] - Started up successfully',
  },
  {
    name: 'akka new',
    text: '[2024-01-15 10:30:45,123] [WARN] [akka.cluster.ClusterHeartbeat] [akka://sys@10.0.0.1:2552/system] [sys-3] - heartbeat interval is growing too large',
    time: '2024-01-15T10:30:45.123Z',
    level: 'warn',
    message: '[sys-3] - heartbeat interval is growing too large',
  },
  {
    name: 'quarkus',
    text: '2024-01-15 10:30:45,123 INFO  [io.quarkus] (main) Installed features: [cdi]',
    time: '2024-01-15T10:30:45.123Z',
    level: 'info',
    message: 'Installed features: [cdi]',
  },
  {
    name: 'wildfly',
    text: '10:30:45,123 ERROR [org.jboss.as.controller.management-operation] (Controller Boot Thread) WFLYCTL0013: Operation failed',
    time: '2024-06-01T10:30:45.123Z',
    level: 'error',
    message: 'WFLYCTL0013: Operation failed',
  },
  {
    name: 'spring2',
    text: '2024-01-15 10:30:45.123  INFO 1234 --- [           main] c.e.demo.DemoApplication                 : Starting DemoApplication',
    time: '2024-01-15T10:30:45.123Z',
    level: 'info',
    message: 'Starting DemoApplication',
  },
  {
    name: 'spring3 app',
    text: '2024-01-15T10:30:45.123+01:00  INFO 1 --- [orders] [           main] [6f3a-1] c.e.demo.DemoApplication                 : Starting',
    time: '2024-01-15T09:30:45.123Z',
    level: 'info',
    message: 'Starting',
  },
  {
    name: 'logback default',
    text: '10:30:45.123 [main] DEBUG com.example.App - hello',
    time: '2024-06-01T10:30:45.123Z',
    level: 'debug',
    message: 'hello',
  },
  {
    name: 'tomcat',
    text: '15-Jan-2024 10:30:45.123 INFO [main] org.apache.catalina.startup.VersionLoggerListener.log Server version',
    time: '2024-01-15T10:30:45.123Z',
    level: 'info',
    message: 'Server version',
  },
  {
    name: 'tomcat severe',
    text: '15-Jan-2024 10:30:45.123 SEVERE [http-nio-8080-exec-1] org.apache.catalina.core.StandardWrapperValve.invoke Servlet.service() threw',
    time: '2024-01-15T10:30:45.123Z',
    level: 'error',
    message: 'Servlet.service() threw',
  },
  {
    name: 'log4j2 json',
    text: '{"instant":{"epochSecond":1705314645,"nanoOfSecond":123000000},"thread":"main","level":"WARN","loggerName":"com.example.App","message":"hello","endOfBatch":false,"threadId":1}',
    time: '2024-01-15T10:30:45.123Z',
    level: 'warn',
    message: 'hello',
  },
  {
    name: 'log4j xml',
    text: '<log4j:event logger="com.example.App" timestamp="1705314645123" level="ERROR" thread="main">\n<log4j:message><![CDATA[hello]]></log4j:message>\n</log4j:event>',
    time: '2024-01-15T10:30:45.123Z',
    level: 'error',
    events: 1,
  },
  {
    name: 'weblogic',
    text: '####<Jan 15, 2024 10:30:45 AM UTC> <Error> <HTTP> <host1> <AdminServer> <[ACTIVE] ExecuteThread> <<WLS Kernel>> <> <> <1705314645123> <BEA-101017> <boom>',
    time: '2024-01-15T10:30:45.000Z',
    level: 'error',
    node: 'host1',
    message: 'BEA-101017 boom',
  },
  {
    name: 'weblogic short',
    text: '<Jan 15, 2024 10:30:45 AM UTC> <Error> <HTTP> <BEA-101017> <boom>',
    time: '2024-01-15T10:30:45.000Z',
    level: 'error',
    message: 'BEA-101017 boom',
  },
  {
    name: 'websphere',
    text: '[1/15/24 10:30:45:123 UTC] 00000001 WsServerImpl  E   WSVR0009E: Error occurred during startup',
    time: '2024-01-15T10:30:45.123Z',
    level: 'error',
    message: 'WSVR0009E: Error occurred during startup',
  },
  {
    name: 'jboss old',
    text: '2024-01-15 10:30:45,123 ERROR [org.jboss.X] Failed',
    time: '2024-01-15T10:30:45.123Z',
    level: 'error',
    message: 'Failed',
  },
  {
    name: 'hadoop gc',
    text: '2024-01-15T10:30:45.123+0000: 12.345: [GC (Allocation Failure) 1K->2K(3K), 0.01 secs]',
    time: '2024-01-15T10:30:45.123Z',
    message: '12.345: [GC (Allocation Failure) 1K->2K(3K), 0.01 secs]',
  },
  {
    name: 'jvm gc',
    text: '[2024-01-15T10:30:45.123+0000][info][gc] GC(12) Pause Young 24M->4M(256M) 3.456ms',
    time: '2024-01-15T10:30:45.123Z',
    level: 'info',
    message: 'GC(12) Pause Young 24M->4M(256M) 3.456ms',
  },
  {
    name: 'jvm gc uptime',
    text: '[0.123s][warning][gc] GC(12) Pause',
    level: 'warn',
    message: 'GC(12) Pause',
  },
  {
    name: 'dropwizard',
    text: 'ERROR [2024-01-15 10:30:45,123] com.example.App: boom',
    time: '2024-01-15T10:30:45.123Z',
    level: 'error',
    message: 'boom',
  },
  {
    name: 'java.util.logging, a class without a package',
    text: 'Jan 15, 2024 10:30:45 AM Ledger book\nWARNING: booked 12 after 57 ms',
    time: '2024-01-15T10:30:45.000Z',
    level: 'warn',
    message: 'booked 12 after 57 ms',
    events: 1,
  },
  {
    name: 'two words after a time, without a level on the next line',
    text: 'Jan 15, 2024 10:30:45 AM Server started\nJan 15, 2024 10:30:46 AM Server stopped',
    time: '2024-01-15T10:30:45.000Z',
    message: 'Server started',
    events: 2,
  },
  { name: 'vertx', text: 'SEVERE: Unhandled exception', level: 'error', message: 'Unhandled exception' },
  {
    name: 'java bare',
    text: 'Exception in thread "main" java.lang.NullPointerException: x\n\tat a.b.C.d(C.java:1)\nCaused by: java.io.IOException: y\n\t... 1 more',
    level: 'error',
    events: 1,
  },
  {
    name: 'teamcity',
    text: '[2024-01-15 10:30:45,123]   WARN -   jetbrains.buildServer.X - boom',
    time: '2024-01-15T10:30:45.123Z',
    level: 'warn',
    message: 'boom',
  },
  {
    name: 'jenkins',
    text: '2024-01-15 10:30:45.123+0000 [id=12]\tWARNING\thudson.X#y: boom',
    time: '2024-01-15T10:30:45.123Z',
    level: 'warn',
    message: 'boom',
  },
];

expectSamples('Java and its servers', SAMPLES);

const TIME = { time: '2026-03-01T05:10:00.123Z', level: 'error' };
const line = (thread: string): string =>
  `2026-03-01 05:10:00,123 ERROR [${thread}] org.example.raft.Node: leader lost`;

expectSamples('the node from the name of a pool thread', [
  { name: 'node and pool', text: line('node-3-raft-5'), ...TIME, node: 'node-3', message: 'leader lost' },
  { name: 'a pool of several words', text: line('broker_2-network-io-1'), ...TIME, node: 'broker_2' },
  { name: 'a slash between', text: line('host12/raft-0'), ...TIME, node: 'host12' },
  {
    name: 'not where an envelope names the node',
    text: `db-1  | ${line('node-3-raft-5')}`,
    ...TIME,
    node: 'db-1',
  },
]);

expectSamples('no node from other thread names', [
  { name: 'a pool alone', text: line('raft-5'), ...TIME },
  { name: 'a numbered pool', text: line('pool-3-thread-5'), ...TIME },
  { name: 'workers', text: line('worker-3-thread-1'), ...TIME },
  { name: 'a thread that serves another node', text: line('node-2-sender'), ...TIME },
  { name: 'a controller channel', text: line('broker-1-to-controller-send-thread'), ...TIME },
  { name: 'a word that only begins alike', text: line('hostile-3-takeover-1'), ...TIME },
]);
