channels:
  - conda-forge
dependencies:
  - python=3.13
  - pyiceberg=0.11.1
  - pyarrow=25.0.0
