---
minor_changes:
  - "``prometheus_alert_rules``, ``prometheus_alert_rules_files``, ``prometheus_scrape_configs`` and ``prometheus_remote_write`` add to
    the collection's own rules and jobs. promtool checks them before they are written, and diffs hide their secrets."
  - "``prometheus_external_url`` sets the address of Prometheus behind a proxy, and links in alerts follow ``grafana_root_url``."
  - An existing Prometheus may ask for a login (``prometheus_existing_user``, ``prometheus_existing_password``).
  - The check of the inventory warns that ``prometheus_content_dir`` replaces all of the collection's rules.
bugfixes:
  - With a path in their external URL, Prometheus and Alertmanager answered scrapes, alerts, silences and ready checks with status 404.
    Their own addresses now stay at ``/``, and another ``--web.route-prefix`` is refused.
  - A reload names the HTTP status that it got, instead of saying that the program does not answer.
  - An existing Prometheus is also reloaded when only its scrape jobs have changed.
