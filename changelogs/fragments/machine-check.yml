---
minor_changes:
  - Before they begin, ``make demo`` and ``make test`` list everything that the machine lacks.
bugfixes:
  - One slow download server no longer makes ``packaging/stage.py`` build everything from source. ``KRAFTOPS_SOURCE`` chooses the source.
