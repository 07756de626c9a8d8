"""Keep the bytecode of what Python imports from zip files. For the containers of demo and tests (tools/image).

Ansible sends each module to the host as a zip file with a new name, and Python keeps no bytecode of those: it compiles some 50 files
for every task. With their bytecode kept, a task needs a third less CPU time on the host. What runs is the same.
"""

import _imp  # the hash by which Python itself tells sources apart
import marshal
import os
import zipimport

FOLDER = "/var/cache/python-zip"


def install(folder: str = FOLDER) -> None:
    """Look into the folder before a file of a zip archive is compiled; add to it where this user may."""
    compile_source = zipimport._compile_source  # type: ignore[attr-defined]

    def find_or_compile(path: str, source: bytes, *module: str) -> object:  # Python 3.15 adds the module's name
        kept = os.path.join(folder, _imp.source_hash(0, source).hex())
        try:
            with open(kept, "rb") as file:
                code = marshal.load(file)  # noqa: S302 (root wrote it, in this container)
            _imp._fix_co_filename(code, path)  # type: ignore[attr-defined]
        except (OSError, ValueError, EOFError, TypeError):
            code = compile_source(path, source, *module)
            write(kept, marshal.dumps(code))
        return code

    zipimport._compile_source = find_or_compile  # type: ignore[attr-defined]


def write(path: str, content: bytes) -> None:
    """Write a file in one step, where that is allowed."""
    part = f"{path}.{os.getpid()}"
    try:
        with open(part, "wb") as file:
            file.write(content)
        os.replace(part, path)
    except OSError:
        pass
