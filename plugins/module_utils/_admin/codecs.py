# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decompress the records of a batch.

The Python packages for these codecs need a build for each version of Python. Every supported system has liblz4 and libzstd, because
its package manager needs them. Few have libsnappy, whose format is simple enough to read here.
"""

from __future__ import annotations

import ctypes
import gzip
import io
import zlib
from collections.abc import Iterator
from functools import cache

GZIP, SNAPPY, LZ4, ZSTD = 1, 2, 3, 4
# The probe must stay within its memory limit, however well a batch compresses.
CHUNK_BYTES, MOST_BYTES = 1 << 16, 64 << 20
XERIAL, LZ4_VERSION = b"\x82SNAPPY\0", 100


class _Buffer(ctypes.Structure):
    """ZSTD_inBuffer or ZSTD_outBuffer."""

    _fields_ = (("data", ctypes.c_char_p), ("size", ctypes.c_size_t), ("position", ctypes.c_size_t))


def decompress(codec: int, data: bytes) -> bytes:
    """Return the plain bytes; raise ValueError if the data is damaged or too large, or a library is missing."""
    plain = bytearray()
    try:
        for chunk in {GZIP: _read_gzip, SNAPPY: _read_snappy, LZ4: _read_lz4, ZSTD: _read_zstd}[codec](data):
            plain += chunk
            if len(plain) > MOST_BYTES:
                raise ValueError(f"a batch has more than {MOST_BYTES >> 20} MiB when it is decompressed")
    except (EOFError, LookupError, OSError, zlib.error) as error:
        raise ValueError(f"codec {codec} failed: {error}") from error
    return bytes(plain)


def _read_gzip(data: bytes) -> Iterator[bytes]:
    yield gzip.GzipFile(fileobj=io.BytesIO(data)).read(MOST_BYTES + 1)


def _read_snappy(data: bytes) -> Iterator[bytes]:
    """Java's producer writes blocks with their lengths after a header of 16 bytes, and librdkafka writes one bare block."""
    if not data.startswith(XERIAL):
        yield _read_snappy_block(data)
        return
    position = 16
    while position < len(data):
        end = position + 4 + int.from_bytes(data[position : position + 4], "big")
        yield _read_snappy_block(data[position + 4 : end])
        position = end


def _read_snappy_block(data: bytes) -> bytes:
    plain, position = bytearray(), 1
    while data[position - 1] & 0x80:
        position += 1
    while position < len(data) and len(plain) <= MOST_BYTES:
        kind, size = data[position] & 3, data[position] >> 2
        width = (max(size - 59, 0), 1, 2, 4)[kind]
        number = int.from_bytes(data[position + 1 : position + 1 + width], "little")
        position += 1 + width
        if kind == 0:
            end = position + 1 + (number if width else size)
            plain += data[position:end]
            position = end
            continue
        length, distance = ((size & 7) + 4, size >> 3 << 8 | number) if kind == 1 else (size + 1, number)
        if not 0 < distance <= len(plain):
            raise ValueError("a snappy block refers to bytes that it does not have")
        start = len(plain) - distance
        # A copy may overlap its own output, which repeats it.
        plain += (plain[start : start + length] * (length // distance + 1))[:length]
    return bytes(plain)


def _read_lz4(data: bytes) -> Iterator[bytes]:
    library, context, output = _load("liblz4.so.1"), ctypes.c_void_p(), ctypes.create_string_buffer(CHUNK_BYTES)
    library.LZ4F_createDecompressionContext(ctypes.byref(context), LZ4_VERSION)
    try:
        remains = 1
        while remains:
            written, read = ctypes.c_size_t(CHUNK_BYTES), ctypes.c_size_t(len(data))
            remains = library.LZ4F_decompress(context, output, ctypes.byref(written), data, ctypes.byref(read), None)
            if remains < 0 or (remains and not written.value and not read.value):
                raise ValueError("an lz4 frame is damaged")
            data = data[read.value :]
            yield output[: written.value]  # type: ignore[misc]
    finally:
        library.LZ4F_freeDecompressionContext(context)


def _read_zstd(data: bytes) -> Iterator[bytes]:
    library, output = _load("libzstd.so.1"), ctypes.create_string_buffer(CHUNK_BYTES)
    library.ZSTD_createDStream.restype = ctypes.c_void_p
    stream, source = ctypes.c_void_p(library.ZSTD_createDStream()), _Buffer(data, len(data), 0)
    try:
        remains = 1
        while remains or source.position < source.size:
            before, target = source.position, _Buffer(ctypes.addressof(output), CHUNK_BYTES, 0)
            remains = library.ZSTD_decompressStream(stream, ctypes.byref(target), ctypes.byref(source))
            if remains < 0 or (not target.position and source.position == before):
                raise ValueError("a zstd frame is damaged")
            yield output[: target.position]  # type: ignore[misc]
    finally:
        library.ZSTD_freeDStream(stream)


@cache
def _load(name: str) -> ctypes.CDLL:
    return ctypes.CDLL(name)
