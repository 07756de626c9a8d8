"""Answers of the modules that only an operation calls, on a healthy cluster. The recordings are of runs that change nothing."""

from __future__ import annotations

from tests.lab.answers import Record

GATE = {
    "allowed": True,
    "reasons": [],
    "reason_counts": {},
    "notes": [],
    "behind": {},
    "waited_seconds": 0.1,
    "offline": 0,
    "deadlocked": False,
    "leader_id": 3,
}
VOTERS = [{"node_id": number, "directory_id": f"directory-{number}", "endpoints": []} for number in (1, 2, 3)]
ANSWERS = {
    "alertmanager_silence": {"silence": {}, "note": ""},
    "command": {"changed": True, "rc": 0},
    "firewall_rules": {"actions": [], "held": []},
    "installed_files": {"changed": True, "kept": []},
    "kafka_backup": {"changed": True, "folder": "/backup/now", "files": [], "bytes": 1, "deleted": []},
    "kafka_canary_gate": {"failing": [], "notes": []},
    "kafka_client_info": {"answered": True, "deprecated": []},
    "kafka_configs": {"changed": True, "changes": [], "silent": {}, "notes": [], "waited_seconds": 0},
    "kafka_data_guard": {"refusals": []},
    "kafka_description_info": {"texts": {}, "reason": ""},
    "disk_reserve": {"changed": False, "actions": [], "acknowledged": 0},
    "kafka_directories": {"changed": True, "moved_from": "", "forgotten": []},
    "kafka_directory_drain": {"moved": 0, "bytes": 0, "emptied": [], "sizes": {}, "left": {}, "healthy": []},
    "kafka_feature_info": {
        "finalized": {"kraft.version": 1, "metadata.version": 27},
        "registered": {"brokers": [], "controllers": []},
        "topic_configs": {},
        "min_insync_replicas": {"1": "2"},
        "reason": "",
    },
    "kafka_cut_copies": {"set_aside": []},
    "kafka_features": {"changed": True, "raised": {}},
    "kafka_fencing": {"changed": True, "fenced": True},
    "kafka_free_space": {"changed": True, "holders": []},
    "kafka_hold": {"changed": True, "held": True},
    "kafka_leader_election": {"partitions": 1, "failed_partitions": {}},
    "kafka_metadata_info": {"log": {"epoch": 1, "offset": 9, "state_epoch": 1, "voters": VOTERS}, "leader_id": -1},
    "kafka_metadata_restore": {"changed": True},
    "kafka_missed_election": {"elected": [], "offline": []},
    "kafka_offline_info": {
        "partitions": [],
        "names": [],
        "unfenced": [11, 12, 13],
        "holders": [11, 12, 13],
        "cluster_id": "c",
        "reason": "",
    },
    "kafka_quorum_voter": {"changed": True},
    "kafka_registration": {"changed": True, "remaining": []},
    "kafka_replica_info": {"ends": {}, "is_clean": False, "is_blank": False, "is_ready": True},
    "kafka_replication_info": {"topics": {}, "brokers": [11, 12, 13]},
    "kafka_restart": {"changed": True, "seconds": 1, "ended": 1.0, "new_process": True},
    "kafka_restart_gate": GATE,
    "kafka_restart_request": {"changed": True},
    "kafka_retention_info": {"replicas": {}, "beyond": {}, "reason": ""},
    "kafka_space_info": {"filesystems": [], "reserve": None, "topics": {}, "answers": True, "recorded": {}},
    "kafka_start_info": {"problems": []},
    "kafka_stop": {"changed": True, "spared": False},
    "kafka_unclean_election": {"changed": True, "elected": []},
}
OPERATIONS = [
    *(Record(module, ["*"], answer) for module, answer in ANSWERS.items()),
    Record("kafka_hold", ["*"], {"changed": True, "held": False}, {"state": "released"}),
    Record("kafka_node_ready", ["*"], {"recovering": False, "waited_seconds": 0}, {"only_recovery": True}),
    Record(
        "kafka_storage",
        ["*"],
        {"changed": True, "formatted": [], "manifest": {}, "erased": ["/data"], "kept": []},
        {"stage": "erased"},
    ),
]
