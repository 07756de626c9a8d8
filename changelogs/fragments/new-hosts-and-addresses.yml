---
bugfixes:
  - recover_quorum.yml failed on a new host, after it had stopped all controllers. It now sets such a host up before it stops any.
  - A run with kafka_replace or kafka_accept_new_disk for a node that is in maintenance or masked skipped it and succeeded. It is now refused.
  - remove.yml closed the firewall rules that the inventory had replaced, without opening the new ones, and so could cut clients off.
  - A broken monitoring host stopped every rolling restart, also with kafka_roll_canary=warn. It now counts like one that is down, and the run says so.
  - After a run was killed between writing a node's files and restarting it, the next run could not roll that node back.
minor_changes:
  - When most controllers have other addresses than the metadata log records, doctor.yml and recover_quorum.yml name the recorded addresses and
    the steps to recover, and recover_quorum.yml fails.
  - Before the first start, a run warns about controllers without kafka_address that would be recorded with an IP address.
