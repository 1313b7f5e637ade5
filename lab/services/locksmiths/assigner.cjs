// Gives each new call-out to a van.
const { database, work } = require('./shared.cjs');

const db = database();

work(async (job, stream) => {
  const van = `van-${job.district}${job.id % 3}`;
  await db('callouts').where({ id: job.id }).update({ van });
  await stream.publish('jobs.assigned', JSON.stringify({ ...job, van }));
  return `call-out ${job.id} assigned to ${van}`;
});
