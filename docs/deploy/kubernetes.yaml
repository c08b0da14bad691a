# Three nodes on Kubernetes, each with a disk of its own. Before the first start, make the certificates and keep them as a secret:
#
#   holdfast certs init --cluster main
#   for i in 0 1 2; do holdfast certs node holdfast-$i --host holdfast-$i.holdfast,127.0.0.1; done
#   (umask 077; openssl rand -hex 32 > certs/cluster.secret)
#   kubectl create secret generic holdfast-certs --from-file=certs/ca.crt --from-file=certs/cluster.secret $(for i in 0 1 2; do
#     echo --from-file=certs/holdfast-$i.crt --from-file=certs/holdfast-$i.key; done)
#
# Once all nodes run, set 'initialise' to false: a node that lost its data must not start empty.
apiVersion: v1
kind: ConfigMap
metadata:
  name: holdfast
data:
  node.yaml: |
    cluster: main
    data: /data/store
    secret_file: /certs/cluster.secret
    initialise: true
    members:
      - {id: holdfast-0, raft: "holdfast-0.holdfast:7101", grpc: "holdfast-0.holdfast:7201", dns: "holdfast-0.holdfast:5300", http: "holdfast-0.holdfast:7301"}
      - {id: holdfast-1, raft: "holdfast-1.holdfast:7101", grpc: "holdfast-1.holdfast:7201", dns: "holdfast-1.holdfast:5300", http: "holdfast-1.holdfast:7301"}
      - {id: holdfast-2, raft: "holdfast-2.holdfast:7101", grpc: "holdfast-2.holdfast:7201", dns: "holdfast-2.holdfast:5300", http: "holdfast-2.holdfast:7301"}
---
# Gives each pod its name, also before it is ready: the nodes need each other to get ready.
apiVersion: v1
kind: Service
metadata:
  name: holdfast
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: holdfast}
  ports:
    - {name: raft, port: 7101}
    - {name: grpc, port: 7201}
    - {name: http, port: 7301}
---
# For resolvers: the pods that answer DNS, with or without a leader, and none on a dead machine.
apiVersion: v1
kind: Service
metadata:
  name: holdfast-dns
spec:
  selector: {app: holdfast}
  ports:
    - {name: dns-udp, port: 53, targetPort: 5300, protocol: UDP}
    - {name: dns-tcp, port: 53, targetPort: 5300, protocol: TCP}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: holdfast
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: holdfast}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: holdfast
spec:
  serviceName: holdfast
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 30
  selector:
    matchLabels: {app: holdfast}
  template:
    metadata:
      labels: {app: holdfast}
    spec:
      terminationGracePeriodSeconds: 30
      securityContext: {runAsNonRoot: true, runAsUser: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: holdfast}
      containers:
        - name: node
          image: holdfast
          env:
            - name: HOLDFAST_NODE
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: HOLDFAST_TLS_CERTIFICATE, value: /certs/$(HOLDFAST_NODE).crt}
            - {name: HOLDFAST_TLS_KEY, value: /certs/$(HOLDFAST_NODE).key}
            - {name: HOLDFAST_TLS_CA, value: /certs/ca.crt}
          ports:
            - {name: raft, containerPort: 7101}
            - {name: grpc, containerPort: 7201}
            - {name: http, containerPort: 7301}
            - {name: dns-udp, containerPort: 5300, protocol: UDP}
            - {name: dns-tcp, containerPort: 5300, protocol: TCP}
          startupProbe:
            httpGet: {path: /livez, port: http, scheme: HTTPS}
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /livez, port: http, scheme: HTTPS}
          readinessProbe:
            httpGet: {path: /readyz/dns, port: http, scheme: HTTPS}
          resources:
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /etc/holdfast, readOnly: true}
            - {name: certs, mountPath: /certs, readOnly: true}
            - {name: temporary, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: holdfast}}
        - {name: certs, secret: {secretName: holdfast-certs, defaultMode: 0440}}
        - {name: temporary, emptyDir: {}}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
