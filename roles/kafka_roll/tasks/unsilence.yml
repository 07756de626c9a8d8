---
# The node is back. The silence continues for a minute, so that alerts can resolve.
- name: Unsilence | End the silence
  kraftops.kafka.alertmanager_silence:
    urls: "{{ __kafka_silencers }}"
    state: absent
    alerts: "{{ kafka_roll_silenced_alerts }}"
    matchers: {cluster: "{{ __kafka_cluster.name }}", instance: "{{ inventory_hostname }}"}
    grace: 60
  delegate_to: "{{ __kafka_silence_host }}"
  register: __kafka_unsilenced
  throttle: 5
  any_errors_fatal: false # otherwise Ansible silently ends the play, although the error is ignored
  ignore_unreachable: true
  failed_when: false
  ignore_errors: true # failed_when does not apply to Ansible's own errors, as on a full disk
  when: __kafka_silencers | length > 0
