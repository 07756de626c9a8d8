ancestor: null
releases:
  0.1.0:
    changes:
      breaking_changes:
      - A run in an AWX or CI job creates no CA; run ``create_authority`` first. ``adopt``
        refuses clusters with TLS, an authorizer, several listeners or NAT.
      - Confirmations such as ``kafka_confirm_data_loss`` count only on the command
        line or in a play, not in the inventory.
      - In ``kafka_log_file_size``, ``100MB`` is 100,000,000 bytes. Write ``100MiB``
        for 104,857,600.
      - Settings that cannot work are refused, such as ACLs that match nothing, permissions
        of an absent user, mapping rules that rename nodes, and one advertised address
        for several brokers.
      - The default lag exporter is scraped every 45 s instead of every 15 s.
      - The playbooks ``site`` and ``kafka`` create the topics of ``kafka_topics``
        that are missing. Remove those that should not exist.
      major_changes:
      - Adds, replaces and removes nodes, upgrades and downgrades Kafka, reboots hosts,
        and uninstalls a cluster.
      - Adopts running KRaft clusters that were set up in another way.
      - Backs up configuration and metadata, recovers a quorum whose majority has
        lost its disks, and brings back offline partitions from their best surviving
        copy.
      - Changes log levels live on all nodes, also for a limited time, and limits
        the disk space of Kafka's own logs.
      - Checks the inventory and the hosts before any change, and lists all problems
        at once.
      - Collects the logs of all nodes for an incident, counts log events, and ships
        logs to Elasticsearch or OpenSearch.
      - Installs exporters, Prometheus, Alertmanager and Grafana, or writes the files
        for existing ones, with dashboards and a runbook for every alert.
      - Installs software from the official addresses, a mirror or a folder, and verifies
        its checksums.
      - Manages declared topics, and evens out replicas, bytes and leaders with few
        moves.
      - Plans every change. Dynamic properties are set live; for other changes, nodes
        restart one at a time, when partitions and quorum can spare them, and are
        rolled back if they do not return.
      - Prints short output with the callback ``kraftops.kafka.short``, and ends a
        first start with what applications need to connect.
      - Refuses what would lose data or a node's identity, unless it is confirmed
        by name for that run. One guard decides for all playbooks.
      - Secures new clusters with TLS, SCRAM or client certificates, ACLs and quotas.
        Takes running clusters from plaintext to TLS, renews certificates without
        a restart, and replaces the CA.
      - Sets up Kafka 3.9 to 4.4 on Debian and Ubuntu, with dedicated or combined
        controllers, spread over racks. One inventory may hold several clusters, whose
        lag exporters get different ports automatically.
      release_summary: The first release. It turns an inventory into a secured, monitored
        Apache Kafka cluster in KRaft mode, and operates it. The porting guide is
        for inventories that were written for a development version.
    release_date: '2026-12-25'
  0.2.0:
    changes:
      breaking_changes:
      - Clusters with tiered storage, or on Amazon Linux, may need a rolling restart.
        The plan names the nodes.
      - The inventory check refuses two garbage collectors, and tiered storage that
        cannot work.
      - The threshold ``lag_ignored`` is 10 instead of 1, and many alert texts are
        reworded. Check routes that match on text or on the severity of consumer alerts.
      bugfixes:
      - A run fails if ``--limit`` or maintenance keeps it from doing what it was
        asked for, instead of succeeding without doing anything.
      - Alertmanager accepts Jira, VictorOps and Slack buttons, and a rejected configuration
        leaves the running one intact.
      - Consumer alerts are quiet for healthy applications, such as Kafka Streams
        and transactional ones.
      - No run starts a broker that would lead with a shorter copy than another replica
        has, which deleted messages on the other brokers.
      - Removing a logger from ``kafka_log_levels`` does not fail when Kafka 4 reloads
        its log configuration at the same moment.
      - The last controller that a broker knows is not removed or moved until that
        broker has restarted.
      major_changes:
      - A run can open its ports in firewalld and ufw. The RHEL family and Amazon
        Linux are implemented, but untested.
      - A run that is refused ends with the commands that lead out. Runs also drop,
        swap and move disks, and turn combined nodes into brokers.
      - Clients can log in with SCRAM-SHA-256, PLAIN and OAuth, and a listener can
        have its own certificate.
      - The playbook ``adopt`` takes over secured clusters as they are. The group
        ``kafka_external`` only monitors a cluster.
      - The playbook ``doctor`` names the cause of a fault and the next command, ``what_if``
        predicts the loss of a rack, and a canary tests every broker.
      - With ``kafka_roll_batch_size``, the brokers of a rack restart together. ``kafka_plugins``
        installs plug-ins, such as those for tiered storage.
      - You can add your own rules, scrape jobs, remote writes and dashboards. Consumer
        alerts follow ``kafka_consumer_policies``.
      release_summary: This release helps you find faults, gives refusals a way out,
        and works with what you already have. Inventories and stored data of version
        0.1.0 keep working. To upgrade, run ``plan`` and then ``site`` (docs/upgrading.md).
      security_fixes:
      - A user with ``state`` set to ``absent`` also loses a SCRAM-SHA-256 password
        that was set by hand.
      - Alertmanager's bearer tokens, TLS keys, AWS keys and proxy logins are not
        readable by other users. A diff of the upgrade shows their old lines one last
        time.
      - Errors quote no part of a secret, logins do not follow redirects to other
        servers, and backups leave out the key files of other installations.
    fragments:
    - 0.2.0.yml
    release_date: '2026-12-31'
  0.3.0:
    changes:
      breaking_changes:
      - A shorter compaction lag, or a shorter retention of tombstones or consumer
        offsets, needs ``kafka_confirm_data_loss``.
      - If a run warns about ``kafka_program_dir`` on a cluster that was taken over,
        follow the warning before you delete the old installation.
      - The alerts ``KafkaTopicWritesRejected``, ``KafkaScrapeNearLimit`` and ``KafkaAuthenticationFailures``
        are on by default.
      - The doctor exits with 2 if a node does not answer or the monitoring is down.
        ``users`` fails while brokers still accept a removed way to log in.
      bugfixes:
      - A node is stopped only if the files that it needs to start are there.
      - A run can create or change thousands of topics, and waits for their replicas.
        Slow scrapes no longer raise ``KafkaNodeDown``.
      - Removing tiered storage from the inventory is refused while a topic is tiered,
        instead of losing the remote messages.
      - The console consumer reads large topics over TLS about three times as fast.
      - The playbooks work with ansible-core 2.22, and with any ``strategy``.
      major_changes:
      - Hosts in the group ``kafka_connect`` run Kafka Connect, with connectors and
        mirrors. ``switch_over`` moves applications to a mirror's target.
      - Kafka and the monitoring fit on one host. You can also set TLS versions and
        cipher suites, and have Kafka 4 write JSON logs.
      - Large clusters get cheaper rules, graphs of at most 20 lines, shorter output,
        and an optional built-in lag exporter.
      - The doctor names a slow node and its cause, and explains rejected writes and
        connections. ``load_test`` measures throughput and headroom.
      - The playbook ``adopt`` also exports topics, users, ACLs and quotas, and works
        on hosts that already have a JMX agent or a node exporter.
      - When a setting leaves the inventory, the run says what stays behind (docs/undo.md).
      release_summary: This release is for clusters that are full, slow at times,
        or have a past. Inventories and stored data of earlier versions keep working.
        To upgrade, read docs/upgrading.md, and run ``plan`` and then ``site``.
      security_fixes:
      - A takeover keeps old secrets in ``/etc/kafka`` private, and runs warn where
        an earlier one has exposed them. ``uninstall`` deletes former secrets too.
      - Backups no longer describe an ACL for a literal name such as ``orders*`` as
        a prefix. Check older backups before you restore their ACLs.
      - The password of a user who is declared with a token or a certificate is disabled.
        A new password also replaces that of a removed SCRAM mechanism.
    fragments:
    - 0.3.0.yml
    release_date: '2027-01-02'
  0.4.0:
    changes:
      breaking_changes:
      - Entries of ``host_sysctl`` and ``alertmanager_timings`` are added to the defaults
        instead of replacing them.
      - Mirrors compress with gzip, so their connectors restart once. ``site`` fails
        while a copy lacks messages, and prints the ways out.
      - More partitions for ``_schemas`` or ``__connect_configs`` need a confirmation.
        A heap that cannot hold the log cleaner's buffers is refused.
      - The playbook ``site`` keeps a reserve of 1 % on each of Kafka's file systems.
        Set ``kafka_disk_reserve`` to 0 to do without.
      - The playbooks ``balance`` and ``remove`` also plan by traffic. Set ``kafka_balance_traffic_seconds``
        to 0 to plan as before.
      bugfixes:
      - A broker that booted before its controllers could become the leader without
        its last writes. ``site`` now compares the copies first.
      - A power cut during a run no longer leaves empty programs, keys or backups.
      - A switch-over of version 0.3.0 could end without an error although a group
        skipped messages. This happened if the copy had been deleted or had lost messages,
        the source's topic had been created again, retention had overtaken the mirror,
        another producer had written to the copy, or the mirror ran again afterwards.
        Rewound groups, share and streams groups, and a source that was only partly
        lost were also at risk. If you have switched over, compare both topics before
        the source's retention ends. "Check a switch-over of version 0.3.0" in docs/upgrading.md
        has the commands.
      - The preflight and the alerts judge clocks under chrony correctly. Clusters
        can mirror all topics to each other. An intermediate CA may have any key identifier.
      major_changes:
      - Every warning has a name that ``kafka_acknowledged_warnings`` can silence.
        Downloads can have a login and bypass the proxy.
      - Kafka comes back by itself however late its quorum returns. After a power
        failure, ``site`` elects the longest copies if all disks are whole.
      - Mirrors compare their copies with the source, and ``switch_over`` places each
        group at the copy of its first unread message.
      - New clusters get a heap, threads and socket buffers that fit their hosts.
        Existing ones keep theirs until you set ``kafka_tuning`` to ``fit``.
      - The command ``kafka-connectors`` shows traces, restarts tasks and resets offsets.
        Connectors get their rights, and can have a separate driver.
      - The playbook ``free_space`` leads out of full disks, and the optional ``kafka_disk_brake``
        slows producers down before a disk is full.
      release_summary: This release is for real machines, which lose power and fill
        their disks, and for mirrors that you can trust. Inventories and stored data
        of earlier versions keep working, and no Kafka node restarts. To upgrade,
        read docs/upgrading.md, and run ``plan`` and then ``site``.
      security_fixes:
      - A ``*`` or a reserved name in ``consumer.override.group.id`` leads to no grant.
        A download passes no login on to another server after a redirect.
      - Private keys and tokens in a connector's config or a worker's properties become
        secret files, with one restart. Replace them, because earlier output and the
        config topic may contain them.
    fragments:
    - 0.4.0.yml
    release_date: '2027-01-10'
