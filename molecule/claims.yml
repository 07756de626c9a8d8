---
# The Molecule scenarios. `tools/test` plans its runs from this file, and `tools/test table` lists them in README.md.
# Minutes are those of two cores with nothing else to do.
#
#   cluster       where it runs; scenarios with the same cluster share its containers, and run in the order of this file
#   main          the tests that every CI run includes, as pytest's -k matches them; main_minutes is what they take.
#                 `make test` runs those that do not need the shared cluster
#   minutes       what the other tests take, except those marked `long`; long_minutes is what those take
#   affected_by   patterns of files; if one of them or a file of the scenario has changed, CI runs the scenario before the others
#   converge      true: the scenario adds hosts to the shared cluster, so it sets the cluster up again
#   fresh         true: the scenario is about a first start or an irreversible step, so each repetition needs new containers
#   only_long     true: only `make long` runs the scenario, whatever has changed
#   core          oldest or middle: an older ansible-core, which runs the scenario's playbooks in place of the newest one
#   shows         what a person may rely on

# A scenario is begun only if it is expected to end within `budget` minutes of the run, and is stopped `grace` minutes after them. CI kills a run at 90.
budget: 75
grace: 10

# The minutes of a cluster are those of its set-up. A scenario's own minutes and long_minutes each include them, unless the cluster is shared.
clusters:
  K1: {hosts: "`inventories/example`, Debian 13, with TLS, logins and ACLs; hardened: umask 077, `noexec`, needrestart, held packages, a busy dpkg",
       shared: true, minutes: 5}
  K2: {hosts: "`inventories/combined` and one host more, Debian 13"}
  K3: {hosts: "`inventories/kafka39`, Debian 12"}
  K4: {hosts: "`inventories/five_controllers`, Debian 13"}
  K5: {hosts: "`inventories/secured`, Debian 13"}
  K6: {hosts: "`inventories/combined`, Debian 13"}
  K7: {hosts: "`inventories/secured` without TLS, Debian 12"}
  K8: {hosts: "`molecule/lifecycle/cluster` and `more`, Debian 13"}
  K9: {hosts: "`molecule/recover/inventory`, Debian 13, with TLS, logins and ACLs"}
  K10: {hosts: "`molecule/adopt/old`, Debian 13, set up without this collection"}
  K11: {hosts: "`molecule/clusters/inventory`, Debian 13, with TLS, logins and ACLs"}
  K12: {hosts: "`inventories/example`, Debian 13, hardened"}
  K13: {hosts: "seven bare hosts, Debian 13"}
  K14: {hosts: "`molecule/alerting/inventory`, Debian 13, hardened, with `monitoring_tls`"}
  K15: {hosts: "`molecule/accidents/inventory`, Debian 13, with TLS, logins and ACLs"}
  K16: {hosts: "`molecule/release/inventory`, Debian 12 and 13, with TLS, logins, ACLs and firewalls"}
  K17: {hosts: "`molecule/alone/hosts`, Debian 13, hardened; one Kafka set up without this collection"}
  K21: {hosts: "`inventories/example` with the demo's traffic, Debian 13"}
  K22: {hosts: "`molecule/canary/inventory`, Debian 13, hardened, with TLS, logins and ACLs"}
  K24: {hosts: "`molecule/disks/inventory`, Debian 13, with TLS, logins and ACLs"}
  K25: {hosts: "`molecule/applications/inventory`, Debian 13, with TLS, logins and ACLs", minutes: 5}
  K26: {hosts: "`molecule/logins/inventory`, Debian 13, with TLS, logins and ACLs"}
  K27: {hosts: "`molecule/found/old`, Debian 13, secured without this collection", minutes: 1.5}
  K28: {hosts: "`molecule/racks/inventory`, Debian 13", minutes: 3}
  K29: {hosts: "`molecule/tiered/inventory`, Debian 13, with TLS, logins and ACLs"}
  K30: {hosts: "`molecule/first_release/inventory`, Debian 13"}
  K31: {hosts: "`molecule/second_release/inventory`, Debian 13, with TLS, logins and ACLs"}
  K32: {hosts: "`molecule/full/inventory`, Debian 13, hardened, with TLS, logins and ACLs", minutes: 2.5}
  K33: {hosts: "`molecule/smoke/inventory`, Debian 13, with TLS, logins and ACLs"}
  K34: {hosts: "`inventories/example` with the canary and ChaCha20, Debian 13, hardened", minutes: 8.5}
  K35: {hosts: "`molecule/connect/inventory`, Debian 13, with TLS, logins and ACLs", minutes: 2.5}
  K36: {hosts: "`molecule/mirror/inventory`, Debian 13, with TLS, logins and ACLs", minutes: 3}
  K37: {hosts: "`molecule/workers/inventory`, Debian 12 and 13, with TLS, logins, ACLs and firewalls", minutes: 3.5}
  K38: {hosts: "`molecule/release_0_2/inventory`, Debian 13, with TLS, logins and ACLs"}
  K39: {hosts: "`molecule/found_0_2/old`, Debian 13, secured without this collection"}
  K40: {hosts: "`inventories/one_host`, Debian 13, with TLS, logins and ACLs"}
  K41: {hosts: "`molecule/intermediate/inventory`, Debian 13, with TLS, logins and ACLs"}
  K42: {hosts: "`molecule/full_disks/inventory`, Debian 13, with TLS, logins and ACLs, on disks of 500 MiB"}
  K43: {hosts: "`molecule/release_0_3/inventory`, Debian 13, with TLS, logins and ACLs"}
  K44: {hosts: "`molecule/tuning/inventory`, Debian 13"}
  K45: {hosts: "`molecule/manuals/inventory`, Debian 13, with TLS, logins and ACLs"}
  K46: {hosts: "`molecule/connect_0_3/inventory`, Debian 13, with TLS, logins and ACLs"}
  K50: {hosts: "`molecule/machine/inventory`: Debian 13 under qemu, with 2 GiB, chrony and XFS on a second disk, and a container that monitors it"}
  K23: {hosts: "`molecule/systems/inventory` and `more`: a stand-in for Rocky Linux 9 with dnf and Python 3.9, and Debian 12; firewalld and ufw"}

claims:
  smoke:
    cluster: K33
    main: [test_smoke]
    main_minutes: 4
    minutes: 0
    affected_by: []
    shows: >-
      three nodes and a monitoring host are set up; a second run changes nothing; a log level changes without a restart; the five graphs show a
      known load; the check that other scenarios use to find lost messages finds one that was deleted
  cluster:
    cluster: K1
    main: [test_a_second_run_changes_nothing, test_4_monitoring]
    main_minutes: 2.5
    minutes: 6
    long_minutes: 4.5
    affected_by:
      [playbooks/site.yml, playbooks/stages/*, roles/host/*, roles/kafka/*, roles/kafka_common/*, roles/*_exporter/*, plugins/module_utils/_steps/*,
       plugins/module_utils/_preflight/*]
    shows: >-
      check mode works on bare hosts; `site.yml` gives a healthy, hardened, monitored cluster; a second run changes nothing, nor does
      each playbook alone; a monitoring host that fails ends no run; what a run must put back, list or refuse; three nodes with IPv6
      addresses serve beside a broker; a library update restarts other services, but not Kafka;
      the five graphs show a known load; *long:* plan, check mode and run agree on what differs; another
      port touches only its exporter
  log_levels:
    cluster: K1
    main: [test_1_declared]
    main_minutes: 2
    minutes: 5.5
    long_minutes: 4
    affected_by: [playbooks/log_*, roles/kafka_log_levels/*, plugins/module_utils/_logging/*]
    shows: >-
      levels change live on all nodes step by step, are seen in the logs, and are back when removed; drift made with Kafka's own tool is
      found and repaired; a node that is down is skipped, and one that refuses at its step stops the run; temporary
      levels survive other runs and end by themselves; a storm of TRACE stays within its bound; *long:* declared
      levels outlast a gated restart
  change:
    cluster: K1
    main: [test_a_read_only_property_restarts_each_node_once]
    main_minutes: 4
    minutes: 7.5
    long_minutes: 16.5
    affected_by:
      [playbooks/stages/change.yml, playbooks/stages/tasks/*, roles/kafka_plan/*, roles/kafka_roll/*, roles/kafka_lock/*,
       plugins/module_utils/_planning/*, plugins/module_utils/_rolling/*, plugins/module_utils/_run/*]
    shows: >-
      a roll of 3 + 3 in order, under traffic, loses nothing and shows no secret; runs killed at three points are finished by the next;
      a crashed broker recovers its logs; *long:* plan, check mode and report agree; a second run is refused; an abandoned lock expires;
      a long restart keeps its lock; a dynamic change touches no process; shortened retention is refused until confirmed; a node that
      cannot start gets its files back; maintenance, and a gate that refuses a restart; unhealthy nodes restart first
  monitoring:
    cluster: K1
    minutes: 11
    long_minutes: 3
    affected_by: [templates/*, roles/prometheus/*, roles/alertmanager/*, roles/grafana/*, roles/*_exporter/*, plugins/module_utils/_monitoring/*]
    shows: >-
      at twenty times the usual pace: rules count right, with two lag exporters too; every query of every panel has data of this cluster
      that moves under load, and what may be empty is provoked; alerts come and go (consumer, exporters, a full disk, leaders on one
      broker, a broker, a level left on) and reach their receivers; silences are narrow and end by themselves; what is killed comes back;
      other rules, targets and other people's stacks restart nothing; *long:* the controllers stop, one and all
  outage:
    cluster: K1
    minutes: 22
    affected_by: [templates/rules/offsets.yml, templates/dashboards/*, roles/kafka_exporter/*]
    shows: >-
      while a broker is paused, killed and disconnected, and five minutes later, the graphs of lag, messages in and partitions show what Kafka
      itself says, or nothing
  logs:
    cluster: K1
    minutes: 12
    converge: true
    affected_by:
      [playbooks/logs.yml, roles/kafka_logs/*, roles/log_shipper/*, roles/mtail/*, plugins/module_utils/_logs/*, plugins/module_utils/_log_shipping/*]
    shows: >-
      with a search server: every event of every node is one document, with its fields and time; stack traces are whole; an outage, kills
      and rotation in a storm lose and double nothing; password, TLS, refusals in words; switched off it is gone; log events are
      counted, and the playbook `logs` collects them
  balance:
    cluster: K1
    minutes: 13
    converge: true
    affected_by:
      [playbooks/balance.yml, playbooks/topics.yml, roles/kafka_balance/*, roles/kafka_topics/*, plugins/module_utils/_balance/*,
       plugins/module_utils/_topics/*]
    shows: >-
      with a fourth broker: topics lie over all racks, every mistake is refused, 1,000 of them are unchanged in 5 s; a topic is created while
      a broker is down; skew is named, also as metrics and alerts, and restored while messages flow; throttles that were left behind; every
      reason to refuse or stop; an interrupted move is reported, cancelled or resumed; a drain to zero replicas; a new broker is filled;
      no throttle is left; the doctor's command evens out a skewed load, and a second run moves nothing
  kafka39:
    cluster: K3
    minutes: 6
    affected_by: [roles/kafka/*, plugins/module_utils/_admin/*, plugins/module_utils/_config/*, plugins/module_utils/_logging/*]
    shows: >-
      Kafka 3.9.2, 1 + 1 on Java 17: tools, metrics, second run; the doctor, the lag exporter and the load test work;
      levels are set and read back live, pending ones named, a stopped broker
      skipped, new log files come by a gated restart; drift is repaired, a storm of TRACE stays within its bound, temporary levels end where
      the process was paused; log events are counted and found; three nodes with IPv6 addresses serve beside the broker; the only controller
      loses its disk for good, and gets its metadata back from the broker, which serves all the time
  combined:
    cluster: K2
    minutes: 9
    fresh: true
    affected_by:
      [galaxy.yml, roles/kafka_preflight/*, plugins/module_utils/_preflight/*, plugins/module_utils/_host/*,
       plugins/module_utils/_steps/kafka_storage.py]
    shows: >-
      the collection installed from its tarball: each playbook says in words what it finds on blank hosts; a first start that is killed
      again and again ends in one cluster with its first ids; a silent node stops it; lost mounts, foreign, wiped and unexpected disks, and
      two cluster ids are refused; a replaced disk is formatted once confirmed; one new broker joins by `--limit`
  secure:
    cluster: K5
    minutes: 17
    affected_by:
      [playbooks/certificates.yml, playbooks/*_authority.yml, playbooks/reboot.yml, roles/kafka_tls/*, roles/kafka_users/*,
       plugins/plugin_utils/_authority.py, plugins/module_utils/_access/*]
    shows: >-
      TLS, logins and ACLs from the first start: a second run changes nothing; strangers stay out and are counted; monitoring programs and
      the JMX exporter answer only each other; a user may do what is declared and nothing else; users, passwords and quotas change live;
      no password is in an output, a log or a process list; clients log in with certificates too;
      a removed user takes no other one along; certificates are renewed
      without a restart, the certificate authority is replaced in three rolls, one of them killed,
      and hosts are rebooted, all while messages flow, and none is lost; the way out of an expired authority keeps messages and users
  five_controllers:
    cluster: K4
    minutes: 9
    fresh: true
    affected_by: [roles/kafka_roll/*, plugins/module_utils/_rolling/*, plugins/module_utils/_planning/bootstrap_servers.py]
    shows: >-
      five controllers, the host of one is frozen: the roll of the others goes on, and the run ends with an error; the last controller that a
      broker knows moves or leaves only after that broker's restart, and the broker finds the next active one
  one_host:
    cluster: K40
    minutes: 4
    affected_by: [inventories/one_host/*, roles/kafka_uninstall/*, plugins/module_utils/_logging/*, plugins/module_utils/_inventory/components.py]
    shows: >-
      Kafka and the monitoring run on one host, whose log files are sized for a file system of 6.8 GiB; JSON logs are switched on and off
      without a restart; the advice of the alert about a scrape near its sample limit works; an uninstall keeps what the monitoring needs
  tuning:
    cluster: K44
    minutes: 9.5
    affected_by: [plugins/module_utils/_tuning/*, plugins/module_utils/_planning/chosen_values.py]
    shows: >-
      the nodes of a new cluster use the heap and the properties that the plan explains; a consumer reads from its own rack; only the node whose
      memory has changed restarts; a value that was set by hand stays; a cluster with the old defaults keeps them until `kafka_tuning` says
      otherwise, and loses no message in the switch
  machine:
    cluster: K50
    minutes: 45
    only_long: true
    affected_by: [tools/hosts/machine.sh, tests/lab/machine.py]
    shows: >-
      the first run sets up the default heap and our kernel settings without a false warning; a second run changes nothing; `reboot` keeps all
      messages; without its data disk, Kafka does not start, `site` refuses, and nothing is written below the mount point; a wrong clock raises its
      alert; after a power cut during writes, all services come back by themselves, with every flushed message; after a power cut during a run,
      every file is whole, and the next run finishes
  upgrade:
    cluster: K6
    minutes: 9
    fresh: true
    affected_by: [playbooks/upgrade.yml, playbooks/finalize.yml, roles/kafka_features/*, packaging/catalogue.yml, plugins/module_utils/_planning/upgrade*]
    shows: >-
      an old client stops the upgrade;
      three nodes go from the oldest Kafka to the newest while messages flow, and none is lost: killed in the middle, log levels and status
      work with both versions, the quorum's leader may die, a node that comes up during a run fails it,
      and the next run goes on; back and forth again; a forgotten broker blocks the new
      features until it is removed; they are finalized when told, and then a rollback is refused
  migrate:
    cluster: K7
    core: middle
    minutes: 15
    affected_by: [playbooks/security.yml, plugins/module_utils/_config/listeners.py, plugins/module_utils/_preflight/security.py]
    shows: >-
      a running cluster of Kafka 3.9.2 gets TLS, logins and ACLs in three rolls, two of them killed, and loses them again, while librdkafka,
      Java with transactions and Python with a consumer group
      send with and without TLS: no message is lost, and connected clients are not cut off unasked
  lifecycle:
    cluster: K8
    core: oldest
    minutes: 13.5
    fresh: true
    affected_by:
      [playbooks/remove.yml, playbooks/replace.yml, playbooks/uninstall.yml, roles/kafka_removal/*, roles/kafka_uninstall/*,
       plugins/module_utils/_preflight/cluster_identity.py]
    shows: >-
      on Kafka 3.9.2, while messages flow and none is lost: two nodes join a running cluster, and no other node restarts; the next run
      finishes a killed one; a node with lost disks is replaced; a broker with the last copy in sync never starts empty; two nodes leave,
      the leader among them, and one is added again;
      a controller moves to another address, two at once are refused
  recover:
    cluster: K9
    minutes: 4.5
    affected_by: [playbooks/backup.yml, playbooks/recover_quorum.yml, roles/kafka_backup/*, roles/kafka_recovery/*, plugins/module_utils/_recovery/*]
    shows: >-
      a backup, which only root can read, makes deleted topics and users again; two of three controllers lose their disks for good while
      messages flow: runs that are killed at five points are finished by the next, voters and topics are the same, and no message is lost
  adopt:
    cluster: K10
    minutes: 16.5
    fresh: true
    affected_by: [playbooks/adopt.yml, roles/kafka_adoption/*, plugins/module_utils/_adoption/*]
    shows: >-
      three nodes of Kafka 3.9.2, set up by hand with their own units, user and paths: their inventory is written without their password, and
      the plan changes nothing; a node that does not start returns to its old unit; a killed run and the next one take over all nodes while
      messages flow, and none is lost; the next run changes nothing; after an upgrade to 4.x, the static quorum becomes dynamic, and no message
      is lost; one combined node of Kafka 4.x with a dynamic quorum, and a dedicated controller and broker of 3.9.2, are taken over too;
      the hosts have a JMX agent, a node exporter, `/opt/kafka` as a link or a folder, and a secret in `/etc/kafka`, which stays closed; the
      exported topics change nothing; the nodes restart after the old installation is deleted
  found:
    cluster: K27
    minutes: 15.5
    long_minutes: 11
    fresh: true
    affected_by:
      [plugins/module_utils/_adoption/*, plugins/module_utils/*/*found*.py, plugins/module_utils/_config/links.py,
       plugins/module_utils/_host/key_stores.py, plugins/modules/internal/kafka_rights_info.py, tests/lab/old_clusters.py,
       tests/lab/takeover.py]
    shows: >-
      two secured clusters, one with JKS stores and PLAIN, are taken over as they are, while
      librdkafka, Java and Python send and lose nothing; a node returns to its old unit, and a killed run is finished; what was forbidden stays
      forbidden, and what was open stays open; the daily playbooks, an upgrade and the lag exporter work; no secret leaves its host;
      *long:* a third, with PKCS#12 and PEM stores, SCRAM and client certificates, is taken over; a lost broker is replaced, and controllers are added
  logins:
    cluster: K26
    minutes: 14.5
    fresh: true
    affected_by:
      [plugins/module_utils/_config/oauth*.py, plugins/module_utils/_config/security.py, plugins/module_utils/_access/*,
       plugins/module_utils/_inventory/security_logins.py, plugins/modules/internal/kafka_certificate_reload.py, roles/kafka_users/*, tests/lab/issuer.py]
    shows: >-
      a running cluster gets both SCRAMs, PLAIN and OAuth; on Kafka 3.9 and 4, only signed tokens for this cluster are accepted; a removed user
      loses all logins; no node stops while the issuer is down; a listener has its own address and certificate, which is renewed without a
      restart; librdkafka, Java and Python lose nothing in a roll and an upgrade; a user who is deleted from the inventory is named, and each
      password, mechanism, listener and super user that was ended is tried and fails
  alone:
    cluster: K17
    minutes: 6.5
    fresh: true
    affected_by:
      [README.md, docs/monitor_existing_cluster.md, playbooks/monitoring.yml, playbooks/stages/*_external.yml, roles/kafka_external/*, roles/*_exporter/*,
       roles/mtail/*, roles/kafka_preflight/tasks/components.yml, plugins/module_utils/_preflight/external.py]
    shows: >-
      `docs/monitor_existing_cluster.md` works word for word on a Kafka with its own unit, user, paths, TLS, logins and ACLs: Prometheus has its
      metrics, lag and
      log events, no alert fires falsely, its process and files are untouched, and a second run changes nothing; the play in the README of each
      host and monitoring role works on a bare host, also in check mode and a second time
  clusters:
    cluster: K11
    minutes: 5
    affected_by: [playbooks/*.yml, plugins/module_utils/_model/*, plugins/module_utils/_inventory/cluster_topology.py]
    shows: >-
      one run sets up two clusters, and every playbook copes with both; clients of one log in with certificates;
      a change that the first one cannot start with is rolled back there,
      and does not reach the second; a cluster is changed while the other one cannot be reached
  default:
    cluster: K12
    minutes: 4
    affected_by: [.config/molecule/*, molecule/shared/*, tools/containers, tools/image, tools/prepare]
    shows: >-
      what `molecule test` runs: set-up, Molecule's check of idempotence, a message, and a scrape of every node
  getting_started:
    cluster: K13
    minutes: 4
    fresh: true
    affected_by:
      [README.md, docs/getting_started.md, plugins/callback/*, plugins/plugin_utils/_output.py, plugins/module_utils/_run/closing.py,
       tools/requirements.txt]
    shows: >-
      the README's quick start and `docs/getting_started.md` work word for word, from the tarball: first start, vault, first message,
      log level; on the newest ansible-core, as a user who is not root; the output is short and readable, and ends with what an application needs
  alerting:
    cluster: K14
    minutes: 10
    affected_by: [roles/alertmanager/*, roles/prometheus/*, roles/monitoring/*, roles/kafka_exporter/*, plugins/module_utils/_steps/systemd_units.py]
    shows: >-
      two monitoring hosts send an alert once, also while one of them is stopped; a service that ends at every start fails every run; a proxy
      serves Prometheus and Alertmanager under a path; another Prometheus receives the remote write; a rejected rule or receiver changes nothing;
      `monitoring_tls` is switched off and on
  accidents:
    cluster: K15
    minutes: 29.5
    fresh: true
    affected_by:
      [playbooks/remove.yml, playbooks/replace.yml, playbooks/uninstall.yml, playbooks/recover_partitions.yml, roles/kafka_removal/*,
       roles/kafka_uninstall/*, roles/kafka_recovery/*, plugins/module_utils/_guard/*, plugins/module_utils/_recovery/*,
       plugins/module_utils/_steps/kafka_storage.py]
    shows: >-
      brokers come back by themselves however late their quorum is, and `site` starts that quorum;
      after a power failure with a dead disk, the empty broker is refused and the best copy is elected; the first broker is drained before it
      stops; a requested restart continues; comments restart nothing; random operations and accidents; an uninstall keeps the data; no
      acknowledged message is lost
  full_disks:
    cluster: K42
    minutes: 15
    long_minutes: 15
    fresh: true
    affected_by:
      [playbooks/free_space.yml, roles/kafka_free_space/*, plugins/module_utils/_space/*, plugins/module_utils/_topics/free_space.py,
       plugins/module_utils/_steps/disk_reserve.py, plugins/module_utils/_preflight/space.py, tests/lab/flood.py]
    shows: >-
      when a producer has filled all disks and goes on, the doctor and `site` name the topic, and `free_space` leads back to a healthy cluster with
      its reserve; the brake stops the producer while reading and committing go on, and restores the quotas; a brake that leaves the inventory is
      lifted; no other topic loses a message; *long:* `free_space` also leads out after it was killed, and without a reserve; one full disk of two
      restarts only its node
  disks:
    cluster: K24
    minutes: 22
    long_minutes: 20
    fresh: true
    affected_by:
      [roles/kafka_start/*, roles/kafka_recovery/*, playbooks/stages/tasks/add_directories.yml, plugins/module_utils/_guard/*,
       plugins/module_utils/_recovery/*, plugins/module_utils/_host/hold.py, plugins/module_utils/_host/cut_copies.py,
       plugins/module_utils/_planning/di*.py,
       plugins/module_utils/_planning/roles.py, plugins/module_utils/_planning/starts.py, plugins/module_utils/_steps/kafka_directories.py]
    shows: >-
      by the commands that the runs print, while messages flow and none is lost: disks are swapped on one broker and on two, a dead one is
      dropped, a healthy one is emptied, and data and metadata move to other paths; two of three combined hosts are lost; *long:* combined
      nodes hand their votes to dedicated controllers; deleted and truncated copies do not lead; deleted segments are fetched again;
      `site` alone starts brokers that lack their last writes, also if they wait for each other;
      a higher `min.insync.replicas` is refused until the topics have enough replicas; when all controllers have new addresses, the doctor and
      the recovery say so
  release:
    cluster: K16
    minutes: 10
    fresh: true
    affected_by:
      [meta/*.yml, tools/record/releases.py, plugins/module_utils/_deprecated/*, plugins/module_utils/_steps/*, plugins/doc_fragments/*,
       playbooks/stages/exporter_ports.yml, roles/kafka/*]
    shows: >-
      today's `site.yml` on a cluster that commit 7d460eab has set up, while messages flow: none is lost, and only what the plan names
      restarts; its unfinished restart is continued, and its canary and firewall rules stay (skipped in a clone without that commit); the
      examples of the public plugins run word for word; old modules and entry points work and name their successors; a second cluster does not
      move the lag exporter's port
  first_release:
    cluster: K30
    minutes: 8
    fresh: true
    affected_by: &stored [tools/record/releases.py, tests/lab/releases.py, plugins/module_utils/_steps/*, plugins/module_utils/_planning/*, roles/kafka/*]
    shows: >-
      today's `site.yml` on a cluster that the development build 66ae3f4 has set up, while messages flow: none is lost, only what the plan names restarts, and a
      second run changes nothing; the inventory relies on the old defaults, so the cluster stays without TLS and gets the newer patch of Kafka
  second_release:
    cluster: K31
    minutes: 7
    fresh: true
    affected_by: *stored
    shows: >-
      the same upgrade from the development build 99717142, whose certificate authority and logins stay valid; a switch to the built-in lag
      exporter and back interrupts no graph for more than a minute, and fires no alert
  release_0_2:
    cluster: K38
    minutes: 8
    fresh: true
    affected_by: *stored
    shows: >-
      the same upgrade from version 0.2.0, whose plug-in and OAuth keys still work after a restart; Prometheus keeps its history
  release_0_3:
    cluster: K43
    minutes: 5
    fresh: true
    affected_by: *stored
    shows: >-
      the same upgrade from version 0.3.0 restarts no node; the nodes get their reserve, and systemd no longer limits their starts
  connect_0_3:
    cluster: K46
    minutes: 7
    fresh: true
    affected_by: [tools/record/releases.py, plugins/module_utils/_connect/*, roles/kafka_connect/*, docs/upgrading.md]
    shows: >-
      the same upgrade for workers, connectors and mirrors of version 0.3.0 restarts only the connectors that the plan names, and loses no message;
      a mirror is then switched over; an earlier switch-over stays, and the commands in the manual find the messages that it has skipped
  found_0_2:
    cluster: K39
    minutes: 10
    fresh: true
    affected_by: *stored
    shows: >-
      the same upgrade for a secured cluster that version 0.2.0 has taken over: its stores, secrets and ACLs stay; once the warnings have been
      followed, the old installation can be deleted
  intermediate:
    cluster: K41
    minutes: 8
    fresh: true
    affected_by: [plugins/plugin_utils/_authority.py, plugins/plugin_utils/_chain.py, plugins/module_utils/_preflight/authorities.py]
    shows: >-
      an intermediate CA is replaced as the manual describes, under the same root and under another one, and no message is lost; a root that
      the nodes do not trust yet is refused
  doctor:
    cluster: K21
    minutes: 17
    affected_by:
      [playbooks/doctor.yml, playbooks/what_if.yml, roles/kafka_doctor/*, roles/kafka_what_if/*, plugins/module_utils/_doctor/*,
       plugins/module_utils/_admin/groups.py, plugins/module_utils/_host/journal.py]
    shows: >-
      the demo has no finding but its lagging group; for thirteen faults, two of them at once, the doctor's first finding names the cause and
      the host; no planted secret is in the bundle; what `what_if.yml` predicts for a rack is what Kafka reports when it has died
  applications:
    cluster: K25
    minutes: 20
    long_minutes: 28.5
    fresh: true
    affected_by:
      [templates/rules/consumers.yml, templates/rules/offsets.yml, plugins/module_utils/_doctor/*, plugins/module_utils/_admin/groups.py,
       plugins/module_utils/_admin/commit_log.py, plugins/module_utils/_admin/transactions.py, plugins/module_utils/_host/group_probe.py,
       plugins/module_utils/_monitoring/*_policies.py, tests/lab/programs/Applications.java]
    shows: >-
      at twenty times the usual pace, with Kafka Streams, transactions, a compacted topic, a batch job, manual assignment, the new protocol, a
      share group and an abandoned group: no critical alert is pending, and the doctor finds no problem; each application that stops has its
      alert and its finding; *long:* a transaction, a denial, quotas, rebalances, garbage collection, a damaged segment and a throttle each come first
  slow:
    cluster: K34
    minutes: 27
    long_minutes: 11.5
    affected_by:
      [plugins/module_utils/_doctor/*, plugins/module_utils/_usage/*, plugins/module_utils/_load_test/*, roles/kafka_load_test/*,
       templates/rules/producers.yml, templates/jmx/*]
    shows: >-
      when a node is short of a resource or a client is turned away, the doctor's first finding names cause and place, and a healthy cluster has
      no finding; `load_test` names a throttled broker, stops when other topics suffer, and leaves nothing behind; *long:* a healthy
      cluster has no finding in four more runs; a controller that keeps pausing is named
  canary:
    cluster: K22
    minutes: 6.5
    affected_by:
      [playbooks/stages/set_up_canary.yml, playbooks/stages/tasks/take_turn.yml, roles/kafka_canary/*, roles/kafka_roll/*,
       plugins/module_utils/_canary/*, plugins/module_utils/_admin/client.py, plugins/modules/internal/kafka_canary*, templates/rules/canary.yml]
    shows: >-
      the canary writes, reads and commits with rights to one topic, and is in no graph of messages or lag; with one broker's port for clients
      blocked, the alert names that broker and the stage, and a rolling restart stops; a broker that leads nothing is not probed until a run gives it
      a partition; switched off it is gone, and no node restarts
  full:
    cluster: K32
    minutes: 11.5
    long_minutes: 25
    affected_by:
      [roles/kafka_exporter/*, plugins/module_utils/_lag/*, plugins/module_utils/_admin/client*, plugins/module_utils/_admin/groups.py,
       templates/rules/availability.yml, roles/kafka/files/kafka-probe, templates/rules/offsets.yml, tests/lab/full.py,
       plugins/module_utils/_doctor/*, plugins/module_utils/_topics/*]
    shows: >-
      4,000 new partitions accept writes as soon as `site` ends;
      with 1,000 topics, 400 users and 600 groups, every offset of the built-in lag exporter equals that of `kafka-consumer-groups`; it reads
      classic, consumer and share groups; odd names stay text; a silent broker costs only its own partitions and groups; it names a wrong password
      and keeps trying; of three nodes whose scrapes time out, only a frozen one pages;
      the doctor names one stalled group first, prints a hundred as one finding, and fails if a broker does not answer; graphs and the
      first run stay short; the plan's advice about Prometheus' size works; *long:* one stalled group fires one alert
  systems:
    cluster: K23
    minutes: 12
    fresh: true
    affected_by:
      [plugins/module_utils/_firewall/*, plugins/module_utils/_host/operating_systems.py, plugins/module_utils/_host/packages.py,
       plugins/module_utils/_preflight/firewall.py, plugins/module_utils/_preflight/system.py, plugins/module_utils/_steps/firewall_rules.py,
       plugins/action/internal/system_packages.py, playbooks/stages/close_ports.yml, roles/kafka_firewall/*, tools/hosts/*, tools/hosts/host_images.py]
    shows: >-
      the preflight names wrong packages, `noexec` and closed ports at once; check mode, a first run and a second one work with dnf and behind
      firewalls; a stranger reaches only the clients' port; a roll moves that port; a node joins, is not cut off when it is forgotten, and takes its
      rules along when it leaves; after an uninstall the firewalls are as they were
  racks:
    cluster: K28
    minutes: 19
    long_minutes: 22
    fresh: true
    affected_by:
      [playbooks/stages/change.yml, playbooks/stages/tasks/*, roles/kafka_roll/*, plugins/module_utils/_rolling/*,
       plugins/filter/internal/*batch*.py, plugins/modules/internal/kafka_restart_batches.py]
    shows: >-
      nine brokers in three racks restart in four turns while messages flow, and none is lost; a topic inside a rack splits the batch, even if
      it is created after the plan; a broker that cannot start is rolled back alone, on three versions of ansible-core; an unreachable
      one stops the run; a run that is killed inside a batch is finished by the next; *long:* without batches, they take nine turns;
      an upgrade and two steps towards TLS take four turns each
  tiered:
    cluster: K29
    minutes: 11.5
    fresh: true
    affected_by:
      [plugins/module_utils/*/*tiered_storage.py, plugins/module_utils/_inventory/host_plugins.py, plugins/module_utils/_artifact/*,
       plugins/module_utils/_host/java_options.py, templates/rules/tiered_storage.yml, roles/kafka/*]
    shows: >-
      a running cluster of Kafka 3.9.2 gets plug-ins and tiered storage; messages that have left the brokers' disks are read back, also after an
      upgrade to 4.x; a wrong digest and JVM options that Java refuses stop no node; a plug-in that Kafka cannot load is rolled back; when copying
      fails, the alert fires and the panels show it; no node stops while a file of its start is missing; a revert is refused, and the printed
      commands switch tiered storage off under traffic, with only the confirmed loss
  connect:
    cluster: K35
    minutes: 14.5
    long_minutes: 10.5
    affected_by: [plugins/module_utils/_connect/*, roles/kafka_connect/*, templates/*/connect.yml]
    shows: >-
      every row goes from PostgreSQL through Debezium into a file, through a roll, a killed run, a killed worker, a database restart and new
      passwords; a bad config and a worker that cannot start are rolled back; only workers reach the REST API; no password is in an output, a log or a
      topic; a failed task is named and restarted; a deleted connector keeps its offsets; *long:* a broken plug-in is rolled back; fifty
      connectors come through a roll
  manuals:
    cluster: K45
    minutes: 13
    affected_by:
      [plugins/module_utils/_connect/connector_rights.py, plugins/module_utils/_connect/command.py, plugins/module_utils/_connect/offsets.py,
       plugins/module_utils/_inventory/host_plugins.py, docs/neighbors.md]
    shows: >-
      Debezium for MariaDB reads its schema history back with the rights that the run grants; its driver comes from a repository with a login, and works
      only beside it; heartbeats, a dead letter queue and exactly-once get their rights; a secret in a config stays out of output and topics;
      kafka-connectors shows a trace, restarts a task, and resets, moves and restores offsets after a confirmation, also if they name a secret; a killed
      reset keeps them; a Streams application and a console's requests work with the rights in the manual
  mirror:
    cluster: K36
    minutes: 23
    long_minutes: 15
    affected_by:
      [plugins/module_utils/_connect/*, plugins/module_utils/_switch_over/*, roles/kafka_switch_over/*, plugins/module_utils/_admin/codecs.py,
       plugins/module_utils/_admin/batches.py, plugins/module_utils/_admin/mirror_node.py]
    shows: >-
      only committed messages are copied; a mirror that may not read raises an alert; no consumer skips a message in a planned switch-over, a killed
      one, one from Kafka 3.9 on ZooKeeper, or one from a dead source; a shorter retention on the target needs a confirmation; a lost, trimmed, replaced or
      overtaken copy, a foreign write and a rejected message are named and mended, in all four codecs; a source that returns is fenced, and a mirror
      that is declared again moves no group; *long:* a prefix, a cancelled switch-over, one without a ledger, the way back, and 1,000 topics
  workers:
    cluster: K37
    minutes: 12
    long_minutes: 14
    fresh: true
    affected_by: [roles/kafka_connect/*, roles/kafka_uninstall/*, playbooks/replace_authority.yml, plugins/module_utils/_firewall/*]
    shows: >-
      two workers of Kafka 3.9.2 run a mirror behind firewalls; no message is missing after a new certificate or CA, an upgrade, or an uninstall and a new
      set-up; either worker resets a sink's offsets, but not a mirror's; *long:* the authorities of both clusters are replaced, but only while the
      workers keep up; two clusters mirror all topics to each other
