/** What charts with a link for each of very many rows share: a filter, a scrolling box and arrow keys. */

import { element } from './page.ts';

export function filterField(value: string, onChange: (value: string) => void): HTMLElement {
  const input = element('input', { type: 'search', autocomplete: 'off', value });
  input.addEventListener('input', () => onChange(input.value));
  return element('label', {}, 'Filter ', input);
}

export function matches(text: string, filter: string): boolean {
  return text.toLowerCase().includes(filter.toLowerCase());
}

/** A box that scrolls its rows under a fixed head. It is one tab stop, and the arrow keys move between its links. */
export function scrollingBox(): { box: HTMLElement; show: (head: Element, rows: Element) => void } {
  const box = element('div', { class: 'rows' });
  let links: SVGElement[] = [];
  let current = 0;
  const choose = (index: number): SVGElement | undefined => {
    links[current]?.setAttribute('tabindex', '-1');
    current = Math.max(0, Math.min(links.length - 1, index));
    links[current]?.setAttribute('tabindex', '0');
    return links[current];
  };
  box.addEventListener('focusin', ({ target }) => {
    if (target instanceof SVGElement && links.includes(target)) choose(links.indexOf(target));
  });
  box.addEventListener('keydown', (event) => {
    const steps: Record<string, number> = {
      ArrowUp: -1,
      ArrowDown: 1,
      Home: -links.length,
      End: links.length,
    };
    const step = steps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    choose(current + step)?.focus();
  });
  const show = (head: Element, rows: Element): void => {
    const hadFocus = box.contains(document.activeElement);
    box.replaceChildren(head, rows);
    links = [...rows.querySelectorAll<SVGElement>('a')];
    for (const link of links) link.setAttribute('tabindex', '-1');
    const link = choose(current);
    if (hadFocus) link?.focus({ preventScroll: true });
  };
  return { box, show };
}
