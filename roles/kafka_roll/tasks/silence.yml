---
# A node is expected to be down briefly during its turn. The silence expires on its own, even if this run is killed.
- name: Silence | Silence the alerts of the node
  kraftops.kafka.alertmanager_silence:
    urls: "{{ __kafka_silencers }}"
    alerts: "{{ kafka_roll_silenced_alerts }}"
    matchers: {cluster: "{{ __kafka_cluster.name }}", instance: "{{ inventory_hostname }}"}
    seconds: "{{ kafka_roll_stall_timeout | int + (kafka_reboot_timeout | int if __kafka_reboot | default(false) else 0) }}"
    comment: "Restart of {{ inventory_hostname }} at its turn"
  delegate_to: "{{ __kafka_silence_host }}"
  register: __kafka_silence
  throttle: 5 # a whole batch uses one host, whose sshd limits the sessions that open at the same time
  # Unsilenced alerts are not a reason to stop a rolling restart.
  any_errors_fatal: false # otherwise Ansible silently ends the play, although the error is ignored
  ignore_unreachable: true
  failed_when: false
  ignore_errors: true # failed_when does not apply to Ansible's own errors, as on a full disk
  when: __kafka_silencers | length > 0

- name: Silence | Report that no alert is silenced
  ansible.builtin.debug:
    msg: >-
      {{ __kafka_silence.note | default(__kafka_silence_host ~ ': ' ~ __kafka_silence.msg | default('cannot be reached', true) ~
         ': no alert is silenced.') }}
  when:
    - __kafka_silencers | length > 0
    - __kafka_silence.note | default('unreachable') | length > 0
