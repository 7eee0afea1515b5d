#!/bin/sh
echo "zookeeper-security-migration.sh is not needed: with zookeeper.set.acl=true, the next controller protects the cluster's znodes. To open them again, use setAcl in zookeeper-shell.sh." >&2
exit 1
