import { expectSamples } from './expect-samples.ts';

const TIME = '2024-01-15T10:30:45.000Z';
const ERROR = { time: TIME, level: 'error', message: 'boom', events: 1 };

expectSamples('ordinary variants of a format', [
  {
    name: 'padded JSON values',
    text: `{"time":"${TIME}","host":" db1 ","level":" error ","msg":"boom"}`,
    ...ERROR,
    node: 'db1',
  },
  { name: 'a capitalised HTTP status', text: `{"Time":"${TIME}","Status":200,"Message":"done"}`, time: TIME },
  {
    name: 'NaN, Infinity and a trailing comma',
    text: `{"time":"${TIME}","level":"error","msg":"got NaN,}","a":NaN,"b":[-Infinity],}`,
    ...ERROR,
    message: 'got NaN,}',
  },
  { name: 'no-break spaces in logfmt', text: `time=${TIME}\u00a0level=error\u00a0msg=boom`, ...ERROR },
  {
    name: 'no-break spaces in text',
    text: '2024-01-15 10:30:45 ERROR boom'.replaceAll(' ', '\u00a0'),
    ...ERROR,
  },
  { name: 'a code fence', text: `\`\`\`log\n${TIME} ERROR boom\n\`\`\``, ...ERROR },
  {
    name: 'a precise time on a whole second, inside an envelope',
    text: `2024-01-15T10:30:45.123456789Z stdout F ts=${TIME} level=error msg=boom`,
    ...ERROR,
  },
]);
