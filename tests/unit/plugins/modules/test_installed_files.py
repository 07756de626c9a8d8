"""An uninstall deletes our programs and certificates, and nothing else."""

from __future__ import annotations

from ansible_collections.kraftops.kafka.plugins.modules.internal import installed_files

OURS = [
    "kafka/kafka-4.3.2/.artifact.json",
    "kafka/kafka-4.3.2/libs/a.jar",
    "tools/lib/__pycache__/a.pyc",
    "tls/node.pem",
    "tls/admin.pem.key",
]
OTHERS = [
    "kafka/data/orders-0/00.log",
    "kafka/kafka-3.9.2/mounted/dump.sql",
    "kafka/kafka-3.9.2/old-data/meta.properties",
    "kafka/kafka-by-hand/libs/a.jar",
    "kafka/notes.txt",
    "logs/server.log",
    "tls/company.pem",
]


def test_only_what_was_installed_is_deleted(tmp_path, run_module, monkeypatch):
    root = tmp_path / "opt"
    for name in [*OURS, *OTHERS, "kafka/kafka-3.9.2/.artifact.json"]:
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).touch()
    (root / "kafka/kafka-4.3.2/link").symlink_to(root / "kafka/kafka-by-hand")
    monkeypatch.setattr(installed_files, "read_mounts", lambda: {str(root / "kafka/kafka-3.9.2/mounted"): {}})
    options = {
        "directories": [str(root / name) for name in ("kafka", "tools", "tools/lib", "logs", "absent")],
        "certificates": [str(root / "tls")],
        "keep": [str(root / "kafka/data"), str(root / "logs")],
    }
    assert run_module(installed_files.main, options, check=True)["changed"]
    assert all((root / name).exists() for name in OURS)
    assert run_module(installed_files.main, options)["changed"]
    assert sorted(str(path.relative_to(root)) for path in root.rglob("*") if path.is_file()) == OTHERS
    assert not (root / "tools").exists()
    assert not (root / "kafka/kafka-4.3.2").exists()
    assert not run_module(installed_files.main, options)["changed"]
