/** The data of the charts of one kind in an HTML page. */
export const chartsOf = (html: string, name: string) =>
  [...html.matchAll(new RegExp(`data-chart="${name}"[^>]*><script[^>]*>([^<]*)`, 'g'))].map(([, json]) =>
    JSON.parse(json),
  );
