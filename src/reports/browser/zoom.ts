/**
 * Zooms and pans the time axis of a trace's waterfall by wheel, drag and keys. The view is the visible range of time,
 * and a share is a position in it, from 0 to 1.
 */

import type { MicrosRange } from '../trace-charts.ts';
import { element } from './page.ts';

interface Axis {
  totalUs: number;
  /** The pixels of the box that the axis covers. */
  left: number;
  width: number;
  view: () => MicrosRange;
  setView: (view: MicrosRange) => void;
  /** The time of the row at an element, for a double click. */
  timeOf: (target: Element) => MicrosRange | undefined;
}

const MIN_VIEW_US = 1;
const MIN_DRAG_PIXELS = 5;
/** How long a click on the axis area waits for a second one. */
const DOUBLE_CLICK_MS = 250;

export const ZOOM_HELP =
  'Zoom: drag over a range, double-click a bar, Ctrl+scroll, + and -. Pan: Shift+drag, ← and →. Reset: 0.';

const keyHandlers = new WeakMap<Element, (key: string) => boolean>();

/** Keys act on the chart in front: the one in the open dialog, or else the one in the page. */
document.addEventListener('keydown', (event) => {
  const isTyping = event.target instanceof HTMLInputElement && event.target.type === 'search';
  if (isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
  const dialog = document.querySelector('dialog[open]');
  if (dialog && event.key === 'Escape') return;
  const box = (dialog ?? document.querySelector('main'))?.querySelector('.zoomable');
  if (box && keyHandlers.get(box)?.(event.key)) event.preventDefault();
});

export function enableZoom(box: HTMLElement, axis: Axis): void {
  const show = (from: number, to: number): void => {
    const length = Math.min(axis.totalUs, Math.max(MIN_VIEW_US, to - from));
    const start = Math.min(axis.totalUs - length, Math.max(0, from));
    axis.setView([start, start + length]);
  };
  /** @param fixed the share of the view that stays in place */
  const zoom = (factor: number, fixed = 0.5): void => {
    const [from, to] = axis.view();
    const start = from + (to - from) * fixed * (1 - factor);
    show(start, start + (to - from) * factor);
  };
  const showShares = (a: number, b: number): void => {
    const [from, to] = axis.view();
    show(from + a * (to - from), from + b * (to - from));
  };
  const pan = (share: number): void => showShares(share, 1 + share);
  const shareAt = ({ clientX }: MouseEvent): number =>
    (clientX - box.getBoundingClientRect().left + box.scrollLeft - axis.left) / axis.width;
  const reset = (): void => show(0, axis.totalUs);

  const keys: Record<string, () => void> = {
    '+': () => zoom(0.5),
    '=': () => zoom(0.5),
    '-': () => zoom(2),
    ArrowLeft: () => pan(-0.2),
    ArrowRight: () => pan(0.2),
    0: reset,
    Escape: reset,
  };
  box.classList.add('zoomable');
  keyHandlers.set(box, (key) => {
    keys[key]?.();
    return key in keys;
  });

  box.addEventListener(
    'wheel',
    (event) => {
      const isOnAxis = event.target instanceof Node && box.firstChild?.contains(event.target);
      if (event.ctrlKey || event.altKey || event.metaKey || isOnAxis)
        zoom(event.deltaY > 0 ? 1.25 : 0.8, clamp(shareAt(event)));
      else if (event.shiftKey) pan((event.deltaY || event.deltaX) > 0 ? 0.1 : -0.1);
      else return;
      event.preventDefault();
    },
    { passive: false },
  );

  let wasDragged = false;
  box.addEventListener('mousedown', (down) => {
    wasDragged = false;
    const start = shareAt(down);
    if (down.button !== 0 || start < 0 || down.target === box) return;
    down.preventDefault();
    const band = element('div', { class: 'band' });
    const dragging = new AbortController();
    const range = (event: MouseEvent): [number, number] => [
      clamp(Math.min(start, shareAt(event))),
      clamp(Math.max(start, shareAt(event))),
    ];
    let last = start;
    const onMove = (event: MouseEvent): void => {
      wasDragged ||= Math.abs(event.clientX - down.clientX) >= MIN_DRAG_PIXELS;
      if (!wasDragged) return;
      if (down.shiftKey) {
        pan(last - shareAt(event));
        last = shareAt(event);
        return;
      }
      const [a, b] = range(event);
      band.style.cssText = `left:${axis.left + a * axis.width}px;width:${(b - a) * axis.width}px;top:${box.scrollTop}px`;
      box.append(band);
    };
    const onUp = (event: MouseEvent): void => {
      dragging.abort();
      band.remove();
      if (wasDragged && !down.shiftKey) showShares(...range(event));
    };
    window.addEventListener('mousemove', onMove, { signal: dragging.signal });
    window.addEventListener('mouseup', onUp, { signal: dragging.signal });
  });

  // A click on a row opens its link, unless it ends a drag or turns out to be half of a double click.
  let pending: number | undefined;
  box.addEventListener('click', (event) => {
    const { target } = event;
    if (event.detail === 0 || !(target instanceof Element) || (shareAt(event) < 0 && !wasDragged)) return;
    event.preventDefault();
    event.stopPropagation();
    clearTimeout(pending);
    if (wasDragged) return;
    const time = axis.timeOf(target);
    if (time === undefined) return;
    const rim = (time[1] - time[0]) * 0.05;
    if (event.detail > 1) return show(time[0] - rim, time[1] + rim);
    pending = setTimeout(() => {
      target.closest<SVGElement>('a')?.focus({ preventScroll: true });
      target.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
    }, DOUBLE_CLICK_MS);
  });
}

function clamp(share: number): number {
  return Math.min(1, Math.max(0, share));
}
