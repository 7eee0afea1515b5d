// Orders, a debounce and a retry loop with KafkaJS. ScheduleApplicationsTest describes them.
const { Kafka } = require('kafkajs');

const [servers, topic] = process.argv.slice(2);
const kafka = new Kafka({ brokers: [servers], connectionTimeout: 60_000 });
const producer = kafka.producer();
const send = (key, value, headers) => producer.send({ topic: `${topic}-later`, messages: [{ key, value, headers }] });

async function main() {
  await producer.connect();
  for (let order = 0; order < 12; order++) {
    await send(`order-${order}`, 'expired', { 'schedule-at': String(new Date(Date.now() + (order % 2 ? 1_000 : 3_600_000))), 'schedule-id': 'expiry' });
  }
  for (let order = 0; order < 12; order += 2) {
    await send(`order-${order}`, null, { 'schedule-cancel': 'expiry' });
  }
  for (const left of [2, 1, 0]) {
    await send('draft', `${left}`, { 'schedule-delay': `${left * 1e6 / 3}ms`, 'schedule-id': 'save' });
  }
  await send('job', 'x', { 'schedule-at': `${Date.now()}`, 'schedule-id': 'retry' });

  const consumer = kafka.consumer({ groupId: topic });
  let seen = 0;
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message }) => {
      for (let copy = 0; copy < 2 && /^xx?$/.test(message.value); copy++) {
        await send(message.key, `${message.value}x`, { ...message.headers, 'schedule-delay': '1s' });
      }
      if (++seen === 14) {
        process.exit(0);
      }
    },
  });
}

main();
