"""Each codec gives back what was compressed, and damaged or huge data is an error."""

from __future__ import annotations

import ctypes
import gzip
import random

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin import codecs

PLAIN = random.Random(0).randbytes(70_000) * 3  # noqa: S311
# The length; a literal of 3 bytes; 10 bytes from 3 back; 2 from 13 back; 1 from 1 back; a literal whose length has its own byte.
BLOCK = b"\x4d" + b"\x08abc" + b"\x19\x03" + b"\x06\x0d\x00" + b"\x03\x01\x00\x00\x00" + b"\xf0\x3c" + b"z" * 61
UNPACKED = b"abcabcabcabca" + b"ab" + b"b" + b"z" * 61


def compress(codec, data):
    if codec == codecs.GZIP:
        return gzip.compress(data)
    library, name = ("liblz4.so.1", "LZ4F_compressFrame") if codec == codecs.LZ4 else ("libzstd.so.1", "ZSTD_compress")
    output = ctypes.create_string_buffer(2 * len(data))
    sizes = ctypes.c_size_t(len(output)), ctypes.c_size_t(len(data))
    return output[: getattr(ctypes.CDLL(library), name)(output, sizes[0], data, sizes[1], None)]


@pytest.mark.parametrize("codec", [codecs.GZIP, codecs.LZ4, codecs.ZSTD])
def test_data_of_several_chunks(codec, monkeypatch):
    packed = compress(codec, PLAIN)
    assert codecs.decompress(codec, packed) == PLAIN
    for damaged in (packed[:-20], packed[1:]):
        with pytest.raises(ValueError, match=r"damaged|failed"):
            codecs.decompress(codec, damaged)
    monkeypatch.setattr(codecs, "MOST_BYTES", len(PLAIN) - 1)
    with pytest.raises(ValueError, match="when it is decompressed"):
        codecs.decompress(codec, packed)


def test_snappy_with_and_without_the_framing_of_java():
    framed = codecs.XERIAL + bytes(8) + 2 * (len(BLOCK).to_bytes(4, "big") + BLOCK)
    assert [codecs.decompress(codecs.SNAPPY, data) for data in (BLOCK, framed)] == [UNPACKED, 2 * UNPACKED]
    with pytest.raises(ValueError, match="refers to bytes"):
        codecs.decompress(codecs.SNAPPY, b"\x0d\x19\x03")
