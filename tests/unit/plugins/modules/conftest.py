"""Run a module in this process, as Ansible would run it on a host."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pytest


class Web:
    """A small HTTP server whose answers a test decides."""

    def __init__(self) -> None:
        self.answer: Callable[[BaseHTTPRequestHandler], tuple[int, str]] = lambda _request: (200, "")
        web = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                status, text = web.answer(self)
                self.send_response(status)
                self.end_headers()
                self.wfile.write(text.encode())

            def do_POST(self) -> None:
                self.do_GET()

            def log_message(self, *_words: Any) -> None:
                """Say nothing."""

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=self.server.serve_forever, kwargs={"poll_interval": 0.02}, daemon=True).start()

    @property
    def url(self) -> str:
        """Return the server's address."""
        return f"http://127.0.0.1:{self.server.server_address[1]}"


@pytest.fixture
def web() -> Iterator[Web]:
    """Return a running server."""
    running = Web()
    yield running
    running.server.shutdown()
    running.server.server_close()
