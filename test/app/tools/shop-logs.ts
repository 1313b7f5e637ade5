/** The logs and spans of a small shop. `released/` in the tests of the memory has what an earlier release stored of them. */

export const SEALED = (i) => `ERROR [ledger] LDG-4412 posting window sealed for book ${i}`;
export const COLOR = (i) => `ERROR [thumbs] IMG-77 unsupported color profile in upload ${i}`;
const SHOP = [
  (i, ms) => `INFO [http] request finished status=200 took=${ms + ((i * 7) % 10)}ms`,
  (i) => `INFO [cart] basket ${i} was priced`,
  (i) => `INFO [stock] reserved ${i % 5} items`,
];
export const MAILER = [
  (i) => `INFO [smtp] delivered message ${i}`,
  (i) => `INFO [queue] polled ${i % 3} jobs`,
];

/** Three minutes of one host's log. `errors` come in the fourth fifth of it, and `always` throughout. */
export function shopLog(
  { errors = [], usual = SHOP, host = 'alpha', ms = 20, always = undefined },
  week = 1,
) {
  const lines = Array.from({ length: 900 }, (_, i) => {
    const texts = [usual[i % usual.length](i, ms)];
    if (i >= 600 && i < 800 && i % 10 === 0) texts.push(...errors.map((error) => error(i + week, host)));
    if (always && i % 10 === 5) texts.push(always(i));
    const time = new Date(Date.UTC(2026, 0, 7 * week, 8) + i * 200).toISOString();
    return texts.map((text) => `${time} ${text}\n`).join('');
  });
  return lines.join('');
}

const nanos = (ms) => `${Date.UTC(2026, 0, 1) + ms}000000`;

export const slowSpans = (service, name) => {
  const spans = Array.from({ length: 600 }, (_, i) => ({
    traceId: String(i + 1).padStart(32, 'a'),
    spanId: String(i + 1).padStart(16, 'b'),
    name,
    kind: 2,
    startTimeUnixNano: nanos(i * 500),
    endTimeUnixNano: nanos(i * 500 + (i >= 400 ? 900 : 20) + (i % 10)),
  }));
  const resource = { attributes: [{ key: 'service.name', value: { stringValue: service } }] };
  return JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans }] }] });
};
