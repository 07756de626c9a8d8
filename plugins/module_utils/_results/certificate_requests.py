# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What kafka_certificate_request returns."""

from __future__ import annotations

from .task import TaskResult


class RequestResult(TaskResult, total=False):
    """The result for one certificate. The action stores the module's `request`, and returns its `file` instead."""

    reason: str
    usable: bool
    request: str
    file: str


class RequestLoop(TaskResult, total=False):
    """The results for all certificates of a host."""

    results: list[RequestResult]
