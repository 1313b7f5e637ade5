// Tells the customer which van comes, through a provider of text messages.
const { post, work } = require('./shared.cjs');

work(async ({ id, phone, van }) => {
  const answer = await post('http://sms:8080/messages', { to: phone, text: `${van} is on its way` }, 4000);
  if (!answer.ok) throw new Error(`Request failed with status code ${answer.status}`);
  return `text sent for call-out ${id}`;
});
