"""The files that a start needs, checked on real files."""

from __future__ import annotations

import json
import os
import tempfile
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_start_info

PROVIDER = "config.providers=p\nconfig.providers.p.class=org.apache.kafka.common.config.provider."
TLS = "listeners=OUT://:1,PLAINTEXT://:2\nlistener.security.protocol.map=OUT:SASL_SSL\n"
TIERED = "process.roles=broker\nremote.log.storage.system.enable=true\n"
UNIT, OPTIONS, CONFIG = "kafka.service", "jvm.options", "server.properties"


@pytest.fixture
def folder():
    """A folder that other users may enter, unlike pytest's own."""
    with tempfile.TemporaryDirectory() as name:
        Path(name).chmod(0o755)
        yield Path(name)


@pytest.fixture
def check(run_module, folder):
    """Return a function that checks the text of one file, in which @ stands for the folder."""

    def run(file, text, **more):
        texts = {UNIT: "", OPTIONS: "", CONFIG: "", file: text.replace("@", str(folder))}
        files = {str(folder / name): content for name, content in texts.items()}
        options = {"files": files, "unit": str(folder / UNIT), "folder": str(folder), "user": "root", **more}
        result = run_module(kafka_start_info.main, options, check=True)
        assert "hunter2" not in json.dumps(result)
        return [problem.replace(str(folder), "@") for problem in result["problems"]]

    return run


@pytest.mark.parametrize(
    ("file", "text"),
    [
        (UNIT, 'ExecStart="@/x" kafka.Kafka'),
        (UNIT, "ReadWritePaths=@ \\\n @/x"),
        (OPTIONS, "-javaagent:@/x=port=1,password=hunter2"),
        (OPTIONS, "-javaagent:@=[::]:7071:@/x"),
        (OPTIONS, "-javaagent:@=7071:@/x"),
        (OPTIONS, "-Dlog4j.configuration=file:@/x"),
        (OPTIONS, '"-Djava.security.auth.login.config==@/x"'),
        (OPTIONS, "-Xlog:gc*:file=@/x/gc.log:time"),
        (OPTIONS, "-cp\n@:@/x"),
        (CONFIG, f"{TLS}ssl.keystore.location=@/x\nssl.keystore.password=hunter2"),
        (CONFIG, f"{TLS}listener.name.out.ssl.truststore.location=@/x"),
        (CONFIG, f"{TLS}listener.name.out.oauthbearer.sasl.oauthbearer.jwks.endpoint.url=file://@/x"),
        (CONFIG, f'{TLS}listener.name.out.gssapi.sasl.jaas.config=M required keyTab="@/x" password="hunter2";'),
        (CONFIG, f"{PROVIDER}FileConfigProvider\na=${{p:@/x:key}}"),
        (CONFIG, f"{PROVIDER}DirectoryConfigProvider\na=${{p:@:x}}"),
        (CONFIG, f"{TIERED}rlmm.config.remote.log.metadata.common.client.ssl.keystore.location=@/x"),
        (CONFIG, f"{TIERED}rsm.config.fetch.chunk.cache.path=@/x"),
    ],
)
def test_a_missing_path_is_named_until_it_is_there(check, folder, file, text):
    (problem,) = check(file, text)
    assert problem.startswith("@/x does not exist (named by ")
    (folder / "x").touch(0o700)
    assert check(file, text) == []


@pytest.mark.parametrize(
    ("file", "text"),
    [
        (UNIT, "ExecStartPre=-@/x\nEnvironmentFile=-@/x\nReadWritePaths=-@/x @/data\nExecStart=@/x\nExecStart="),
        (OPTIONS, "-XX:HeapDumpPath=@/x\n-Dacme.output=@/x\n-Dlog4j2.configurationFile=@/server.properties"),
        (CONFIG, "ssl.keystore.location=@/x\na=${unknown:@/x:key}"),
        (CONFIG, f"{TLS}ssl.keystore.location=@/x\nlistener.name.out.ssl.keystore.location=@"),
        (CONFIG, f"{TLS}listener.name.other.ssl.keystore.location=@/x"),
        (CONFIG, f"{TIERED}process.roles=controller\nremote.log.storage.manager.class.path=@/x/*"),
    ],
)
def test_a_path_that_is_optional_unused_or_made_by_the_run_is_no_problem(check, folder, file, text):
    assert check(file, text, prepared=[str(folder / "data")]) == []


def test_drop_ins_count_and_all_problems_are_listed(check, folder):
    (folder / "kafka.service.d").mkdir()
    (folder / "kafka.service.d/own.conf").write_text(f"[Service]\nEnvironmentFile={folder}/my env\n")
    assert check(OPTIONS, "-cp @/*") == [
        "@/my env does not exist (named by EnvironmentFile of the unit)",
        "@ has no jars (named by the class path)",
    ]


def test_without_new_texts_the_files_of_the_host_count(check, folder):
    (folder / UNIT).write_text(f"ExecStart={folder}/java")
    assert [problem.split()[0] for problem in check(UNIT, "", files={})] == [f"@/{OPTIONS}", f"@/{CONFIG}", "@/java"]


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can ask as another user")
@pytest.mark.parametrize(
    ("file", "text", "mode", "fault"),
    [
        (OPTIONS, "-javaagent:@/x", 0o700, "is not readable for the user nobody"),
        (UNIT, "ExecStart=@/x", 0o744, "is not executable for the user nobody"),
        (OPTIONS, "-Xloggc:@/x/gc.log", 0o755, "is not writable for the user nobody"),
        (CONFIG, f"{TIERED}rsm.config.fetch.chunk.cache.path=@/x", 0o777, "cannot be emptied because of lost+found"),
    ],
)
def test_the_rights_of_kafkas_user_count(check, folder, file, text, mode, fault):
    (folder / "x/lost+found").mkdir(0o700, parents=True)
    (folder / "x").chmod(mode)
    (problem,) = check(file, text, user="nobody")
    assert (fault in problem, check(file, text)) == (True, [])
