# See docs/operate/kubernetes.md, and the files in examples/.
image:
  repository: planbase
  # Default: the chart's version. To pin a digest, write VERSION@sha256:….
  tag: ''
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# Any variable of docs/reference/settings.md, for every container. $(NAME) in a value stands for an entry of `secrets`.
# AUTH_ISSUER is required here; REDIS_URL, RABBITMQ_URL and ELASTICSEARCH_URLS here or in `secrets`.
settings:
  OUTDATED_INDEX: rebuild

# Variables from existing Secrets, for the four roles and for backups. For example:
#   REDIS_URL: { name: planbase-engines, key: redis-url }
secrets: {}

# An existing Secret with AUTH_CLIENT_ID and AUTH_CLIENT_SECRET, for `helm test` and `fetch`. These get all of its
# keys as variables, and nothing from `secrets`.
clientSecretName: ''

# The PEM certificates of private CAs, in an existing Secret or ConfigMap. Pods follow a change without a restart.
ca:
  secretName: ''
  configMapName: ''
  key: ca.crt

api:
  replicas: 2
  resources:
    # For all of HealthCare.gov's plans, request as much as the limit.
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 1536Mi }
  # How long a stopping pod keeps serving, so that load balancers can remove it first.
  drainSeconds: 5
  # Replaces `replicas`. Needs the metrics server.
  autoscaling:
    enabled: false
    minReplicas: 2
    maxReplicas: 8
    # Of the CPU request. A process uses about one core at most.
    cpuPercent: 200

relay:
  replicas: 2
  resources:
    requests: { cpu: 50m, memory: 256Mi }
    limits: { memory: 256Mi }

searchConsumer:
  replicas: 2
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 256Mi }

historyConsumer:
  replicas: 2
  resources:
    requests: { cpu: 50m, memory: 256Mi }
    limits: { memory: 256Mi }

service:
  port: 80
  annotations: {}

ingress:
  enabled: false
  className: ''
  host: ''
  # An existing Secret with the host's certificate.
  tlsSecretName: ''
  annotations: {}

# A PodMonitor and a PrometheusRule. Needs the Prometheus Operator.
prometheus:
  enabled: false
  # The labels by which your Prometheus selects both.
  labels: {}

# Backs up on a schedule, and before each upgrade to another image.
backup:
  enabled: false
  schedule: 0 3 * * *
  # An existing PersistentVolumeClaim.
  claimName: ''
  resources:
    requests: { cpu: 100m, memory: 512Mi }
    limits: { memory: 512Mi }

# Imports the plans that CMS publishes, and its corrections, on a schedule.
fetch:
  enabled: false
  schedule: 0 5 * * 1
  # For example: [2027, --state, TX]
  args: []
  resources:
    requests: { cpu: 500m, memory: 1Gi }
    limits: { memory: 2Gi }

# What `helm test` runs.
verify:
  # For example: [--org, example.com]
  args: []
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 256Mi }

# For every pod.
pod:
  labels: {}
  annotations: {}
  serviceAccountName: ''
  priorityClassName: ''
  nodeSelector: {}
  tolerations: []
  affinity: {}
  # On OpenShift, which assigns the IDs itself, set the first three to null.
  securityContext:
    runAsUser: 65532
    runAsGroup: 65532
    fsGroup: 65532
    runAsNonRoot: true
    seccompProfile: { type: RuntimeDefault }
  # For settings that name a file, such as SITE_CONFIG.
  volumes: []
  volumeMounts: []
