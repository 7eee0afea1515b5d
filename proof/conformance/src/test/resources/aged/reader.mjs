// Reads logs with KafkaJS. Client.java describes the arguments and the output.
import { createHash, randomUUID } from 'node:crypto';
import kafkajs from 'kafkajs';

/**
 * @typedef {object} Subscription
 * @property {string} server
 * @property {Map<string, string>} starts by topic
 */

/**
 * @param {Subscription} subscription
 * @returns {Promise<void>}
 */
async function follow({ server, starts }) {
  const kafka = new kafkajs.Kafka({ brokers: [server], logLevel: kafkajs.logLevel.WARN });
  const consumer = kafka.consumer({ groupId: randomUUID() });
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    if (!payload.restart) starts.forEach((start, topic) => console.log(`${server}/${topic}/${start} error ${payload.error}`));
  });
  const stopSeeking = consumer.on(consumer.events.GROUP_JOIN, () => {
    for (const [topic, offset] of starts) {
      if (offset !== 'earliest') consumer.seek({ topic, partition: 0, offset });
    }
    stopSeeking();
  });
  await consumer.connect();
  await consumer.subscribe({ topics: [...starts.keys()], fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ topic, message: { offset, key, value } }) => {
      const digest = value === null ? 'null' : createHash('md5').update(value).digest('hex');
      console.log(`${server}/${topic}/${starts.get(topic)} ${offset} ${key?.toString('hex') ?? ''} ${digest}`);
    },
  });
}

// Reads of different topics share a consumer, because each consumer has to join a group.
/** @type {Subscription[]} */
const subscriptions = [];
for (const read of process.argv.slice(2)) {
  const [server, topic, start] = read.split('/');
  const shared = subscriptions.find((it) => it.server === server && !it.starts.has(topic));
  if (shared) shared.starts.set(topic, start);
  else subscriptions.push({ server, starts: new Map([[topic, start]]) });
}
process.stdin.on('end', () => process.exit()).resume();
for (const subscription of subscriptions) await follow(subscription);
