---
security_fixes:
  - The password of a user who is declared with a token or a certificate is now disabled. It used to stay valid.
  - A new password also replaces the one that is stored for a SCRAM mechanism that has left the inventory.
  - The ``users`` playbook fails while brokers still accept a removed mechanism, listener or super user, and names the brokers that it could not check.
minor_changes:
  - "``keep_password: true`` declares an existing user and leaves its password unchanged."
  - "Runs name the users, ACLs and quotas that are not declared, and say how to remove them. An entry of ``kafka_acls`` can have ``state: absent``."
bugfixes:
  - The ``site`` playbook no longer fails when the listener on which it tries passwords gets another port, protocol or certificate.
  - "``state: absent`` also removes the quotas that a user has together with a client id."
