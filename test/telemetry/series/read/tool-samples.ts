import { lines, second, T0 } from './read.ts';

export const iso = (i) => new Date(T0 + i * 10_000).toISOString();
export const clock = (i) => iso(i).slice(11, 19);
export const three = (itemOf) => [0, 1, 2].map(itemOf);
export const banner = (date = '2026-11-02', host = 'db1') =>
  `Linux 6.1.0 (${host}) \t${date} \t_x86_64_\t(2 CPU)\n\n`;
export const pods = (i) =>
  `NAME    CPU(cores)   MEMORY(bytes)\ncart    ${i + 1}m           1Mi\npay     9m           2Mi`;
export const VMSTAT = 'procs ---memory--- ---cpu---\n r  b  swpd  free  us sy id\n';
const each = (lineOf) => lines(3, (i) => lineOf(i, i + 1));
const list = (itemOf) => three((i) => itemOf(i, i + 1));
const json = (value) => JSON.stringify(value, null, 2);
const jsonLines = (rowOf) => each((i, n) => JSON.stringify(rowOf(i, n)));

/** A name, a text, a series that has the values 1, 2 and 3 at `iso(0)` to `iso(2)`, and the number of series. */
export const SAMPLES = [
  ['kubectl top with a dated header', each((i) => `${iso(i)} ${pods(i)}`), 'cart:CPU(cores)', 4],
  [
    'sar',
    `${banner()}09:59:50   CPU   %user   %idle\n${each((i, n) => `${clock(i)}   all    ${n}.00   90.00`)}Average:   all    2.00   90.00\n`,
    'db1:%user{CPU="all"}',
    2,
  ],
  [
    'sar with a 12-hour clock and a restart',
    `${banner()}09:50:01 AM  LINUX RESTART\t(2 CPU)\n\n09:59:50 AM kbmemfree kbavail\n${each((i, n) => `${clock(i)} AM         ${n}    2026`)}`,
    'db1:kbmemfree',
    2,
  ],
  [
    'sar in German',
    `${banner('02.11.2026')}09:59:50   CPU   %user\n${each((i, n) => `${clock(i)}   all    ${n},00`)}\nDurchschn.:   CPU   %user\nDurchschn.:   all    2,00\n`,
    'db1:%user{CPU="all"}',
    1,
  ],
  [
    'sar with one name in two reports',
    `${banner()}09:59:50  call/s  read/s  retrans/s\n${each((i) => `${clock(i)}  0  0  0`)}\n09:59:50  estres/s  retrans/s\n${each((i, n) => `${clock(i)}  0  ${n}`)}`,
    'db1:retrans/s #2',
    5,
  ],
  [
    'sar with short sizes',
    `${banner()}09:59:50  rkB/s DEV\n${each((i, n) => `${clock(i)}   ${n}.0M sda`)}`,
    'db1:rkB/s{DEV="sda"}',
    1,
  ],
  [
    'mpstat',
    banner() +
      each((i, n) => `${clock(i - 1)}  CPU  %usr\n${clock(i)}    0  5.00\n${clock(i)}    1  ${n}.00\n`),
    'db1:%usr{CPU="1"}',
    2,
  ],
  [
    'pidstat',
    `${banner()}# Time      UID   PID    %usr %system  %CPU   CPU  Command\n${each((i, n) => `${clock(i)}      0    77    ${n}.00    0.00  4.00     ${i}  java -Xmx 2G`)}`,
    'db1:%usr{Command="java -Xmx 2G",PID="77"}',
    3,
  ],
  [
    'pidstat with one word for a command',
    `${banner()}# Time      UID   PID    %usr %system  Command\n${each((i, n) => `${clock(i)}      0    77    ${n}.00    0.00  java`)}`,
    'db1:%usr{Command="java",PID="77"}',
    2,
  ],
  ...[
    iso,
    second,
    (i) => `=== ${iso(i)} ===`,
    (i) => `Mon Nov  2 ${clock(i)} UTC 2026`,
    (i) => `Mon Nov  2 ${clock(i)} AM UTC 2026`,
    (i) => `Mon 02 Nov 2026 ${clock(i)} AM UTC`,
    (i) => `zzz ***Mon Nov 2 11:00:${i}0 CET 2026`,
    (i) => `[2026-11-02 ${clock(i)}]`,
    (i) => `Every 10.0s: kubectl top pods     ops: Mon Nov  2 ${clock(i)} 2026\n`,
  ].map((timeOf) => [
    `kubectl top below ${timeOf(0)}`,
    each((i) => `${timeOf(i)}\n${pods(i)}`),
    'cart:CPU(cores)',
    4,
  ]),
  ...[iso, second, (i) => `[${iso(i)}]`].map((timeOf) => [
    `kubectl top behind ${timeOf(0)}`,
    each((i) => pods(i).replace(/^/gm, `${timeOf(i)} `)),
    'cart:CPU(cores)',
    4,
  ]),
  [
    'kubectl top with an unknown node',
    each(
      (i, n) =>
        `${iso(i)}\nNAME   CPU(cores)   CPU%\na      <unknown>    <unknown>\nb      5m           ${n}%`,
    ),
    'b:CPU%',
    2,
  ],
  [
    'kubectl top by container',
    each((i, n) => `${iso(i)}\nPOD    NAME    CPU(cores)\ncart   app     ${n}m\ncart   proxy   7m`),
    'cart:CPU(cores){NAME="app"}',
    2,
  ],
  [
    'docker stats',
    each(
      (i, n) =>
        `${iso(i)}\n\x1b[2J\x1b[HCONTAINER ID   NAME   CPU %   MEM USAGE / LIMIT   NET I/O\n3f9a1c0b77e1   cart   2.1%    ${n}MiB / 2GiB         1kB / 0B\n123456789012   pay    --      -- / --             --`,
    ),
    'cart:MEM USAGE',
    5,
  ],
  [
    'docker stats with blanks before units',
    each((i, n) => `${iso(i)}\nCONTAINER   CPU %   MEM USAGE / LIMIT\ncart        2.1%    ${n} MiB / 2 GiB`),
    'cart:MEM USAGE',
    3,
  ],
  [
    'docker stats as CSV',
    `time,name,cpu,mem\n${each((i, n) => `${iso(i)},cart,2%,${n}MiB / 2GiB`)}`,
    'cart:mem',
    3,
  ],
  [
    'docker stats as JSON',
    jsonLines((i, n) => ({
      time: iso(i),
      Container: '3f9a1c0b77e1',
      ID: '3f9a1c0b77e1',
      Name: 'cart',
      MemUsage: `${n}MiB / 2GiB`,
    })),
    'cart:MemUsage',
    2,
  ],
  [
    'docker stats as JSON below times',
    each((i, n) => `${iso(i)}\n{"Name":"cart","CPUPerc":"${n}%"}\n{"Name":"pay","CPUPerc":"7%"}`),
    'cart:CPUPerc',
    2,
  ],
  [
    'free',
    each(
      (i, n) => `${iso(i)}\n      total   used   shared\nMem:     20      ${n}        4\nSwap:     0      0`,
    ),
    'used{row="Mem"}',
    5,
  ],
  [
    'df',
    each((i, n) => `${iso(i)}\nFilesystem  Size Used Use% Mounted on\n/dev/sda    1.5T   ${n}G   1% /`),
    'Used{Filesystem="/dev/sda",Mounted on="/"}',
    3,
  ],
  [
    'top',
    each(
      (i, n) =>
        `${iso(i)}\ntop - ${clock(i)} up 4 min,  load average: 2.90, 1.20, 0.47\n%Cpu(s):  5.0 us,100.0 id\n\n  PID  PR   VIRT S  %CPU     TIME+ COMMAND\n   77  20   ${n}.0g ${i ? 'R' : 'S'}   0.0 100:0${i}.00 java\n`,
    ),
    'VIRT{COMMAND="java",PID="77"}',
    7,
  ],
  [
    'groups of columns',
    each(
      (i, n) =>
        `${iso(i)}\ndisk- --reads--- --writes--\n      total   ms total   ms\nsda       5    6     7    ${n}`,
    ),
    'writes ms{row="sda"}',
    4,
  ],
  ['columns one blank apart', `time host depth\n${each((i, n) => `${iso(i)} a ${n}`)}`, 'a:depth', 1],
  [
    'a time in the second column',
    `host  time                 depth\n----  ----                 -----\n${each((i, n) => `a     2026-11-02 ${clock(i)}  ${n}`)}`,
    'a:depth',
    1,
  ],
  [
    'sadf -d',
    `# hostname;interval;timestamp;CPU;%user\n${each((i) => `db1;10;${iso(i)};-1;5\ndb1;10;${iso(i)};0;6`)}# hostname;interval;timestamp;IFACE;rxkB/s;txkB/s\n${each((i, n) => `db1;10;${iso(i)};lo;0;${n}`)}`,
    'db1:txkB/s{IFACE="lo"}',
    4,
  ],
  [
    'sadf -j',
    json({
      sysstat: {
        hosts: [
          {
            nodename: 'db1',
            machine: 'x86_64',
            'number-of-cpus': 2,
            statistics: list((i, n) => ({
              timestamp: { date: '2026-11-02', time: clock(i), utc: 1, interval: 10 },
              'cpu-load': [{ cpu: '0', user: n }],
              memory: { free: 5 },
            })),
          },
        ],
      },
    }),
    'db1:cpu-load.user{cpu="0"}',
    2,
  ],
  ['promtool', `up{job="a"} =>\n${each((i, n) => `${n} @[${second(i)}]`)}`, 'up{job="a"}', 1],
  [
    'CloudWatch statistics as text',
    `Latency\n${each((i, n) => `DATAPOINTS\t${n}\t${iso(i)}\tSeconds`)}`,
    'Latency',
    1,
  ],
  [
    'CloudWatch data as text',
    `METRICDATARESULTS\tm1\tLatency\tComplete\n${each((i) => `TIMESTAMPS\t${iso(i)}`)}${each((_, n) => `VALUES\t${n}`)}`,
    'Latency',
    1,
  ],
  [
    'CloudWatch statistics',
    json({
      Datapoints: list((i, n) => ({ Timestamp: iso(i), Sum: 9, Maximum: n, Unit: 'Count' })),
      Label: 'Errors',
    }),
    'Errors_Maximum',
    2,
  ],
  [
    'CloudWatch data',
    json({
      MetricDataResults: [
        {
          Id: 'm1',
          Label: 'i-0a1b2c3d CPUUtilization',
          Timestamps: three(iso).reverse(),
          Values: [3, 2, 1],
          StatusCode: 'Complete',
        },
      ],
      Messages: [],
    }),
    'i-0a1b2c3d:CPUUtilization',
    1,
  ],
  [
    'CloudWatch data with equal labels',
    json({
      MetricDataResults: ['a', 'b'].map((Id) => ({
        Id,
        Label: 'Load',
        Timestamps: three(iso),
        Values: [1, 2, 3],
      })),
    }),
    'Load{Id="b"}',
    2,
  ],
  [
    'JSON lines with optional keys',
    jsonLines((i, n) => ({ ts: second(i), host: 'a', depth: n, ...(i === 1 && { drops: 4 }) })),
    'a:depth',
    2,
  ],
  [
    'nested JSON rows',
    jsonLines((i, n) => ({ '@timestamp': iso(i), resource: { host: { name: 'a' } }, heap: { used: n } })),
    'a:heap.used',
    1,
  ],
  [
    'long JSON rows',
    json(list((i, n) => ({ metric: 'depth', value: n, time: iso(i), labels: { pod: 'a' } }))),
    'a:depth',
    1,
  ],
  [
    'JSON rows in an envelope',
    json({
      message: 'success',
      total: 3,
      generated: iso(9),
      data: { items: list((i, n) => ({ collected_at: iso(i), depth: n })) },
    }),
    'depth',
    1,
  ],
  [
    'JSON rows by node',
    jsonLines((i, n) => ({ time: iso(i), nodes: { 'web-1': { depth: n }, 'web-2': { depth: 0 } } })),
    'web-1:depth',
    2,
  ],
  [
    'JSON lists by metric',
    json({ depth: list((i, value) => ({ t: iso(i), value })), age: list((i) => ({ t: iso(i), value: 0 })) }),
    'depth',
    2,
  ],
  ['JSON columns', json({ time: three(second), depth: [1, 2, 3] }), 'depth', 1],
  ['JSON pairs', json(list((i, n) => [second(i), n])), 'value', 1],
  [
    'Telegraf',
    jsonLines((i, n) => ({
      fields: { usage_idle: n },
      name: 'cpu',
      tags: { host: 'a' },
      timestamp: second(i),
    })),
    'a:usage_idle{name="cpu"}',
    1,
  ],
  [
    'Datadog',
    json({
      status: 'ok',
      message: '',
      from_date: T0,
      series: [
        {
          metric: 'load',
          scope: 'host:a',
          length: 3,
          unit: [{ name: 'percent', scale_factor: 1, id: 17 }, null],
          pointlist: list((i, n) => [second(i) * 1000, n]),
        },
      ],
    }),
    'a:load',
    1,
  ],
  ['Graphite', json([{ datapoints: list((i, n) => [n, second(i)]), target: 'load' }]), 'load', 1],
  [
    'OpenTSDB',
    json([{ metric: 'load', tags: { host: 'a' }, dps: Object.fromEntries(list((i, n) => [second(i), n])) }]),
    'a:load',
    1,
  ],
  [
    'VictoriaMetrics',
    JSON.stringify({
      metric: { __name__: 'load', instance: 'a' },
      values: [1, 2, 3],
      timestamps: three(second),
    }),
    'a:load',
    1,
  ],
  [
    'InfluxDB JSON',
    json({
      results: [
        {
          statement_id: 0,
          series: [
            {
              name: 'load',
              tags: { host: 'a' },
              columns: ['time', 'mean', 'max'],
              values: list((i, n) => [iso(i), n, 9]),
            },
          ],
        },
      ],
    }),
    'a:load_mean',
    2,
  ],
  [
    'InfluxDB CSV',
    `,result,table,_time,_value,_field,host\n${each((i, n) => `,,0,${iso(i)},${n},load,a\n,,1,${iso(i)},0,load,b`)}`,
    'a:load',
    2,
  ],
  [
    'annotated InfluxDB CSV',
    `#group,false,false,false,false,true,true\n#datatype,string,long,dateTime:RFC3339,double,string,string\n#default,_result,,,,,\n,result,table,_time,_value,_field,host\n${each((i, n) => `,,0,${iso(i)},${n},load,a`)}`,
    'a:load',
    1,
  ],
  [
    'Grafana frames',
    json({
      results: {
        A: {
          status: 200,
          frames: [
            {
              schema: { fields: [{ name: 'Time' }, { name: 'load', labels: { pod: 'a' } }] },
              data: { values: [three(second), [1, 2, 3]] },
            },
          ],
        },
      },
    }),
    'load{pod="a"}',
    1,
  ],
  ['Grafana rows by node', `Series;Time;Value\n${each((i, n) => `web-1;${iso(i)};${n}`)}`, 'web-1:m', 1],
  ['Grafana legends', `Time,p99 web-1,p99 web-2\n${each((i, n) => `${iso(i)},${n},7`)}`, 'web-1:p99', 2],
  [
    'Grafana addresses',
    `Time,10.0.0.1:9100,10.0.0.2:9100\n${each((i, n) => `${iso(i)},${n},7`)}`,
    '10.0.0.1:9100:m',
    2,
  ],
  [
    'Azure Monitor',
    json({
      cost: 2,
      value: [
        {
          name: { value: 'Requests' },
          unit: 'Count',
          timeseries: [{ data: list((i, n) => ({ timeStamp: iso(i), average: n })) }],
        },
      ],
    }),
    'Requests',
    1,
  ],
  [
    'k6 CSV',
    `metric_name,timestamp,metric_value,check,error\n${each((i, n) => `vus,${second(i)},${n},,`)}`,
    'vus',
    1,
  ],
  [
    'k6 JSON',
    `{"type":"Metric","data":{"name":"vus","thresholds":[]},"metric":"vus"}\n${jsonLines((i, value) => ({ type: 'Point', data: { time: iso(i), value, tags: null }, metric: 'vus' }))}`,
    'vus{type="Point"}',
    1,
  ],
];
