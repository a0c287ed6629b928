channels:
  - conda-forge
dependencies:
  - valkey-server=9.1
  - rabbitmq-server=4.2.5
