"""JAAS texts as people write them, and as the collection does."""

from __future__ import annotations

import random

from ansible_collections.kraftops.kafka.plugins.module_utils._config import jaas

FILE = """
// The old "password" was here; it is gone.
KafkaServer {
    a.Scram required; /* username="not this" */
    a.Plain required
      username = admin
      password="se//cret;}" user_a.b='x';
};
"internal.KafkaServer" { b.Plain required username="inside"; };
"""


def test_every_text_is_read_back():
    draw = random.Random(39)  # noqa: S311 (must be repeatable)
    for _round in range(500):
        options = {"user_a": "".join(draw.choices("ab01 \\\"';={}/*\n\r$é", k=draw.randrange(12)))}
        assert jaas.parse_entries(jaas.format_entry("a.B", options)) == [{"module": "a.B", "options": options}]


def test_a_file_with_comments_and_several_modules():
    first, second = jaas.parse_sections(FILE)["KafkaServer"]
    assert (first, second["module"]) == ({"module": "a.Scram", "options": {}}, "a.Plain")
    assert second["options"] == {"username": "admin", "password": "se//cret;}", "user_a.b": "x"}


def test_the_property_comes_first_and_then_the_section_of_the_listener():
    entries = {
        **jaas.parse_sections(FILE),
        "listener.name.internal.plain.sasl.jaas.config": jaas.parse_entries("c.D required username=own;"),
    }
    places = [("INTERNAL", "PLAIN"), ("INTERNAL", "SCRAM-SHA-256"), ("OTHER", "PLAIN")]
    assert [jaas.find_option(jaas.find_entries(entries, *place), "username") for place in places] == [
        "own",
        "inside",
        "admin",
    ]


def test_a_slash_ends_a_word():
    """Java's ConfigFile and Kafka's JaasContext both read these texts in this way."""
    for comment in ("// old\n", "/* old */", "/old\n"):
        [entry] = jaas.parse_entries(f"a.B required password=secret{comment} username=u;")
        assert entry["options"] == {"password": "secret", "username": "u"}
