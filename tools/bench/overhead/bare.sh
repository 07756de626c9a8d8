#!/bin/sh
# Start a bare Kafka node on a host plain-N or tls-N, beside the collection's node and from the same jars.
# An archive that was built from Maven has no bin/ or config/, so this passes the JVM options of kafka-server-start.sh itself.
set -eu
host=$(uname -n)
group=${host%-*}
libs=$(echo /opt/kafka/kafka-*/libs)
cd /var/lib/bare

cat >server.properties <<END
process.roles=broker,controller
node.id=${host##*-}
controller.quorum.voters=1@$group-1:19093,2@$group-2:19093,3@$group-3:19093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:19092,CONTROLLER://:19093
advertised.listeners=PLAINTEXT://$host:19092,CONTROLLER://$host:19093
log.dirs=$PWD/data
metadata.log.dir=$PWD/metadata
log.retention.check.interval.ms=1000
END

cat >log4j2.properties <<END
appender.file.type=File
appender.file.name=file
appender.file.fileName=$PWD/server.log
appender.file.layout.type=PatternLayout
appender.file.layout.pattern=[%d] %p %m (%c)%n
rootLogger.level=INFO
rootLogger.appenderRef.file.ref=file
END

if ! systemctl is-active --quiet bare; then
  java -XX:TieredStopAtLevel=1 -cp "$libs/*" kafka.tools.StorageTool format --ignore-formatted \
    --cluster-id YmFyZS1rYWZrYS1iZW5jaA --config server.properties
  : >server.log
  systemd-run --quiet --collect --unit=bare --same-dir --property=LimitNOFILE=100000 \
    java -Xms1g -Xmx1g -server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 \
    -XX:+ExplicitGCInvokesConcurrent -XX:MaxInlineLevel=15 -Djava.awt.headless=true -Dcom.sun.management.jmxremote \
    '-Xlog:gc*:file=gc.log:time,tags:filecount=10,filesize=100M' "-Dlog4j2.configurationFile=$PWD/log4j2.properties" \
    -cp "$libs/*" kafka.Kafka server.properties
fi
until grep -q 'Kafka Server started' server.log; do
  systemctl is-active --quiet bare || { journalctl --unit=bare --lines=10; tail -n 30 server.log; exit 1; } >&2
  sleep 1
done
