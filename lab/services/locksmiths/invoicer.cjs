// Drafts an invoice for each call-out that has a van.
const { database, work } = require('./shared.cjs');

const db = database();

work(async ({ id, pence }) => {
  await db('invoices').insert({ callout: id, pence }).onConflict('callout').ignore();
  return `invoice drafted for call-out ${id}`;
});
