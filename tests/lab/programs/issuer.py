"""A token issuer: it serves /root/issuer/keys over HTTPS on port 8443, and /root/issuer/token over HTTP on port 8080."""

from __future__ import annotations

import ssl
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

FOLDER = Path("/root/issuer")


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.answer("keys")

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.answer("token")

    def answer(self, name):
        body = (FOLDER / name).read_bytes()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


if __name__ == "__main__":
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(FOLDER / "server.pem")
    keys = ThreadingHTTPServer(("", 8443), Handler)
    keys.socket = context.wrap_socket(keys.socket, server_side=True)
    threading.Thread(target=keys.serve_forever, daemon=True).start()
    ThreadingHTTPServer(("", 8080), Handler).serve_forever()
