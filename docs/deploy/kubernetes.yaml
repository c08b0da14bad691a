# All of a cluster except its nodes, its secrets and its plan files. kubernetes.sh fills in the image, and applies this file.
# docs/tasks/kubernetes.md has the steps.
---
# The settings that all nodes share. A node reads them at its start.
apiVersion: v1
kind: ConfigMap
metadata: {name: holdfast, labels: {stage: settings}}
data:
  node.yaml: |
    cluster: main
    data: /data/store
    secret_file: /certs/cluster.secret
    tls: {certificate: /certs/tls.crt, key: /certs/tls.key, ca: /certs/ca.crt}
    listen: {raft: "0.0.0.0:7101", grpc: "0.0.0.0:7201", dns: "0.0.0.0:5300", http: "0.0.0.0:7301"}
    dns: {cookie_secret_file: /certs/cookie.secret}
---
# How planners, enactors and commands reach the nodes.
apiVersion: v1
kind: ConfigMap
metadata: {name: holdfast-callers}
data:
  HOLDFAST_SERVERS: holdfast:7201
  HOLDFAST_CA_FILE: /certs/ca.crt
  HOLDFAST_CERT_FILE: /certs/tls.crt
  HOLDFAST_KEY_FILE: /certs/tls.key
---
# Any node, for the first call of a client and for the console.
apiVersion: v1
kind: Service
metadata: {name: holdfast}
spec:
  clusterIP: None
  selector: {app: holdfast, role: node}
  ports: [{name: grpc, port: 7201}, {name: http, port: 7301}]
---
# The external address for resolvers. With 'Local', nodes see the client's address, which rules and rate limits need.
apiVersion: v1
kind: Service
metadata: {name: holdfast-dns}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  selector: {app: holdfast, role: node}
  ports:
    - {name: dns-udp, port: 53, targetPort: 5300, protocol: UDP}
    - {name: dns-tcp, port: 53, targetPort: 5300, protocol: TCP}
---
# Maintenance must leave a majority of the nodes. A node's pod is ready whenever it answers DNS, even if it does not replicate.
# So the budget counts a fourth pod, holdfast-budget, and allows an eviction only while all four are ready.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: holdfast}
spec:
  minAvailable: 3
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: holdfast}
    matchExpressions: [{key: role, operator: In, values: [node, budget]}]
---
# Without planners, no backend is checked.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: holdfast-planner}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: holdfast, role: planner}}
---
# A StatefulSet, because a planner needs the same name after a restart.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: holdfast-planner}
spec:
  serviceName: holdfast-planner
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 30
  selector: {matchLabels: {app: holdfast, role: planner}}
  template:
    metadata:
      labels: {app: holdfast, role: planner}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
      topologySpreadConstraints:
        - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: holdfast, role: planner}}}
      containers:
        - name: planner
          image: __IMAGE__
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          # List the networks of your backends. A backend outside of them is not checked, and so does not fail over.
          # If /plans is a git clone and not the ConfigMap, add: --branch, main
          args: [planner, /plans, --name, $(POD), --source, plans, --check-networks, "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16"]
          env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          envFrom: [{configMapRef: {name: holdfast-callers}}]
          resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 1Gi}}
          volumeMounts:
            - {name: plans, mountPath: /plans, readOnly: true}
            - {name: certs, mountPath: /certs, readOnly: true}
            - {name: temporary, mountPath: /tmp}
      volumes:
        - {name: plans, configMap: {name: holdfast-plans}}
        - {name: certs, secret: {secretName: holdfast-planner, defaultMode: 0440}}
        - {name: temporary, emptyDir: {}}
---
# Enactors keep no state.
apiVersion: apps/v1
kind: Deployment
metadata: {name: holdfast-enactor}
spec:
  replicas: 2
  selector: {matchLabels: {app: holdfast, role: enactor}}
  template:
    metadata:
      labels: {app: holdfast, role: enactor}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
      topologySpreadConstraints:
        - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: holdfast, role: enactor}}}
      containers:
        - name: enactor
          image: __IMAGE__
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          args: [enactor]
          envFrom: [{configMapRef: {name: holdfast-callers}}]
          resources: {requests: {cpu: 100m, memory: 512Mi}, limits: {memory: 512Mi}}
          volumeMounts:
            - {name: certs, mountPath: /certs, readOnly: true}
            - {name: temporary, mountPath: /tmp}
      volumes:
        - {name: certs, secret: {secretName: holdfast-enactor, defaultMode: 0440}}
        - {name: temporary, emptyDir: {}}
---
# A pod for running commands, with the administrator's certificate. It gets a new image before the nodes do.
apiVersion: apps/v1
kind: Deployment
metadata: {name: holdfast-admin, labels: {stage: commands}}
spec:
  replicas: 1
  selector: {matchLabels: {app: holdfast, role: admin}}
  template:
    metadata:
      labels: {app: holdfast, role: admin}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
      terminationGracePeriodSeconds: 1
      containers:
        - name: admin
          image: __IMAGE__
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          command: [sleep, infinity]
          envFrom: [{configMapRef: {name: holdfast-callers}}]
          resources: {requests: {cpu: 10m, memory: 512Mi}, limits: {memory: 512Mi}}
          volumeMounts:
            - {name: certs, mountPath: /certs, readOnly: true}
            - {name: temporary, mountPath: /tmp}
      volumes:
        - {name: certs, secret: {secretName: holdfast-admin, defaultMode: 0440}}
        - {name: temporary, emptyDir: {}}
---
# This pod is ready while any one node may stop. It counts in the disruption budget 'holdfast'.
apiVersion: apps/v1
kind: Deployment
metadata: {name: holdfast-budget}
spec:
  replicas: 1
  # A second pod would count in the budget too.
  strategy: {type: Recreate}
  selector: {matchLabels: {app: holdfast, role: budget}}
  template:
    metadata:
      labels: {app: holdfast, role: budget}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
      terminationGracePeriodSeconds: 1
      containers:
        - name: budget
          image: __IMAGE__
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          command: [sleep, infinity]
          envFrom: [{configMapRef: {name: holdfast-callers}}]
          readinessProbe: {exec: {command: [holdfast, cluster, may-stop]}, timeoutSeconds: 20, periodSeconds: 10, failureThreshold: 1}
          resources: {requests: {cpu: 250m, memory: 512Mi}, limits: {memory: 512Mi}}
          volumeMounts:
            - {name: certs, mountPath: /certs, readOnly: true}
            - {name: temporary, mountPath: /tmp}
      volumes:
        - {name: certs, secret: {secretName: holdfast-budget, defaultMode: 0440}}
        - {name: temporary, emptyDir: {}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: holdfast-backups}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
---
# A daily backup. Its principal has the role 'backup', which allows nothing else.
apiVersion: batch/v1
kind: CronJob
metadata: {name: holdfast-backup}
spec:
  schedule: 15 3 * * *
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A job that hangs would otherwise prevent all later ones.
      activeDeadlineSeconds: 3600
      template:
        metadata:
          labels: {app: holdfast, role: backup}
        spec:
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
          restartPolicy: Never
          containers:
            - name: backup
              image: __IMAGE__
              securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              args: [backup, save, --directory, /backups, --keep, "14", --timeout, 10m]
              envFrom: [{configMapRef: {name: holdfast-callers}}]
              # The command checks the backup by loading it, so it gets the memory of a node.
              resources: {requests: {cpu: 100m, memory: 4Gi}, limits: {memory: 4Gi}}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                - {name: certs, mountPath: /certs, readOnly: true}
                - {name: temporary, mountPath: /tmp}
          volumes:
            - {name: backups, persistentVolumeClaim: {claimName: holdfast-backups}}
            - {name: certs, secret: {secretName: holdfast-backup, defaultMode: 0440}}
            - {name: temporary, emptyDir: {}}
