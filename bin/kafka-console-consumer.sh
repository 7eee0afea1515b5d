#!/bin/sh
. "$(dirname "$(readlink -f "$0")")/launch"
launch_data_tool io.barnabas.cli.consumer.ConsoleConsumerCommand "$@"
