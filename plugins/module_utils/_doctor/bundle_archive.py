# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write the bundle on the control node."""

from __future__ import annotations

import io
import tarfile
import time
from collections.abc import Collection, Iterable

from .._files.atomic import open_replacement
from .bundle_redaction import hide_values

FOLDER = "kafka-bundle"


def write_bundle(path: str, files: Iterable[tuple[str, str]], secrets: Collection[str]) -> int:
    """Pack texts by name, without some secrets that the hosts cannot know; return how many. Raise OSError on failure."""
    count = 0
    with (
        open_replacement(path, mode=0o600) as stream,
        tarfile.open(fileobj=stream, mode="w:gz", compresslevel=6) as archive,
    ):
        for name, text in files:
            data = hide_values(text, secrets).encode("utf-8", "replace")
            # A host chooses the names of its files, so none may lead out of its folder.
            member = tarfile.TarInfo("/".join([FOLDER, *(part for part in name.split("/") if part.strip("."))]))
            member.size, member.mode, member.mtime = len(data), 0o600, int(time.time())
            archive.addfile(member, io.BytesIO(data))
            count += 1
    return count
