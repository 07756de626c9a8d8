"""A web server on this machine, which may ask for a login, redirect, or act as a proxy."""

from __future__ import annotations

import base64
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


@dataclass
class Server:
    """What the server has, how it misbehaves, and what it was asked."""

    address: str = ""
    files: dict[str, bytes] = field(default_factory=dict)
    redirects: dict[str, str] = field(default_factory=dict)
    login: str = ""
    """The `name:password` that it asks for."""
    cut: int = 0
    status: int = 0
    redirect_status: int = 302
    asked: list[str] = field(default_factory=list)
    logins: list[str] = field(default_factory=list)
    """The login of each request, whether for the server or for a proxy."""


@contextmanager
def serve_files() -> Iterator[Server]:
    """Run such a server."""
    state = Server()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            header = self.headers.get("Authorization") or self.headers.get("Proxy-Authorization") or ""
            login = base64.b64decode(header.removeprefix("Basic ")).decode()
            state.asked.append(self.path)
            state.logins.append(login)
            content = state.files.get(self.path)
            if state.login and login != state.login:
                self.send_error(401)
            elif self.path in state.redirects:
                self.send_response(state.redirect_status)
                self.send_header("Location", state.redirects[self.path])
                self.end_headers()
            elif state.status or content is None:
                self.send_error(state.status or 404)
            else:
                self.send_response(200)
                self.send_header("Content-Length", str(len(content)))
                self.send_header("Content-Encoding", "gzip")
                self.end_headers()
                self.wfile.write(content[: len(content) - state.cut])

        def log_message(self, *_: object) -> None:
            """Stay quiet."""

    http = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=http.serve_forever, args=(0.02,), daemon=True).start()
    state.address = f"http://127.0.0.1:{http.server_port}"
    try:
        yield state
    finally:
        http.shutdown()
        http.server_close()
