# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The built-in lag exporter as a service: it reads in the background, and a scrape gets the last page at once."""

from __future__ import annotations

import math
import socket
import sys
import threading
import time
from contextlib import suppress
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from typing import Any, NamedTuple

from .._admin.client_node import ClientNode
from .._admin.messages import MESSAGES, message_classes
from .._admin.node import AdminError
from .._base.endpoint import Endpoint
from .page import render_page
from .reading import Reader
from .settings import Settings

# Seconds for which a broker may be silent, and the shortest pause between two readings.
TIMEOUT, LEAST_PAUSE = 10.0, 0.5
# A page is served until so many readings should have replaced it.
VALID_READINGS = 3


class Page(NamedTuple):
    """The answer to a scrape. Without offsets it is an error, so that KafkaExporterDown fires."""

    body: bytes
    status: HTTPStatus = HTTPStatus.SERVICE_UNAVAILABLE
    expires: float = math.inf


class Exporter(ThreadingTCPServer):
    """Keeps the last page, and serves it."""

    allow_reuse_address = daemon_threads = True

    def __init__(self, listen: Endpoint, reader: Reader, interval: float) -> None:
        """Open the port."""
        self.address_family = socket.AF_INET6 if ":" in listen.host else socket.AF_INET
        super().__init__((listen.host, listen.port), _Handler)
        self._reader, self._interval = reader, interval
        self._page = Page(b"The first reading has not finished yet.\n")
        self._state = ""

    @property
    def page(self) -> Page:
        """The last page, unless it is too old."""
        page = self._page
        return page if time.monotonic() < page.expires else Page(b"The last reading is too old.\n")

    def refresh(self) -> None:
        """Read the cluster once. Only changes are logged, so that the journal shows when a fault began and ended."""
        started = time.monotonic()
        try:
            reading = self._reader.read()
        except AdminError as problem:
            state = f"No offsets can be read, and the exporter keeps trying: {problem}.\n"
            self._page = Page(state.encode())
        else:
            seconds = time.monotonic() - started
            body = render_page(reading, seconds).encode()
            expires = time.monotonic() + VALID_READINGS * max(self._interval, seconds, TIMEOUT)
            self._page = Page(body, HTTPStatus.OK, expires)
            of_shares = [f"share groups: {why}" for why in reading.share_failures.values()]
            failures = "; ".join([*reading.failures.values(), *of_shares])
            state = f"Some offsets are missing: {failures}.\n" if failures else "All active brokers answer.\n"
        if state != self._state:
            self._state = state
            sys.stdout.write(state)
            sys.stdout.flush()


class _Handler(BaseHTTPRequestHandler):
    server: Exporter
    timeout = 60

    def do_GET(self) -> None:
        """Serve the metrics. The root shows that the service runs, and any other path whether it has offsets."""
        body, status, _expires = self.server.page
        path = self.path.partition("?")[0]
        if status == HTTPStatus.OK and path != "/metrics":
            body = b"The offsets are at /metrics.\n"
        if path == "/":
            status = HTTPStatus.OK
        with suppress(OSError):  # the client has given up
            self.send_response(status)
            self.send_header("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    def log_message(self, *_arguments: Any) -> None:
        """Keep scrapes out of the journal."""


def make_reader(settings: Settings) -> Reader:
    """Return a reader with the login of the settings. kafka-python must be on the path."""
    # Two threads that declare a message at the same time would each get a class of their own.
    for name in MESSAGES:
        message_classes(name)
    return Reader(settings.bootstrap, settings.filters, lambda endpoint: ClientNode(endpoint, settings.login, TIMEOUT))


def run_forever(settings: Settings) -> None:
    """Read in the main thread, so that a bug ends the process and systemd starts it again."""
    exporter = Exporter(settings.listen, make_reader(settings), settings.interval)
    threading.Thread(target=exporter.serve_forever, daemon=True).start()
    while True:
        due = time.monotonic() + settings.interval
        exporter.refresh()
        time.sleep(max(due - time.monotonic(), LEAST_PAUSE))
