# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the dashboards and data sources that the inventory adds to Grafana."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from .._base.problems import Findings
from .._model.model import Model
from .reader import HostReader


def check_grafana(
    model: Model, readers: Mapping[str, HostReader], refused: Collection[tuple[str, str]], findings: Findings
) -> None:
    """Report additions that Grafana cannot use, or that collide with ours."""
