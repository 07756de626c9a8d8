---
- when: prometheus_install | bool
  block:
    - name: Install Prometheus
      artifact_install: {component: prometheus, version: "{{ prometheus_version }}"}

    - name: Create the user prometheus
      account: {name: prometheus, home: "{{ prometheus_data_dir }}"}

- name: Write configuration, rules and targets
  vars:
    __prometheus_rules: "{{ __prometheus_rules }}"
    __prometheus_jobs: "{{ (__kafka_model | kraftops.kafka.scrape_targets(hostvars)).jobs }}"
    # In the folders of an existing Prometheus, this tells our files from the others.
    __prometheus_prefix: "{{ '' if prometheus_install | bool else 'kraftops-' }}"
  config_files:
    directories:
      - when: prometheus_install | bool
        block:
          - {path: /etc/prometheus}
          - {path: "{{ prometheus_data_dir }}", owner: prometheus, group: prometheus, mode: "0750"}
      - {path: "{{ prometheus_rules_dir }}"}
      - {path: "{{ prometheus_targets_dir }}"}
    files:
      - when: prometheus_install | bool
        block:
          - path: /etc/prometheus/prometheus.yml
            template: prometheus.yml.j2
            validate: "{{ __prometheus_home }}/promtool check config --syntax-only %s"
          - {path: /etc/systemd/system/prometheus.service, template: prometheus.service.j2}
      - {path: "{{ prometheus_targets_dir }}/kraftops-scrape.yml", template: scrape.yml.j2, when: not prometheus_install | bool}
      - loop: "{{ __prometheus_rules.files | dict2items }}"
        path: "{{ prometheus_rules_dir }}/{{ __prometheus_prefix }}{{ item.key }}"
        content: "{{ item.value }}"
        validate: "{{ __prometheus_home ~ '/promtool check rules %s' if prometheus_install | bool else '' }}"
      - loop: "{{ __prometheus_jobs | dict2items }}"
        path: "{{ prometheus_targets_dir }}/{{ __prometheus_prefix }}{{ item.key }}.json"
        content: "{{ item.value | to_nice_json(sort_keys=true) }}\n"
    absent_globs: ["{{ prometheus_rules_dir }}/{{ __prometheus_prefix }}*.yml", "{{ prometheus_targets_dir }}/{{ __prometheus_prefix }}*.json"]

- name: Run Prometheus
  when: prometheus_install | bool
  systemd_units:
    units:
      - {name: prometheus.service, files: ["{{ __prometheus_home }}/prometheus"], ready_url: "{{ __prometheus_url }}/-/ready"}

# Prometheus reloads changed targets automatically, but not its configuration and rules.
- name: Reload Prometheus
  when: prometheus_install | bool or prometheus_existing_unit | length > 0
  prometheus_reload:
    url: "{{ __prometheus_url }}"
    unit: "{{ prometheus_existing_unit }}"
    paths:
      - {block: [/etc/prometheus/prometheus.yml], when: prometheus_install | bool}
      - "{{ prometheus_rules_dir }}"
