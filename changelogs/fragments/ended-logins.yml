---
security_fixes:
  - The password of a user who is declared with a token or a certificate is now disabled. It used to stay valid.
