// Reads logs with KafkaJS. Client.java describes the arguments and the output.
import { createHash, randomUUID } from 'node:crypto';
import kafkajs from 'kafkajs';

/**
 * @typedef {object} Subscription
 * @property {string} server
 * @property {Map<string, string>} starts by topic
 */

/**
 * Returns a new group that has committed the start offsets. With several brokers, KafkaJS can lose a seek at startup.
 * @param {import('kafkajs').Kafka} kafka
 * @param {Map<string, string>} starts
 * @returns {Promise<string>}
 */
async function groupAt(kafka, starts) {
  const groupId = randomUUID();
  const offsets = [...starts]
    .filter(([, offset]) => offset !== 'earliest')
    .map(([topic, offset]) => ({ topic, partition: 0, offset }));
  if (offsets.length > 0) {
    const member = kafka.consumer({ groupId, maxWaitTimeInMs: 100 });
    await member.connect();
    await member.subscribe({ topics: [...starts.keys()] });
    await member.run({ autoCommit: false, eachMessage: async () => {} });
    await member.commitOffsets(offsets);
    await member.disconnect();
  }
  return groupId;
}

/**
 * @param {Subscription} subscription
 * @returns {Promise<void>}
 */
async function follow({ server, starts }) {
  const kafka = new kafkajs.Kafka({ brokers: [server], connectionTimeout: 60_000, logLevel: kafkajs.logLevel.WARN });
  const consumer = kafka.consumer({ groupId: await groupAt(kafka, starts) });
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    if (!payload.restart) starts.forEach((start, topic) => console.log(`${server}/${topic}/${start} error ${payload.error}`));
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
