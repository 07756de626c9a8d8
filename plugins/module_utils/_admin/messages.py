# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Requests for which kafka-python has no classes. Their fields are those of Kafka's own schemas, in the earliest versions.

The schemas are in Kafka's source under clients/src/main/resources/common/message.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from typing import Any, TypedDict, Union

# The type of a field, or that of a structure with its fields. A type with a question mark may be null. One that ends in @1 exists
# from version 1 on, and is -1 before.
Fields = Mapping[str, Union[str, tuple[str, "Fields"]]]

LISTENERS = ("[]Listener", {"Name": "string", "Host": "string", "Port": "uint16"})
ANSWER: Fields = {"ThrottleTimeMs": "int32", "ErrorCode": "int16", "ErrorMessage": "string?"}
ERROR = {"ErrorCode": "int16", "ErrorMessage": "string?"}
ASSIGNED = {"TopicPartitions": ("[]AssignedTopic", {"TopicId": "uuid", "TopicName": "string", "Partitions": "[]int32"})}
MEMBER: Fields = {
    "MemberId": "string",
    "InstanceId": "string?",
    "RackId": "string?",
    "MemberEpoch": "int32",
    "ClientId": "string",
    "ClientHost": "string",
    "SubscribedTopicNames": "[]string",
    "SubscribedTopicRegex": "string?",
    "Assignment": ("Assignment", ASSIGNED),
    "TargetAssignment": ("TargetAssignment", ASSIGNED),
}
CONSUMER_GROUP: Fields = {
    **ERROR,
    "GroupId": "string",
    "GroupState": "string",
    "GroupEpoch": "int32",
    "AssignmentEpoch": "int32",
    "AssignorName": "string",
    "Members": ("[]Member", MEMBER),
    "AuthorizedOperations": "int32",
}
ASKED_TOPICS = ("[]AskedTopic?", {"TopicName": "string", "Partitions": "[]int32"})
SHARE = {"PartitionIndex": "int32", "StartOffset": "int64", "LeaderEpoch": "int32", "Lag": "int64@1", **ERROR}
SHARED_TOPICS: tuple[str, Fields] = (
    "[]SharedTopic",
    {"TopicName": "string", "TopicId": "uuid", "Partitions": ("[]Share", SHARE)},
)
# By name: the key of the request, its fields, and those of its response.
MESSAGES: Mapping[str, tuple[int, Fields, Fields]] = {
    "BrokerHeartbeat": (
        63,
        {
            "BrokerId": "int32",
            "BrokerEpoch": "int64",
            "CurrentMetadataOffset": "int64",
            "WantFence": "bool",
            "WantShutDown": "bool",
        },
        {
            "ThrottleTimeMs": "int32",
            "ErrorCode": "int16",
            "IsCaughtUp": "bool",
            "IsFenced": "bool",
            "ShouldShutDown": "bool",
        },
    ),
    "UnregisterBroker": (64, {"BrokerId": "int32"}, ANSWER),
    "ConsumerGroupDescribe": (
        69,
        {"GroupIds": "[]string", "IncludeAuthorizedOperations": "bool"},
        {"ThrottleTimeMs": "int32", "Groups": ("[]ConsumerGroup", CONSUMER_GROUP)},
    ),
    "AddRaftVoter": (
        80,
        {
            "ClusterId": "string?",
            "TimeoutMs": "int32",
            "VoterId": "int32",
            "VoterDirectoryId": "uuid",
            "Listeners": LISTENERS,
        },
        ANSWER,
    ),
    "RemoveRaftVoter": (81, {"ClusterId": "string?", "VoterId": "int32", "VoterDirectoryId": "uuid"}, ANSWER),
    "UpdateRaftVoter": (
        82,
        {
            "ClusterId": "string?",
            "CurrentLeaderEpoch": "int32",
            "VoterId": "int32",
            "VoterDirectoryId": "uuid",
            "Listeners": LISTENERS,
            "KRaftVersionFeature": (
                "KRaftVersionFeature",
                {"MinSupportedVersion": "int16", "MaxSupportedVersion": "int16"},
            ),
        },
        {"ThrottleTimeMs": "int32", "ErrorCode": "int16"},
    ),
    "DescribeShareGroupOffsets": (
        90,
        {"Groups": ("[]AskedGroup", {"GroupId": "string", "Topics": ASKED_TOPICS})},
        {
            "ThrottleTimeMs": "int32",
            "Groups": ("[]ShareGroup", {"GroupId": "string", "Topics": SHARED_TOPICS, **ERROR}),
        },
    ),
    "UnregisterController": (94, {"ControllerId": "int32"}, ANSWER),
}
# Of the requests that have more than version 0, by their key.
VERSIONS = {90: "0-1"}


class FieldSchema(TypedDict, total=False):
    """A field in the form of Kafka's own schema files."""

    name: str
    type: str
    versions: str
    default: str
    nullableVersions: str
    fields: list[FieldSchema]


class MessageSchema(TypedDict):
    """A request or response in the form of Kafka's own schema files."""

    apiKey: int
    type: str
    name: str
    validVersions: str
    flexibleVersions: str
    fields: list[FieldSchema]


@cache
def message_classes(name: str) -> tuple[Any, Any]:
    """Return the classes of a request and of its response. kafka-python itself keeps no reference to the latter."""
    from kafka.protocol.api_message import ApiMessage, ApiMessageData
    from kafka.protocol.data_container import SlotsBuilder
    from kafka.protocol.schemas import StructField

    key, *both = MESSAGES[name]

    class Declared(ApiMessageData):
        """Take the schema from here; kafka-python looks for a file of its own."""

        def __new__(cls, title: str, bases: tuple[type, ...], attributes: dict[str, Any], **options: Any) -> Any:
            if options.get("init", True):  # false for the classes that kafka-python derives for each version
                schema = _describe_message(key, title, both[title.endswith("Response")])
                attributes = {**attributes, "_json": schema, "_struct": StructField(schema)}
            return SlotsBuilder.__new__(cls, title, bases, attributes, **options)

    request, response = (Declared(f"{name}{kind}", (ApiMessage,), {}) for kind in ("Request", "Response"))
    return request, response


def _describe_message(key: int, title: str, fields: Fields) -> MessageSchema:
    """Return the schema of a message in the form of Kafka's own files."""
    return {
        "apiKey": key,
        "type": "response" if title.endswith("Response") else "request",
        "name": title,
        "validVersions": VERSIONS.get(key, "0"),
        "flexibleVersions": "0+",
        "fields": _describe_fields(fields),
    }


def _describe_fields(fields: Fields) -> list[FieldSchema]:
    schemas = []
    for name, kind in fields.items():
        kind, inner = kind if isinstance(kind, tuple) else (kind, None)
        kind, _at, since = kind.partition("@")
        field: FieldSchema = {"name": name, "type": kind.rstrip("?"), "versions": f"{since or 0}+"}
        if since:
            field["default"] = "-1"
        if kind.endswith("?"):
            field["nullableVersions"] = "0+"
        if inner:
            field["fields"] = _describe_fields(inner)
        schemas.append(field)
    return schemas
