channels:
  - conda-forge
dependencies:
  - python=3.12
  - python-confluent-kafka=2.14.0
