"""JVM options are tried on a real Java, and only those that can have no effect outside it."""

from __future__ import annotations

import shutil

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host.java_options import find_refused, select_options

JAVA = shutil.which("java")
needs_java = pytest.mark.skipif(not JAVA, reason="no Java on this machine; the scenario tiered asks that of a host")


@pytest.mark.parametrize(
    "option",
    [
        "-Dssl.keystore.password=secret",
        "-Dcom.sun.management.jmxremote.port=9999",
        "-javaagent:agent.jar=9404",
        "-agentlib:jdwp=transport=dt_socket,server=y,address=5005",
        "-Xloggc:gc.log",
        "-XX:+AlwaysPreTouch",
        "-XX:+UseLargePages",
        "-XX:StartFlightRecording=duration=1m",
        "-XX:OnOutOfMemoryError=kill -9 %p",
        "-XX:LogFile=/var/log/kafka/vm.log",
    ],
)
def test_an_option_with_an_effect_or_a_secret_is_not_tried(option):
    assert select_options(["-XX:+UseG1GC", option]) == ["-XX:+UseG1GC"]


def test_a_log_loses_its_file_and_a_value_joins_its_option():
    options = [
        "-Xlog:safepoint:file=/var/log/kafka/safepoint.log",
        "--add-modules",
        "jdk.net",
        "--add-opens",
        "a/b=ALL-UNNAMED",
    ]
    assert select_options(options) == ["-Xlog:safepoint", "--add-modules=jdk.net"]


@needs_java
def test_java_names_every_option_that_it_refuses():
    good = ["-Xmx128m", "-XX:+UnlockExperimentalVMOptions", "-XX:+UseG1GC", "-XX:G1NewSizePercent=10", "-Xlog:gc"]
    bad = ["-XX:+PrintGCDateStamps", "-XX:+UseGCLogFileRotation", "-XX:+UseSerialGC", "-Xlog:nothing"]
    assert find_refused(JAVA, good) == {}
    refused = find_refused(JAVA, [*good[:4], *bad])
    assert list(refused) == bad
    assert "Unrecognized VM option 'PrintGCDateStamps'" in refused[bad[0]]
    assert "Multiple garbage collectors selected" in refused[bad[2]]


def test_a_java_that_never_starts_blames_no_option():
    assert find_refused("false", ["-XX:+UseG1GC"]) == {}
