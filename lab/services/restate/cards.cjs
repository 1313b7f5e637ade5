// The loyalty cards of a chain of car washes, as virtual objects of Restate.

// The SDK needs this, and Node.js 20 lacks it.
Promise.withResolvers ??= () => {
  const parts = {};
  parts.promise = new Promise((resolve, reject) => Object.assign(parts, { resolve, reject }));
  return parts;
};
const restate = require('@restatedev/restate-sdk');

const card = restate.object({
  name: 'Card',
  handlers: {
    stamp: async (ctx) => {
      const stamps = ((await ctx.get('stamps')) ?? 0) + 1;
      ctx.set('stamps', stamps);
      return { stamps, free: stamps % 10 === 0 };
    },
  },
});

restate.serve({ services: [card], port: 9080 });
