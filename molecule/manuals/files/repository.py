"""Serve the current folder on this host, to the user deploy with the password in the file .password."""

import base64
from http.server import HTTPServer, SimpleHTTPRequestHandler
from pathlib import Path

LOGIN = base64.b64encode(b"deploy:" + Path(".password").read_bytes()).decode()


class Handler(SimpleHTTPRequestHandler):
    def do_GET(self):
        if self.headers["Authorization"] == f"Basic {LOGIN}":
            super().do_GET()
            return
        self.send_response(401)
        self.send_header("WWW-Authenticate", 'Basic realm="repository"')
        self.end_headers()


HTTPServer(("127.0.0.1", 8000), Handler).serve_forever()
