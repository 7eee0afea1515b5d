#!/bin/sh
. "$(dirname "$(readlink -f "$0")")/launch"
launch_apache org.apache.kafka.tools.ConnectInternalTopics "$@"
