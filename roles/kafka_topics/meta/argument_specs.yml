---
argument_specs:
  main:
    short_description: Manages the topics of a cluster
    description:
      - Creates, extends, changes and deletes topics through one broker of the cluster; see P(kraftops.kafka.kafka_topics#module).
      - For users. It takes the lock of the cluster, as the playbook C(kraftops.kafka.topics) does.
    options:
      kafka_topics_allow_delete:
        description: Topics that may be deleted with all their data if they are declared absent; true for all of them. With several
          clusters, each as cluster:topic. For use on the command line (-e).
        type: raw
        default: false
