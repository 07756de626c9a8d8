# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which groups stand in the way of a switch-over, and which get offsets."""

from __future__ import annotations

from .._base.next_step import AGAIN, NextStep
from .._base.text import shorten_names
from .._connect.findings import GAPS
from .offsets import Placement
from .report import REPEATS, Report, quote_group
from .survey import Groups


def name_group(group: str) -> str:
    """Return the item of GAPS that lets a group skip messages."""
    return f"group/{quote_group(group)}"


def keep_own_offsets(groups: Groups, report: Report, target: str) -> dict[str, Placement]:
    """Return the placements for a resumed run. Applications may have moved since, and the offsets on the target may be their own."""
    placements, ahead = {}, []
    for name, placement in groups.placements.items():
        own = groups.target.get(name)
        # A member without an offset has begun wherever its client told it to.
        is_ahead = own and any(
            own.offsets[copy] > offset if copy in own.offsets else own.is_active
            for copy, offset in placement.offsets.items()
        )
        if own and is_ahead and report.has(GAPS, name_group(name)):
            report.lines.append(f"As confirmed, {name} keeps its offsets on the target.")
            lacking = {copy: offset for copy, offset in placement.offsets.items() if copy not in own.offsets}
            if lacking and not own.is_active:
                placements[name] = placement._replace(offsets=lacking, repeats=False)
        elif is_ahead or not (own and own.is_active):
            placements[name] = placement
            ahead += [name] if is_ahead else []
    if ahead:
        text = (
            "These groups are further on the target than on the source, so they have read there or would skip messages"
        )
        report.ask(REPEATS, f"{text}: {shorten_names(ahead)}. The run moves them back.", map(quote_group, ahead))
        names = ",".join(f"{target}:{name_group(name)}" for name in ahead)
        report.last.append(
            NextStep("Only if they have read all earlier messages, leave them there", AGAIN, {GAPS: names})
        )
    return placements


def check_groups(
    groups: Groups, placements: dict[str, Placement], report: Report, is_drill: bool, is_lost: bool
) -> None:
    """Report the groups that are unchecked, have members, or repeat messages. Applications run during a drill, so it names the last two."""
    for name, reason in groups.unchecked.items():
        report.ask(GAPS, f"The group {name} may skip messages: {reason}.", [name_group(name)])
    for side, found, moving in (("source", groups.source, groups.placements), ("target", groups.target, placements)):
        active = [name for name, group in found.items() if group.is_active and (name in moving or not group.offsets)]
        if active:
            text = f"Before the switch-over, stop the consumers of these groups on the {side}: {shorten_names(sorted(active))}."
            (report.lines.append if is_drill else report.refuse)(text)
    busy = {name for name, group in groups.source.items() if group.is_active}
    if repeating := [name for name, placement in placements.items() if placement.repeats and name not in busy]:
        text = f"These groups may read messages again on the target: {shorten_names(repeating)}."
        report.ask(REPEATS, text, [] if is_lost or is_drill else map(quote_group, repeating))
