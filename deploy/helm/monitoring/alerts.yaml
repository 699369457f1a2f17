# Prometheus alerting rules for Actormesh. They assume a scrape interval of at most 30 s.
groups:
  - name: actormesh
    rules:
      # mesh_calls_total counts attempts, so a call that has failed is taken from mesh_calls_failed_total.
      - record: job_service:mesh_calls:rate2m
        expr: |
          sum by (job, service) (
            rate(mesh_calls_total{outcome="OK", caller!~"mirror@.*"}[2m]) or rate(mesh_calls_failed_total{caller!~"mirror@.*"}[2m])
          )

      - alert: ActormeshCallsFailing
        expr: |
          sum by (job, service) (rate(mesh_calls_failed_total{
            caller!~"mirror@.*",
            code!~"MESH-(REJECTED|CANCELLED|CALLER-LOST|INJECTED|FORBIDDEN|RATE-LIMIT)",
            code!~"MESH-(BAD-REQUEST|TOO-LARGE|ARGUMENT-FAILED|STREAM-UNREAD|IDEMPOTENCY-KEY-.*|REPLY-LOST)",
            code!~"MESH-(CALLER-LIMIT|QUEUE-FULL|OVERLOADED|NO-CREDIT|TOO-MANY-STREAMS|MOVING-LIMIT)"
          }[2m])) / job_service:mesh_calls:rate2m > 0.01
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls to {{ $labels.service }} are failing."
          description: Run meshctl check to find the cause.

      - alert: ActormeshCallsDenied
        expr: |
          sum by (job, service) (rate(mesh_calls_failed_total{code="MESH-FORBIDDEN", caller!~"(ingress|mirror)@.*"}[2m]))
            / job_service:mesh_calls:rate2m > 0.01
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The access rules of {{ $labels.service }} deny {{ $value | humanizePercentage }} of its calls, which come from inside the mesh."
          description: Run meshctl check to see the callers, and whether the rules differ between nodes.

      - alert: ActormeshServiceOverloaded
        expr: |
          sum by (job, service) (rate(mesh_calls_failed_total{
            caller!~"mirror@.*", code=~"MESH-(CALLER-LIMIT|QUEUE-FULL|OVERLOADED|NO-CREDIT|TOO-MANY-STREAMS|MOVING-LIMIT)"
          }[2m])) / job_service:mesh_calls:rate2m > 0.01
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Limits reject {{ $value | humanizePercentage }} of the calls to {{ $labels.service }}."
          description: Run meshctl check to see the limit and its largest holder.

      - alert: ActormeshIngressOverloaded
        expr: |
          sum by (job) (rate(mesh_ingress_limited_total[2m])) / sum by (job) (rate(mesh_ingress_requests_total[2m])) > 0.01
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The limits of the ingress reject {{ $value | humanizePercentage }} of its requests."
          description: Run meshctl check to see the limit.

      # Every node exports mesh_edges, which therefore identifies the jobs of a mesh.
      - alert: ActormeshNodeDown
        expr: up == 0 and on (job) max_over_time(mesh_edges[1d])
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Prometheus cannot scrape the node {{ $labels.instance }}."
          description: Check the node's process and log, and its admin port.

      # The links to a node that leaves are DRAINING and then CLOSED.
      - alert: ActormeshLinkDown
        expr: sum without (state) (mesh_link_state{state=~"DOWN|SILENT"}) > 0
        for: 3m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot call the node {{ $labels.peer }}."
          description: Check the peer, and that its link port is open. See meshctl nodes.

      # A node without a majority stays ready, so readiness probes do not reveal this state.
      - alert: ActormeshNoMajority
        expr: min by (job) (mesh_cluster_majority) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Nodes have no majority, so their singletons, entities and consumers are unavailable."
          description: Run meshctl check to see the missing nodes. Restart them, or run meshctl lost if they have stopped permanently.

      - alert: ActormeshDatabaseDown
        expr: min by (job) (mesh_state_database_up) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Nodes cannot use the database of their durable entities."
          description: Run meshctl check to see the database's error.

      - alert: ActormeshHeapNearlyFull
        expr: mesh_node_heap_retained_ratio > 0.9
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The heap of {{ $labels.instance }} stays nearly full after garbage collections."
          description: Take a heap dump and restart the node. If the dump shows no leak, raise -Xmx.

      - alert: ActormeshHandlerStuck
        expr: mesh_handlers_stuck > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "A handler of {{ $labels.service }}/{{ $labels.operation }} on {{ $labels.instance }} does not return."
          description: Run meshctl check to see its key and its stack.

      - alert: ActormeshThreadsStarved
        expr: mesh_node_threads_busy_seconds > 5
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The thread pool {{ $labels.threads }} of {{ $labels.instance }} starts no new tasks."
          description: The node's log names the services that occupy the threads.

      - alert: ActormeshHealthCheckFailing
        expr: mesh_health_check_passing == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The health check {{ $labels.check }} keeps {{ $labels.service }} out of rotation on {{ $labels.instance }}."
          description: Run meshctl endpoints to see the reason.

      - alert: ActormeshPanicMode
        expr: max by (job, service) (mesh_panic) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Too many endpoints of {{ $labels.service }} are failing to eject them all."
          description: Run meshctl check to find their common cause.

      # A certificate that is renewed regularly may always have less than a week left.
      - alert: ActormeshCertificateExpiring
        expr: |
          min by (job, certificate) (mesh_certificate_expiry_seconds) - time() < 7 * 86400
            unless max by (job, certificate) (changes(mesh_certificate_expiry_seconds[2d])) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The {{ $labels.certificate }} certificate expires in {{ $value | humanizeDuration }}."
          description: Replace its files. They are reloaded without a restart.

      - alert: ActormeshCertificateExpired
        expr: min by (job, certificate) (mesh_certificate_expiry_seconds) - time() < 3600
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The {{ $labels.certificate }} certificate has expired, or expires within an hour."
          description: Replace its files. New connections fail until you do.

      - alert: ActormeshCertificateReloadFailed
        expr: mesh_ingress_certificate_stale == 1 or mesh_cluster_certificate_stale == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot load its new certificate files."
          description: The node's log states the reason. The previous certificate stays in use.

      - alert: ActormeshConsumerFailing
        expr: max by (job, consumer) (mesh_consumer_failing_keys) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The consumer {{ $labels.consumer }} keeps failing to handle the events of {{ $value }} keys."
          description: Run meshctl consumers show to see the keys and their errors.

      - alert: ActormeshConsumerBehind
        expr: max by (job, consumer) (mesh_consumer_oldest_pending_seconds) > 300
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The consumer {{ $labels.consumer }} is {{ $value | humanizeDuration }} behind."
          description: Run meshctl consumers to see whether it is paused, failing or slow.

      - alert: ActormeshConsumerStopped
        expr: max by (job, consumer) (mesh_consumer_nodes) == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "No node runs the consumer {{ $labels.consumer }}, so its backlog only grows."
          description: Deploy the consumer, or run meshctl consumers retire.

      - alert: ActormeshRemindersOverdue
        expr: max by (job, service) (mesh_reminders_overdue) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} reminders of {{ $labels.service }} are overdue."
          description: Run meshctl entities reminders to see their errors.

      - alert: ActormeshMetricsFolded
        expr: increase(mesh_edges_folded_total[1h]) > 0
        for: 15m
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.instance }} no longer reports its calls by endpoint."
          description: Raise actormesh.telemetry.max-edges.
