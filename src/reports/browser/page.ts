/**
 * What every HTML report does in the browser: it draws its charts, opens details (hidden sections that links point to)
 * in a dialog, and unfolds folded sections for printing.
 */

/** Draws a chart into an empty element, again whenever its width changes. `data` is that of the document's chart. */
export type DrawChart<Data> = (target: HTMLElement, data: Data, width: number) => void;

/** Charts keep this width on a narrow screen, and scroll. */
const MIN_WIDTH = 640;

export function startPage(charts: Readonly<Record<string, DrawChart<never>>>): void {
  const drawAll = (): void => {
    for (const chart of document.querySelectorAll<HTMLElement>('.chart')) drawChart(chart, charts);
  };
  drawAll();
  window.addEventListener('resize', drawAll);
  document.addEventListener('toggle', drawAll, true);
  openDetailsInDialog(drawAll);
  unfoldForPrint(drawAll);
}

/** Creates an element. Strings become text, never markup. */
export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Readonly<Record<string, string>> = {},
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const created = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) created.setAttribute(name, value);
  created.append(...children);
  return created;
}

/** A legend. Colors are CSS values, such as `var(--red)`. */
export function legend(entries: readonly (readonly [label: string, color: string])[]): HTMLElement {
  const items = entries.map(([label, color]) =>
    element('span', {}, element('i', { style: `background:${color}` }), label),
  );
  return element('div', { class: 'legend' }, ...items);
}

function drawChart(chart: HTMLElement, charts: Readonly<Record<string, DrawChart<never>>>): void {
  if (chart.closest('details:not([open])') || chart.getClientRects().length === 0) return;
  const width = chart.tagName === 'SPAN' ? 0 : Math.max(MIN_WIDTH, chart.clientWidth);
  if (chart.dataset.width === String(width)) return;
  chart.dataset.width = String(width);
  const [json, earlier] = chart.children;
  // The element is kept, so that a chart can hold its state in it.
  const target = earlier instanceof HTMLElement ? earlier : chart.appendChild(element('div'));
  target.replaceChildren();
  charts[chart.dataset.chart ?? '']?.(target, JSON.parse(json?.textContent ?? '') as never, width);
}

/** A link to a detail shows it in a modal dialog, which takes the focus and returns it when it closes. */
function openDetailsInDialog(onOpen: () => void): void {
  const content = element('div');
  const close = element('button', { type: 'button', class: 'close' }, 'Close');
  const dialog = document.body.appendChild(element('dialog', {}, close, content));
  close.addEventListener('click', () => dialog.close());
  document.addEventListener('click', (event) => {
    if (event.target === dialog) return dialog.close();
    const link = event.target instanceof Element ? event.target.closest('a') : null;
    const href = link?.getAttribute('href') ?? link?.getAttribute('xlink:href') ?? '';
    const detail = href.startsWith('#') ? document.getElementById(href.slice(1)) : null;
    if (!detail?.classList.contains('detail')) return;
    event.preventDefault();
    content.replaceChildren(...Array.from(detail.children, (child) => child.cloneNode(true)));
    dialog.setAttribute('aria-label', content.firstElementChild?.textContent ?? '');
    if (!dialog.open) dialog.showModal();
    close.focus();
    content.scrollTop = 0;
    onOpen();
  });
}

function unfoldForPrint(onUnfold: () => void): void {
  let folded: HTMLDetailsElement[] = [];
  window.addEventListener('beforeprint', () => {
    folded = [...document.querySelectorAll<HTMLDetailsElement>('main details:not([open])')];
    for (const details of folded) details.open = true;
    onUnfold();
  });
  window.addEventListener('afterprint', () => {
    for (const details of folded) details.open = false;
  });
}
