# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The values of kafka_program_dir: where Kafka and its plug-ins are installed."""

from __future__ import annotations

USUAL = "/opt/kafka"
# For hosts on which the usual place belongs to another installation.
APART = "/opt/kraftops_kafka/kafka"
PROGRAM_DIRS = (USUAL, APART)
