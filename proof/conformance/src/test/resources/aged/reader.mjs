// Reads logs with KafkaJS. Client.java describes the arguments and the output.
import { createHash, randomUUID } from 'node:crypto';
import kafkajs from 'kafkajs';

/**
 * @param {string} read
 * @returns {Promise<void>}
 */
async function follow(read) {
  const [server, topic, start] = read.split('/');
  const kafka = new kafkajs.Kafka({ brokers: [server], logLevel: kafkajs.logLevel.WARN });
  const consumer = kafka.consumer({ groupId: randomUUID() });
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    if (!payload.restart) console.log(`${read} error ${payload.error}`);
  });
  if (start !== 'earliest') {
    const stopSeeking = consumer.on(consumer.events.GROUP_JOIN, () => {
      consumer.seek({ topic, partition: 0, offset: start });
      stopSeeking();
    });
  }
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message: { offset, key, value } }) => {
      const digest = value === null ? 'null' : createHash('md5').update(value).digest('hex');
      console.log(`${read} ${offset} ${key?.toString('hex') ?? ''} ${digest}`);
    },
  });
}

process.stdin.on('end', () => process.exit()).resume();
// Consumers start one by one, because a busy event loop would run into the connection timeout of 1 s.
for (const read of process.argv.slice(2)) {
  await follow(read).catch((error) => console.log(`${read} error ${error}`));
}
