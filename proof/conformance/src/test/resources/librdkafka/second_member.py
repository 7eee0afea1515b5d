"""Has a second member join each of 12 groups, and prints how many groups then share two partitions.

Usage: second_member.py BOOTSTRAP_SERVERS TOPIC
"""

import os
import sys
import time

from confluent_kafka import Consumer

GROUPS = 12
PATIENCE_SECONDS = 90
servers, topic = sys.argv[1:]


def member(group):
    consumer = Consumer(
        {"bootstrap.servers": servers, "group.id": f"slow-{group}", "group.protocol": "consumer"}
    )
    consumer.subscribe([topic])
    return consumer


def settled(groups):
    """Polls until each member of every group has an equal part, and counts the groups that do."""
    deadline = time.monotonic() + PATIENCE_SECONDS
    count = 0
    while count < GROUPS and time.monotonic() < deadline:
        count = 0
        for members in groups:
            for consumer in members:
                consumer.poll(0.01)
            parts = [[it.partition for it in consumer.assignment()] for consumer in members]
            count += all(parts) and sorted(sum(parts, [])) == [0, 1]
    return count


groups = [[member(group)] for group in range(GROUPS)]
print(f"alone: {settled(groups)} of {GROUPS}", flush=True)
for group, members in enumerate(groups):
    members.append(member(group))
print(f"shared: {settled(groups)} of {GROUPS}", flush=True)
# Closing would wait for slow responses, one member after the other.
os._exit(0)
