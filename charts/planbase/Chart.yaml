apiVersion: v2
name: planbase
description: Store, search and quote service for US health plans. Redis, RabbitMQ and Elasticsearch run outside the chart.
type: application
# `npm run generate` copies both from package.json.
version: 2.1.0
appVersion: 2.1.0
# The first version in which a preStop hook can sleep without a shell.
kubeVersion: '>=1.30.0-0'
