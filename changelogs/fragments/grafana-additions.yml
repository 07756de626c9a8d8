---
minor_changes:
  - "``grafana_dashboard_files`` and ``grafana_datasources`` add dashboards and data sources to those of the collection. A dashboard that was
    exported for sharing gets its data sources and constants filled in. ``grafana_content_dir`` still replaces the collection's dashboards,
    and now says so in a warning."
  - Grafana gets the dashboard ``Kafka runbooks``, with one panel for each alert. The tables of alerts link to it unless
    ``prometheus_runbook_url`` is set.
  - Grafana logs in to Prometheus with ``grafana_prometheus_user`` and ``grafana_prometheus_password``, or else with
    ``prometheus_existing_user`` and ``prometheus_existing_password``.
bugfixes:
  - If Grafana accepts no login with a password, as with ``auth.basic.enabled`` set to false, a run no longer resets the administrator's
    password and then fails. It sets each new password once, and a warning says what is not checked.
  - Grafana's first page works if ``grafana_content_dir`` has no ``kafka-overview.json``.
  - A failed test of Grafana's data source names the HTTP status.
  - The dashboards and ``galaxy.yml`` no longer link to a repository that does not exist.
