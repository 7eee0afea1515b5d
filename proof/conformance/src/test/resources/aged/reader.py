"""Reads logs with kafka-python or librdkafka. Client.java describes the arguments and the output."""
import hashlib
import os
import sys
import threading
from typing import Iterator, Optional

Record = tuple[int, Optional[bytes], Optional[bytes]]


def kafka_python(server: str, topic: str, start: str) -> Iterator[Record]:
    from kafka import KafkaConsumer, TopicPartition
    consumer = KafkaConsumer(bootstrap_servers=server, api_version_auto_timeout_ms=60_000)
    partition = TopicPartition(topic, 0)
    consumer.assign([partition])
    if start == "earliest":
        consumer.seek_to_beginning(partition)
    else:
        consumer.seek(partition, int(start))
    for record in consumer:
        yield record.offset, record.key, record.value


def librdkafka(server: str, topic: str, start: str) -> Iterator[Record]:
    from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaException, TopicPartition
    consumer = Consumer({"bootstrap.servers": server, "group.id": "librdkafka"})
    consumer.assign([TopicPartition(topic, 0, OFFSET_BEGINNING if start == "earliest" else int(start))])
    while True:
        record = consumer.poll()
        if record.error():
            raise KafkaException(record.error())
        yield record.offset(), record.key(), record.value()


def report(read: str, text: str) -> None:
    os.write(1, f"{read} {text}\n".encode())


def follow(library: str, read: str) -> None:
    records = {"kafka-python": kafka_python, "librdkafka": librdkafka}[library]
    try:
        for offset, key, value in records(*read.split("/")):
            digest = "null" if value is None else hashlib.md5(value).hexdigest()
            report(read, f"{offset} {(key or b'').hex()} {digest}")
    except Exception as error:
        report(read, f"error {error!r}")


for argument in sys.argv[2:]:
    threading.Thread(target=follow, args=(sys.argv[1], argument), daemon=True).start()
sys.stdin.read()
os._exit(0)
