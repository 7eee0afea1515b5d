"""kafka-python's part in the endurance run: produces the lines of standard input, or prints what a group reads."""
import sys
import time

from kafka import KafkaConsumer, KafkaProducer
from kafka.errors import KafkaError


def produce(topic: str, configs: dict[str, object]) -> None:
    producer = KafkaProducer(acks="all", **configs)
    print("connected")
    for line in sys.stdin:
        partition, value = line.split()
        try:
            producer.send(topic, value.encode(), partition=int(partition)).get()
            print("acknowledged")
        except KafkaError as error:
            print("kafka-python:", repr(error), file=sys.stderr)
            time.sleep(1)
            print("failed")


def consume(topic: str, configs: dict[str, object]) -> None:
    for record in KafkaConsumer(topic, group_id=topic, auto_offset_reset="earliest", **configs):
        print(record.partition, record.offset, record.value.decode())


def main(role: str, topic: str, servers: str, authority: str, user: str, password: str) -> None:
    configs: dict[str, object] = {
        "bootstrap_servers": servers,
        "security_protocol": "SASL_SSL",
        "ssl_cafile": authority,
        "sasl_mechanism": "PLAIN",
        "sasl_plain_username": user,
        "sasl_plain_password": password,
        # The default of two seconds is too short on a busy machine.
        "api_version_auto_timeout_ms": 30_000,
    }
    {"produce": produce, "consume": consume}[role](topic, configs)


if __name__ == "__main__":
    main(*sys.argv[1:])
