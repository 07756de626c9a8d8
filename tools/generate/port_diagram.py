"""Draw the port table of docs/reference.md as a diagram: `python -m tools.generate.port_diagram`.

Whoever connects has a vertical line, from which an arrow leads to each port that it uses. All text stands in filled boxes, and the
lines have colors of medium brightness, so that one picture is legible on a light and on a dark page.
"""

from __future__ import annotations

from html import escape
from typing import Any

from tools.generate.reference import (
    CLIENTS,
    FIRST_MONITOR,
    MONITORS,
    NODES,
    PEOPLE,
    ROOT,
    WORKERS,
    Port,
    list_ports,
)
from tools.generate.role_docs import list_roles, read_spec

PICTURE = ROOT / "docs/pictures/ports.svg"
# Those who connect, from left to right, with the colors of their lines.
SOURCES = {
    CLIENTS: "#d9730d",
    PEOPLE: "#c9569b",
    WORKERS: "#9470db",
    NODES: "#3787d8",
    FIRST_MONITOR: "#1d9aa3",
    MONITORS: "#4a9b3f",
}
HOSTS = {
    "kafka_brokers": "brokers",
    "kafka_controllers": "controllers",
    "kafka": NODES,
    "kafka_external": "external nodes",
    "kafka_connect": WORKERS,
    "monitoring": MONITORS,
}
ALL_HOSTS = {"kafka", "kafka_external", "kafka_connect", "monitoring"}
# What listens on a port, if that is not simply the program that its role is named after.
LABELS = {
    "kafka_tls_port": "listener CLIENT_TLS",
    "kafka_internal_port": "listener INTERNAL",
    "kafka_controller_tls_port": "listener CONTROLLER_TLS",
    "kafka_port": "listener CLIENT",
    "kafka_controller_port": "listener CONTROLLER",
    "kafka_connect_port": "REST API",
    "kafka_connect_jmx_port": "jmx_exporter",
    "monitoring_tls_jmx_port": "TLS proxy for jmx_exporter",
    "alertmanager_cluster_port": "cluster of Alertmanagers",
}
INK, FAINT_INK, GRAY, PAPER, HEADER = "#1f2328", "#59636e", "#848d97", "#f6f8fa", "#dde3ea"
# Lengths in pixels.
WIDTH, ROW, GAP, LINE_SPACING, HOST_LEFT, SOURCE_WIDTH = 680, 26, 12, 26, 190, 210


def draw_box(x: int, y: int, width: int, height: int, fill: str, stroke: str = GRAY) -> str:
    """Return a rectangle."""
    return f'<rect x="{x}" y="{y}" width="{width}" height="{height}" rx="4" fill="{fill}" stroke="{stroke}"/>'


def draw_text(x: int, middle: int, text: str, style: str = f'fill="{INK}"') -> str:
    """Return a line of text that is centered on the height `middle`."""
    return f'<text x="{x}" y="{middle + 5}" {style}>{escape(text)}</text>'


def locate_line(source: str) -> int:
    """Return the distance of a source's line from the left edge."""
    return 16 + list(SOURCES).index(source) * LINE_SPACING


def draw_source(source: str, bottom: int) -> list[str]:
    """Return the box of a source, and its line down to `bottom`. The boxes form a staircase, so that no line crosses one."""
    x, color = locate_line(source), SOURCES[source]
    top = 2 + list(SOURCES).index(source) * (ROW + 4)
    return [
        f'<path d="M{x} {top + ROW}V{bottom}" stroke="{color}" stroke-width="3"/>',
        draw_box(x - 14, top, SOURCE_WIDTH, ROW, PAPER, color),
        f'<circle cx="{x}" cy="{top + ROW // 2}" r="6" fill="{color}"/>',
        draw_text(x + 14, top + ROW // 2, source),
    ]


def draw_port(port: Port, middle: int) -> list[str]:
    """Return the row of a port, and the arrow to it, which has a dot on the line of each of its sources."""
    start = min(map(locate_line, port.sources))
    shapes = [
        f'<path d="M{start} {middle}H{HOST_LEFT - 8}" stroke="{GRAY}" stroke-width="1.5"/>',
        f'<path d="M{HOST_LEFT} {middle}l-10 -5v10z" fill="{GRAY}"/>',
        draw_text(HOST_LEFT + 12, middle, str(port.default), f'fill="{INK}" font-weight="bold"'),
        draw_text(HOST_LEFT + 60, middle, LABELS.get(port.variable, port.owner.name)),
    ]
    for source in port.sources:
        shapes.append(f'<circle cx="{locate_line(source)}" cy="{middle}" r="6" fill="{SOURCES[source]}"/>')
    # The first clause says when the port is open. The table has room for the rest.
    if remark := port.remark.partition(",")[0].replace("`", ""):
        shapes.append(draw_text(WIDTH - 12, middle, remark, f'fill="{FAINT_INK}" font-size="12" text-anchor="end"'))
    return shapes


def draw_hosts(groups: tuple[str, ...], rows: int, top: int) -> list[str]:
    """Return the box of the hosts in some inventory groups, with room for the rows of their ports."""
    width = WIDTH - HOST_LEFT - 1
    title = "all hosts" if set(groups) == ALL_HOSTS else ", ".join(HOSTS[group] for group in groups)
    return [
        draw_box(HOST_LEFT, top, width, (rows + 1) * ROW, PAPER),
        draw_box(HOST_LEFT, top, width, ROW, HEADER),
        draw_text(HOST_LEFT + 12, top + ROW // 2, title, f'fill="{INK}" font-weight="bold"'),
    ]


def group_ports() -> dict[tuple[str, ...], list[Port]]:
    """Return the ports by the inventory groups that open them."""
    options: dict[str, Any] = {}
    for role in list_roles():
        options |= read_spec(role)["options"]
    grouped: dict[tuple[str, ...], list[Port]] = {}
    for port in list_ports(options):
        grouped.setdefault(port.owner.groups, []).append(port)
    return grouped


def draw_diagram() -> str:
    """Return the whole picture as SVG."""
    top = len(SOURCES) * (ROW + 4) + GAP
    hosts: list[str] = []
    line_ends: dict[str, int] = {}
    for groups, ports in group_ports().items():
        hosts += draw_hosts(groups, len(ports), top)
        for port in ports:
            top += ROW
            hosts += draw_port(port, top + ROW // 2)
            line_ends |= dict.fromkeys(port.sources, top + ROW // 2)
        top += ROW + GAP
    lines = [
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{top}" viewBox="0 0 {WIDTH} {top}"',
        '     font-family="Helvetica, Arial, sans-serif" font-size="14">',
        "<!-- Generated by python -m tools.generate.port_diagram. -->",
        "<title>Who connects to which port of which hosts</title>",
    ]
    for source, bottom in line_ends.items():
        lines += draw_source(source, bottom)
    return "\n".join([*lines, *hosts, "</svg>", ""])


if __name__ == "__main__":
    PICTURE.write_text(draw_diagram(), encoding="utf-8")
