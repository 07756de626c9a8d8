---
# Topics with state: absent that may be deleted with all their data; true for all of them. For use on the command line (-e).
kafka_topics_allow_delete: false
