# Prometheus alerting rules for Actormesh. They assume a scrape interval of at most 30 s.
# The labels namespace and job identify a mesh, so every aggregation and join keeps both. The namespace may be absent.
groups:
  - name: actormesh
    rules:
      # mesh_calls_total counts attempts, so a call that has failed is taken from mesh_calls_failed_total.
      - record: job_service:mesh_calls:rate2m
        expr: |
          sum by (namespace, job, service) (
            rate(mesh_calls_total{outcome="OK", caller!~"mirror@.*"}[2m]) or rate(mesh_calls_failed_total{caller!~"mirror@.*"}[2m])
          )

      - alert: ActormeshCallsFailing
        expr: |
          sum by (namespace, job, service) (rate(mesh_calls_failed_total{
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
          sum by (namespace, job, service) (rate(mesh_calls_failed_total{code="MESH-FORBIDDEN", caller!~"(ingress|mirror)@.*"}[2m]))
            / job_service:mesh_calls:rate2m > 0.01
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The access rules of {{ $labels.service }} deny {{ $value | humanizePercentage }} of its calls, which come from inside the mesh."
          description: Run meshctl check to see the callers, and whether the rules differ between nodes.

      - alert: ActormeshServiceOverloaded
        expr: |
          sum by (namespace, job, service) (rate(mesh_calls_failed_total{
            caller!~"mirror@.*", code=~"MESH-(CALLER-LIMIT|QUEUE-FULL|OVERLOADED|NO-CREDIT|TOO-MANY-STREAMS|MOVING-LIMIT)"
          }[2m])) / job_service:mesh_calls:rate2m > 0.01
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Limits reject {{ $value | humanizePercentage }} of the calls to {{ $labels.service }}."
          description: Run meshctl check to see the limit and its largest holder.

      - alert: ActormeshIngressOverloaded
        expr: |
          sum by (namespace, job) (rate(mesh_ingress_limited_total[2m]))
            / sum by (namespace, job) (rate(mesh_ingress_requests_total[2m])) > 0.01
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The limits of the ingress reject {{ $value | humanizePercentage }} of its requests."
          description: Run meshctl check to see the limit.

      # Every node exports mesh_edges, which therefore identifies the jobs of a mesh.
      - alert: ActormeshNodeDown
        expr: up == 0 and on (namespace, job) max_over_time(mesh_edges[1d])
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Prometheus cannot scrape the node {{ $labels.instance }}."
          description: Check the node's process and log, and its admin port.

      - alert: ActormeshTargetsMissing
        expr: group by (namespace, job) (max_over_time(mesh_edges[1d])) unless on (namespace, job) up
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "All targets of the job {{ $labels.job }} have disappeared."
          description: Check the deployment and Prometheus's service discovery. If you have removed the mesh, silence this alert for a day.

      # An update and its rollback restart a node twice. The start time reveals a restart between two scrapes.
      - alert: ActormeshNodeFlapping
        expr: |
          (changes(up[30m]) >= 6 or changes(process_start_time_seconds[30m]) >= 3)
            and on (namespace, job, instance) up
            and on (namespace, job) max_over_time(mesh_edges[1d])
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has restarted or been down at least three times in 30 minutes."
          description: Check the exit code and the log of the node's previous process.

      - alert: ActormeshNodeNotReady
        expr: mesh_node_ready == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is running, but is not ready."
          description: The node's /health/ready states the reasons.

      # The excluded checks have their own alerts.
      - alert: ActormeshNodeWarning
        expr: mesh_node_warnings{check!~"majority|heap|stuck|routes|limits"} > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} reports a warning of the check {{ $labels.check }}."
          description: Run meshctl check to see the warning.

      - alert: ActormeshReloadFailed
        expr: mesh_ingress_routes_stale == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has rejected its changed configuration, and still uses the previous routes and access rules."
          description: Run meshctl check to see the reason, and correct the file.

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
        expr: min by (namespace, job) (mesh_cluster_majority) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Nodes have no majority, so their singletons, entities and consumers are unavailable."
          description: Run meshctl check to see the missing nodes. Restart them, or run meshctl lost if they have stopped permanently.

      # The expected size is the number of ready nodes, so it follows scaling. A job of standalone nodes is exempt.
      - alert: ActormeshMembersMissing
        expr: |
          max by (namespace, job) (mesh_cluster_members{state="unreachable"}) > 0
            or (
              count by (namespace, job) (mesh_node_ready == 1)
                - min by (namespace, job) (mesh_cluster_members{state="reachable"} and ignoring (state) mesh_node_ready == 1) > 0
              and max by (namespace, job) (mesh_cluster_members) > 1
            )
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A node of {{ $labels.job }} is not connected to {{ $value }} of the other nodes."
          description: Compare the output of meshctl nodes on each node. Check the network and the discovery settings.

      - alert: ActormeshDuplicateMesh
        expr: max by (namespace, job) (mesh_cluster_duplicate) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "A second mesh has the same name, so singletons and entities may run twice."
          description: Run meshctl check to see its nodes, and how to merge the meshes.

      - alert: ActormeshDatabaseDown
        expr: min by (namespace, job) (mesh_state_database_up) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Nodes cannot use the database of their durable entities."
          description: Run meshctl check to see the database's error.

      - alert: ActormeshDatabasePromoted
        expr: max by (namespace, job) (increase(mesh_state_history_changes_total{cause="promotion"}[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "The database has failed over to a standby. Commits that were not replicated are lost."
          description: Keep the former primary down, or make it a standby. The nodes' logs name both servers.

      - alert: ActormeshDatabaseRestored
        expr: max by (namespace, job) (increase(mesh_state_history_changes_total{cause="restore"}[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "The database has been restored, or has restarted and may have lost commits."
          description: Check the database's log, unless the restore was intended.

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
        expr: max by (namespace, job, service) (mesh_panic) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Too many endpoints of {{ $labels.service }} are failing to eject them all."
          description: Run meshctl check to find their common cause.

      # A certificate that is renewed regularly may always have less than a week left.
      - alert: ActormeshCertificateExpiring
        expr: |
          min by (namespace, job, certificate) (mesh_certificate_expiry_seconds) - time() < 7 * 86400
            unless max by (namespace, job, certificate) (changes(mesh_certificate_expiry_seconds[2d])) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The {{ $labels.certificate }} certificate expires in {{ $value | humanizeDuration }}."
          description: Replace its files. They are reloaded without a restart.

      - alert: ActormeshCertificateExpired
        expr: min by (namespace, job, certificate) (mesh_certificate_expiry_seconds) - time() < 3600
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
        expr: max by (namespace, job, consumer) (mesh_consumer_failing_keys) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The consumer {{ $labels.consumer }} keeps failing to handle the events of {{ $value }} keys."
          description: Run meshctl consumers show to see the keys and their errors, or meshctl workflows list for the consumer of a workflow.

      - alert: ActormeshConsumerBehind
        expr: max by (namespace, job, consumer) (mesh_consumer_oldest_pending_seconds) > 300
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The consumer {{ $labels.consumer }} is {{ $value | humanizeDuration }} behind."
          description: Run meshctl consumers to see whether it is paused, failing or slow.

      - alert: ActormeshConsumerStopped
        expr: max by (namespace, job, consumer) (mesh_consumer_nodes) == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "No node runs the consumer {{ $labels.consumer }}, so its backlog only grows."
          description: Deploy the consumer, or run meshctl consumers retire.

      - alert: ActormeshRemindersOverdue
        expr: max by (namespace, job, service) (mesh_reminders_overdue) > 0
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
