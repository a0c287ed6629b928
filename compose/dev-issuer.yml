# FOR A TRIAL ONLY: an identity provider that gives any token to anyone. Add this file to COMPOSE_FILE, and set
# AUTH_ISSUER=http://issuer:9000.
x-role: &role
  # This provider has no TLS.
  environment: { AUTH_HTTP_ISSUER: '${AUTH_HTTP_ISSUER:-allow}' }

services:
  issuer:
    image: planbase-issuer:${PLANBASE_VERSION}
    build:
      context: ..
      target: issuer
      args: { BUN_VERSION: '${BUN_VERSION}' }
    deploy: { replicas: 1 }
    environment:
      ISSUER_URL: http://issuer:9000
      ISSUER_BROWSER_URL: http://127.0.0.1:9000
      ISSUER_API_URL: http://${API_ADDRESS}
      ISSUER_CLIENT_SECRET_FILE: /run/secrets/issuer_client_secret
    secrets: [issuer_client_secret]
    ports: ['127.0.0.1:9000:9000']
    mem_limit: 256m

  api:
    <<: *role
    depends_on:
      issuer: { condition: service_healthy }
  relay: *role
  search-consumer: *role
  history-consumer: *role
  cli: *role
