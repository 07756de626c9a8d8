---
# The claims in the order in which they run. `tools/test` plans its runs from this file, and `tools/test table` writes the table
# of README.md from it.
#
#   cluster   where it runs; claims with the same cluster share its containers
#   minutes   what the tests that are not marked `long` take on two cores with nothing else to do; without it, the whole claim is long
#   long      minutes: what the tests marked `long` add; turn: in which of nine runs in a row `make test` shows them
#   limit     minutes after which the claim is stopped
#   converge  true: the claim adds hosts to the shared cluster, so it sets the cluster up again
#   fresh     true: the claim is about a first start or a step with no way back, so each repetition needs new containers
#   core      oldest or newest: the end of the supported ansible-core that runs the claim's playbooks
#   shows     what a person may rely on

# Minutes after which a run ends by itself; CI kills it at 90. On a busy machine, a long claim that would not end in time is not begun, and named
# at the end; without any of the others, the run fails.
budget: 85

clusters:
  K1: {hosts: "`inventories/example`, Debian 13, with TLS, logins and ACLs", shared: true, minutes: 4}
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

claims:
  cluster:
    cluster: K1
    minutes: 4
    long: {minutes: 4, turn: 3}
    limit: 20
    shows: >-
      check mode works on bare hosts; `site.yml` gives a healthy, hardened, monitored cluster; a second run changes nothing, nor does
      each playbook alone; a monitoring host that fails ends no run; what a run must put back, list or refuse; three nodes with IPv6
      addresses serve beside a broker; the five graphs show a known load; *long:* plan, check mode and run agree on what differs; another
      port touches only its exporter
  log_levels:
    cluster: K1
    minutes: 6
    long: {minutes: 2, turn: 4}
    limit: 30
    shows: >-
      levels change live on all nodes step by step, are seen in the logs, and are back when removed; drift made with Kafka's own tool is
      found and repaired; a node that is down is skipped, one with another id and one that refuses at its step stop the run; temporary
      levels survive other runs and end by themselves; a storm of TRACE stays within its bound; *long:* declared
      levels outlast a gated restart
  change:
    cluster: K1
    minutes: 8
    long: {minutes: 15, turn: 2}
    limit: 45
    shows: >-
      a roll of 3 + 3 in order, under traffic, loses nothing and shows no secret; runs killed at three points are finished by the next;
      a crashed broker recovers its logs; *long:* plan, check mode and report agree; a second run is refused, a lock that nobody renews
      expires, a long turn renews it; a dynamic change touches no process; shortened retention is refused until confirmed; a node that
      cannot start gets its files back; maintenance, and a gate that says no; ill nodes go first
  monitoring:
    cluster: K1
    minutes: 10
    long: {minutes: 2, turn: 8}
    limit: 35
    shows: >-
      at twenty times the usual pace: rules count right, with two lag exporters too; every query of every panel has data of this cluster
      that moves under load, and what may be empty is provoked; alerts come and go (consumer, exporters, a full disk, leaders on one
      broker, a broker, a level left on) and reach their receivers; silences are narrow and end by themselves; what is killed comes back;
      other rules, targets and other people's stacks restart nothing; *long:* the controllers stop, one and all
  outage:
    cluster: K1
    long: {minutes: 19, turn: 1}
    limit: 40
    shows: >-
      while a broker is paused, killed and disconnected, and five minutes later, the graphs of lag, messages in and partitions show what Kafka
      itself says, or nothing
  logs:
    cluster: K1
    long: {minutes: 9, turn: 6}
    limit: 35
    converge: true
    shows: >-
      with a search server: every event of every node is one document, with its fields and time; stack traces are whole; an outage, kills
      and rotation in a storm lose and double nothing; password, TLS, refusals in words; switched off it is gone
  balance:
    cluster: K1
    long: {minutes: 10, turn: 4}
    limit: 35
    converge: true
    shows: >-
      with a fourth broker: topics lie over all racks, every mistake is refused, 1,000 of them are unchanged in 5 s; skew is named, also
      as metrics and alerts, and restored while messages flow; throttles that were left behind; every reason to refuse or stop; a killed
      execution is named, put back, seen through; a drain to zero replicas; a new broker is filled; no throttle is left
  kafka39:
    cluster: K3
    long: {minutes: 6, turn: 6}
    limit: 25
    shows: >-
      Kafka 3.9.2, 1 + 1 on Java 17: tools, metrics, second run; levels are set and read back live, pending ones named, a stopped broker
      skipped, new log files come by a gated restart; drift is repaired, a storm of TRACE stays within its bound, temporary levels end where
      the process was paused; log events are counted and found; three nodes with IPv6 addresses serve beside the broker; the only controller
      loses its disk for good, and gets its metadata back from the broker, which serves all the time
  combined:
    cluster: K2
    long: {minutes: 8, turn: 7}
    limit: 30
    fresh: true
    shows: >-
      the collection installed from its tarball: each playbook says in words what it finds on blank hosts; a first start that is killed
      again and again ends in one cluster with its first ids; a silent node stops it; lost mounts, foreign, wiped and unexpected disks, and
      two cluster ids are refused; a replaced disk is formatted once confirmed; one new broker joins by `--limit`
  secure:
    cluster: K5
    long: {minutes: 23, turn: 5}
    limit: 45
    shows: >-
      TLS, logins and ACLs from the first start: a second run changes nothing; strangers stay out and are counted; monitoring programs and
      the JMX exporter answer only each other; a user may do what is declared and nothing else; users, passwords and quotas change live;
      no password is in an output, a log or a process list; clients log in with certificates too;
      a removed user takes no other one along; certificates are renewed
      without a restart, the certificate authority is replaced in three rolls, one of them killed,
      and hosts are rebooted, all while messages flow, and none is lost; the way out of an expired authority keeps messages and users
  five_controllers:
    cluster: K4
    long: {minutes: 7, turn: 4}
    limit: 25
    shows: >-
      five controllers, the host of one is frozen: the roll of the others goes on, and the run ends with an error
  upgrade:
    cluster: K6
    long: {minutes: 8, turn: 7}
    limit: 45
    fresh: true
    shows: >-
      an old client stops the upgrade;
      three nodes go from the oldest Kafka to the newest while messages flow, and none is lost: killed in the middle, log levels and status
      work with both versions, the quorum's leader may die, and the next run goes on; back and forth again; a forgotten broker blocks the new
      features until it is removed; they are finalized when told, and then the way back is refused
  migrate:
    cluster: K7
    core: newest
    long: {minutes: 17, turn: 8}
    limit: 60
    shows: >-
      a running cluster of Kafka 3.9.2 gets TLS, logins and ACLs in three rolls, two of them killed, and loses them again, while librdkafka,
      Java with transactions and Python with a consumer group
      send with and without TLS: no message is lost, and connected clients are not cut off unasked
  lifecycle:
    cluster: K8
    core: oldest
    long: {minutes: 11, turn: 9}
    limit: 45
    fresh: true
    shows: >-
      on Kafka 3.9.2, while messages flow and none is lost: two nodes join a running cluster, and no other node restarts; the next run
      finishes a killed one; a node with lost disks is replaced; a broker with the last copy in sync never starts empty; two nodes leave,
      the leader among them, and one is added again;
      a controller moves to another address, two at once are refused
  recover:
    cluster: K9
    long: {minutes: 8, turn: 9}
    limit: 45
    shows: >-
      a backup, which only root can read, makes deleted topics and users again; two of three controllers lose their disks for good while
      messages flow: runs that are killed at five points are finished by the next, voters and topics are the same, and no message is lost
  adopt:
    cluster: K10
    long: {minutes: 14, turn: 3}
    limit: 45
    fresh: true
    shows: >-
      three nodes of Kafka 3.9.2, set up by hand with their own units, user and paths: their inventory is written without their password, and
      the plan changes nothing; a node that does not start returns to its old unit; a killed run and the next one take over all nodes while
      messages flow, and none is lost; the next run changes nothing; after an upgrade to 4.x, the static quorum becomes dynamic, and no message
      is lost; one combined node of Kafka 4.x with a dynamic quorum, and a dedicated controller and broker of 3.9.2, are taken over too
  clusters:
    cluster: K11
    long: {minutes: 5, turn: 7}
    limit: 25
    shows: >-
      one run sets up two clusters, and every playbook copes with both; clients of one log in with certificates;
      a change that the first one cannot start with is rolled back there,
      and does not reach the second; a cluster is changed while the other one cannot be reached
