// Serializes a value with each of Confluent's serializers, strategies and places for the id. ValidationClientsTest runs it.
// Prints the topic, the value and the id header, the last two in base64. Argument: the URL of the registry.
import { create, createFileRegistry, createMutableRegistry } from '@bufbuild/protobuf';
import { FileDescriptorProtoSchema } from '@bufbuild/protobuf/wkt';
import confluent from '@confluentinc/schemaregistry';

const client = new confluent.SchemaRegistryClient({ baseURLs: [process.argv[2]] });
const field = [{ name: 'n', number: 1, type: 5, label: 1 }];
const file = create(FileDescriptorProtoSchema, { name: 'shop.proto', package: 'shop', syntax: 'proto3', messageType: [{ name: 'First', field }, { name: 'Second', field }] });
const second = createFileRegistry(file, () => undefined).getMessage('shop.Second');

const kinds = {
  AVRO: [confluent.AvroSerializer, 'shop.Order', '{"type":"record","name":"Order","namespace":"shop","fields":[{"name":"n","type":"int"}]}'],
  JSON: [confluent.JsonSerializer, 'Invoice', '{"title":"Invoice","type":"object"}'],
  PROTOBUF: [confluent.ProtobufSerializer],
};
const strategies = { TOPIC: 'TopicNameStrategy', RECORD: 'RecordNameStrategy', TOPIC_RECORD: 'TopicRecordNameStrategy' };

for (const [schemaType, [Serializer, name = 'shop.Second', schema]] of Object.entries(kinds)) {
  for (const [type, strategy] of Object.entries(strategies)) {
    const topic = `${schemaType}-${strategy}`;
    const subject = { TOPIC: `${topic}-value`, RECORD: name, TOPIC_RECORD: `${topic}-${name}` }[type];
    if (schema) {
      await client.register(subject, { schemaType, schema }, false);
    }
    for (const schemaIdSerializer of [confluent.PrefixSchemaIdSerializer, confluent.HeaderSchemaIdSerializer]) {
      const config = { schemaIdSerializer, subjectNameStrategy: () => subject, useLatestVersion: !!schema, autoRegisterSchemas: !schema, registry: createMutableRegistry(second) };
      const headers = {};
      const value = await new Serializer(client, confluent.SerdeType.VALUE, config).serialize(topic, schema ? { n: 1 } : create(second, { n: 1 }), headers);
      console.log(topic, value.toString('base64'), headers.__value_schema_id?.toString('base64') ?? '-');
    }
  }
}
