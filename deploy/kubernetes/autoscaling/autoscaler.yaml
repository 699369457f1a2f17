apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: greeter
  labels: { app: greeter }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: greeter }
  # With three nodes, the mesh keeps its majority when one of them fails.
  minReplicas: 3
  maxReplicas: 9
  metrics:
    # The number of calls that a node is processing, averaged over two minutes. Set the target to the concurrency that
    # a node can sustain with acceptable latency. For CPU-bound services, use the number of CPUs per node.
    - type: Pods
      pods:
        metric: { name: mesh_calls_in_work }
        target: { type: AverageValue, averageValue: "2" }
  behavior:
    scaleUp:
      # Scale up gradually, because a new JVM must warm up before it can handle its share of the load.
      policies: [{ type: Pods, value: 2, periodSeconds: 60 }]
    scaleDown:
      # Remove one pod at a time, as in a rolling update.
      stabilizationWindowSeconds: 300
      policies: [{ type: Pods, value: 1, periodSeconds: 60 }]
