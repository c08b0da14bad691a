# One node. kubernetes.sh fills in its id and the image. Each node has a StatefulSet of its own, so that it gets only its own key,
# and so that a node with a lost volume can be replaced by one with a new id.
---
# The address of the node. It works before the node is ready, because the nodes need each other to get ready.
apiVersion: v1
kind: Service
metadata: {name: holdfast-__ID__, labels: {app: holdfast, node: __ID__}}
spec:
  publishNotReadyAddresses: true
  selector: {app: holdfast, node: __ID__}
  ports:
    - {name: raft, port: 7101}
    - {name: grpc, port: 7201}
    - {name: http, port: 7301}
    - {name: dns-udp, port: 5300, protocol: UDP}
    - {name: dns-tcp, port: 5300, protocol: TCP}
---
# With 'OnDelete', a new image cannot restart all nodes at once. 'kubernetes.sh restart' takes them in turn.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: holdfast-__ID__, labels: {app: holdfast, role: node, node: __ID__}}
spec:
  serviceName: holdfast
  replicas: 1
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {app: holdfast, role: node, node: __ID__}}
  template:
    metadata:
      labels: {app: holdfast, role: node, node: __ID__}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
      topologySpreadConstraints:
        - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: holdfast, role: node}}}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: holdfast, role: node}}}
      containers:
        - name: node
          image: __IMAGE__
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          args: [node, --config, /etc/holdfast/node.yaml]
          env: [{name: HOLDFAST_NODE, value: __ID__}]
          envFrom:
            - configMapRef: {name: holdfast-members}
            # This exists only until the node has started once. Afterwards, the node refuses an empty volume.
            - configMapRef: {name: holdfast-__ID__-first-start, optional: true}
          ports:
            - {name: raft, containerPort: 7101}
            - {name: grpc, containerPort: 7201}
            - {name: http, containerPort: 7301}
            - {name: dns-udp, containerPort: 5300, protocol: UDP}
            - {name: dns-tcp, containerPort: 5300, protocol: TCP}
          # With a wrong port for DNS in its settings, the pod never becomes ready.
          startupProbe: {tcpSocket: {port: dns-tcp}, timeoutSeconds: 5, periodSeconds: 5, failureThreshold: 120}
          livenessProbe: {httpGet: {path: /livez, port: http, scheme: HTTPS}, timeoutSeconds: 5, failureThreshold: 6}
          # Not /readyz: a node without a leader must keep answering DNS. The pod holdfast-budget protects the majority.
          readinessProbe: {httpGet: {path: /readyz/dns, port: http, scheme: HTTPS}, timeoutSeconds: 5, periodSeconds: 5}
          # The load balancer needs a moment to stop sending queries here.
          lifecycle: {preStop: {exec: {command: [sleep, "10"]}}}
          resources: {requests: {cpu: "1", memory: 4Gi}, limits: {memory: 4Gi}}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /etc/holdfast, readOnly: true}
            - {name: certs, mountPath: /certs, readOnly: true}
            - {name: temporary, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: holdfast}}
        - {name: certs, secret: {secretName: holdfast-__ID__, defaultMode: 0440}}
        - {name: temporary, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
