# Values for the engines of engines.yaml, in the same namespace. docs/operate/kubernetes.md creates the other Secrets.
settings:
  REDIS_URL: redis://:$(STORE_PASSWORD)@store:6379
  # Elastic Cloud on Kubernetes names the Service NAME-es-http.
  ELASTICSEARCH_URLS: https://search-es-http:9200
  AUTH_ISSUER: https://login.example.com

secrets:
  STORE_PASSWORD: { name: store-password, key: password }
  # The RabbitMQ Cluster Operator creates NAME-default-user.
  RABBITMQ_URL: { name: broker-default-user, key: connection_string }
  ELASTICSEARCH_API_KEY: { name: search-api-key, key: encoded }

clientSecretName: planbase-client

# Elastic Cloud on Kubernetes creates NAME-es-http-certs-public.
ca: { secretName: search-es-http-certs-public, key: ca.crt }
