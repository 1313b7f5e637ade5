// Replaces the timers and the clocks. Vitest's fake timers cannot be disposed of, as those of Node.js can.
export function useVirtualClock() {
  const [real, timers] = [{ setTimeout, clearTimeout, performance }, new Map()];
  const { now: realNow } = Date;
  let nowMs = 0;
  Date.now = () => nowMs;
  Object.assign(globalThis, {
    performance: { now: () => nowMs },
    clearTimeout: (timer) => timers.delete(timer),
    setTimeout(callback, ms, ...args) {
      const timer = {
        refresh: () => timers.set(timer, { atMs: nowMs + ms, run: () => callback(...args) }),
        [Symbol.dispose]: () => timers.delete(timer),
      };
      timer.refresh();
      return timer;
    },
  });
  return {
    runNextTimer() {
      const [timer, { atMs, run }] = timers.entries().reduce((a, b) => (b[1].atMs < a[1].atMs ? b : a));
      timers.delete(timer);
      nowMs = atMs;
      run();
    },
    [Symbol.dispose]() {
      Object.assign(globalThis, real);
      Date.now = realNow;
    },
  };
}
