// Sends each line of its input with KafkaJS's defaults, six in one call, and prints those that were acknowledged.
// The arguments: SERVERS TOPIC
import { createInterface } from 'node:readline';
import kafkajs from 'kafkajs';

const [servers, topic] = process.argv.slice(2);
const producer = new kafkajs.Kafka({ brokers: servers.split(','), logLevel: kafkajs.logLevel.NOTHING }).producer();
await producer.connect();

const sends = [];
const send = (lines) =>
  producer.send({ topic, messages: lines.map((value) => ({ value })) }).then(() => console.log(lines.join('\n')), console.error);
let lines = [];
for await (const line of createInterface({ input: process.stdin })) {
  lines.push(line);
  if (lines.length === 6) {
    sends.push(send(lines));
    lines = [];
  }
}
await Promise.all(lines.length > 0 ? [...sends, send(lines)] : sends);
await producer.disconnect();
