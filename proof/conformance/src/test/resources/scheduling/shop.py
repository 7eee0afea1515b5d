"""Orders, a debounce and a retry loop with librdkafka. ScheduleApplicationsTest describes them."""
import sys
from datetime import datetime, timedelta, timezone

from confluent_kafka import Consumer, Producer

servers, topic = sys.argv[1:]
producer = Producer({"bootstrap.servers": servers})


def send(key, value, headers):
    errors = []
    producer.produce(topic + "-later", value, key, headers=headers, on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    assert errors == [None], errors


for order in range(12):
    deadline = datetime.now() + timedelta(seconds=1 if order % 2 else 3600)
    send(f"order-{order}", "expired", {"schedule-delay": str(deadline - datetime.now()), "schedule-id": "expiry"})
for order in range(0, 12, 2):
    send(f"order-{order}", None, {"schedule-cancel": "expiry"})
for left in (2, 1, 0):
    send("draft", str(left), {"schedule-delay": f"{left * 1000 / 3}s", "schedule-id": "save"})
send("job", "x", {"schedule-at": datetime.now(timezone.utc).isoformat(), "schedule-id": "retry"})

consumer = Consumer({"bootstrap.servers": servers, "group.id": topic, "auto.offset.reset": "earliest"})
consumer.subscribe([topic])
for _ in range(14):
    record = consumer.poll()
    for _ in range(2 if record.value() in (b"x", b"xx") else 0):
        send(record.key(), record.value() + b"x", {**dict(record.headers()), "schedule-delay": "1s"})
consumer.close()
