"""Kafka's directories as real files."""

from __future__ import annotations

import json
import struct


def batch(offset, count, epoch):
    return struct.pack(">qiibIhi", offset, 59, epoch, 2, 0, 0, count - 1).ljust(71, b"\0")


def write_segment(folder, begin, content, index=b""):
    (folder / f"{begin:020}.log").write_bytes(content)
    (folder / f"{begin:020}.index").write_bytes(index)


def write_checkpoint(path, *rows):
    path.write_text("".join(f"{line}\n" for line in (0, len(rows), *rows)))


def write_log(folder, *begins, start=0, epoch=1):
    """Write segments of 100 messages. `start` is the first offset according to Kafka."""
    folder.mkdir(parents=True, exist_ok=True)
    for begin in begins:
        write_segment(folder, begin, batch(begin, 100, epoch))
    write_checkpoint(folder / "leader-epoch-checkpoint", f"{epoch} {start}")
    return folder


def format_directory(path, directory_id="", cluster_id="c", node_id=11):
    path.mkdir(parents=True, exist_ok=True)
    text = f"version=1\nnode.id={node_id}\ncluster.id={cluster_id}\ndirectory.id={directory_id or path.name}\n"
    (path / "meta.properties").write_text(text)
    return path


def write_manifest(file, *directories):
    """Record directories, each with its name as its id."""
    record = {"mountpoint": "/", "uuid": "", "fstype": "ext4", "formatted": True}
    records = {str(path): {**record, "directory_id": path.name} for path in directories}
    node = {"cluster_id": "c", "cluster_name": "orders", "node_id": 11, "initial_controllers": "", "started": True}
    file.write_text(json.dumps({**node, "directories": records}))


def write_layout(file, metadata, *data):
    roles = "broker,controller" if data else "controller"
    file.write_text(
        f"process.roles={roles}\nmetadata.log.dir={metadata}\nlog.dirs={','.join(map(str, data or [metadata]))}\n"
    )


def read_files(folder):
    return {str(path.relative_to(folder)): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def enable_tiering(config):
    config.write_text(f"{config.read_text()}\nremote.log.storage.system.enable=true\n")
