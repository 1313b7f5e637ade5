/** The preload for Node.js. */
export {};
