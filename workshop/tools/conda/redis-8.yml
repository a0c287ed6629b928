channels:
  - conda-forge
dependencies:
  - redis-server=8.8
  - rabbitmq-server=4.2.5
