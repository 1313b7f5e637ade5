services:
  board: { run: node board.mjs, tap: 21870 }
  ada: { run: node agent.mjs ada, tap: 21871 }
  ben: { run: node agent.mjs ben, tap: 21872 }
command: node scenario.mjs
