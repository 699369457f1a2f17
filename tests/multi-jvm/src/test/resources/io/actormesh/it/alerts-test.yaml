# The unit tests of the alerting rules, for "promtool test rules".
rule_files: [alerts.yaml]
evaluation_interval: 30s
tests:
  - name: failing calls
    interval: 30s
    input_series:
      - { series: 'mesh_calls_total{job="a", service="s", outcome="OK"}', values: 0+300x40 }
      - { series: 'mesh_calls_failed_total{job="a", service="s", caller="cart", code="MESH-DEADLINE"}', values: 0+30x40 }
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshCallsFailing"}', value: 1 }

  - name: calls that have never succeeded
    interval: 30s
    input_series:
      - { series: 'mesh_calls_failed_total{job="a", service="s", caller="cart", code="MESH-NO-ROUTE"}', values: 0+30x40 }
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshCallsFailing"}', value: 1 }

  - name: missing majority
    interval: 30s
    input_series:
      - { series: 'mesh_cluster_majority{job="a", instance="n1"}', values: 1x10 0x30 }
      - { series: 'mesh_cluster_majority{job="a", instance="n2"}', values: 1x40 }
      - { series: 'mesh_cluster_majority{job="healed", instance="n1"}', values: 1x10 0 0 1x28 }
    promql_expr_test:
      - expr: group by (alertname, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshNoMajority", job="a"}', value: 1 }

  - name: denied service
    interval: 30s
    input_series:
      - { series: 'mesh_calls_total{job="a", service="s", outcome="OK"}', values: 0+300x40 }
      - { series: 'mesh_calls_failed_total{job="a", service="s", caller="cart", code="MESH-FORBIDDEN"}', values: 0+30x40 }
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshCallsDenied"}', value: 1 }

  - name: errors of external clients and of the application
    interval: 30s
    input_series:
      - { series: 'mesh_calls_total{job="a", service="s", outcome="OK"}', values: 0+300x40 }
      - { series: 'mesh_calls_failed_total{job="a", service="s", caller="ingress@n1", code="MESH-FORBIDDEN"}', values: 0+30x40 }
      - { series: 'mesh_calls_failed_total{job="a", service="s", caller="ingress@n1", code="MESH-BAD-REQUEST"}', values: 0+30x40 }
      - { series: 'mesh_calls_failed_total{job="a", service="s", caller="ingress@n1", code="MESH-RATE-LIMIT"}', values: 0+30x40 }
      - { series: 'mesh_calls_failed_total{job="a", service="s", caller="cart", code="MESH-REJECTED"}', values: 0+30x40 }
      - { series: 'mesh_calls_failed_total{job="a", service="s", caller="mirror@n1", code="MESH-DEADLINE"}', values: 0+30x40 }
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples: []

  - name: overload
    interval: 30s
    input_series:
      - { series: 'mesh_calls_total{job="a", service="s", outcome="OK"}', values: 0+300x40 }
      - { series: 'mesh_calls_failed_total{job="a", service="s", caller="cart", code="MESH-OVERLOADED"}', values: 0+30x40 }
      - { series: 'mesh_ingress_limited_total{job="a"}', values: 0+30x40 }
      - { series: 'mesh_ingress_requests_total{job="a"}', values: 0+300x40 }
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshServiceOverloaded"}', value: 1 }
          - { labels: '{alertname="ActormeshIngressOverloaded"}', value: 1 }

  - name: lost node
    interval: 30s
    input_series:
      - { series: 'up{job="a", instance="n1"}', values: 1x4 0x36 }
      - { series: 'mesh_edges{job="a", instance="n1"}', values: 1x4 stale }
      - { series: 'mesh_link_state{job="a", peer="n1", state="DOWN"}', values: 0x4 1x36 }
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshNodeDown"}', value: 1 }
          - { labels: '{alertname="ActormeshLinkDown"}', value: 1 }

  - name: target of another job
    interval: 30s
    input_series:
      - { series: 'up{job="redis"}', values: 0x40 }
      - { series: 'up{job="a"}', values: 1x40 }
      - { series: 'mesh_edges{job="a"}', values: 1x40 }
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples: []

  - name: unhealthy node
    interval: 30s
    input_series:
      - { series: 'mesh_state_database_up{job="a"}', values: 0x40 }
      - { series: 'mesh_node_heap_retained_ratio{job="a"}', values: 0.97+0x40 }
      - { series: 'mesh_handlers_stuck{job="a"}', values: 1x40 }
      - { series: 'mesh_node_threads_busy_seconds{job="a"}', values: 0+30x40 }
      - { series: 'mesh_health_check_passing{job="a"}', values: 0x40 }
      - { series: 'mesh_panic{job="a"}', values: 1x40 }
      - { series: 'mesh_edges_folded_total{job="a"}', values: 0+1x40 }
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshDatabaseDown"}', value: 1 }
          - { labels: '{alertname="ActormeshHeapNearlyFull"}', value: 1 }
          - { labels: '{alertname="ActormeshHandlerStuck"}', value: 1 }
          - { labels: '{alertname="ActormeshThreadsStarved"}', value: 1 }
          - { labels: '{alertname="ActormeshHealthCheckFailing"}', value: 1 }
          - { labels: '{alertname="ActormeshPanicMode"}', value: 1 }
          - { labels: '{alertname="ActormeshMetricsFolded"}', value: 1 }

  - name: certificate with three days left
    interval: 30s
    input_series:
      - { series: 'mesh_certificate_expiry_seconds{job="a", certificate="cluster CA"}', values: 259200x40 }
      - { series: 'mesh_cluster_certificate_stale{job="a"}', values: 1x40 }
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshCertificateExpiring"}', value: 1 }
          - { labels: '{alertname="ActormeshCertificateReloadFailed"}', value: 1 }

  - name: short-lived certificate that is renewed
    interval: 30s
    input_series:
      - { series: 'mesh_certificate_expiry_seconds{job="a", certificate="ingress"}', values: 30000x9 86400x30 }
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples: []

  - name: short-lived certificate that runs out
    interval: 30s
    input_series:
      - { series: 'mesh_certificate_expiry_seconds{job="a", certificate="ingress"}', values: 900x1 4000x38 }
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshCertificateExpired"}', value: 1 }

  - name: consumers and reminders
    interval: 30s
    input_series:
      - { series: 'mesh_consumer_failing_keys{job="a"}', values: 1x40 }
      - { series: 'mesh_consumer_oldest_pending_seconds{job="a"}', values: 0+30x40 }
      - { series: 'mesh_consumer_nodes{job="a"}', values: 0x40 }
      - { series: 'mesh_reminders_overdue{job="a"}', values: 2x40 }
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshConsumerFailing"}', value: 1 }
          - { labels: '{alertname="ActormeshConsumerBehind"}', value: 1 }
          - { labels: '{alertname="ActormeshConsumerStopped"}', value: 1 }
          - { labels: '{alertname="ActormeshRemindersOverdue"}', value: 1 }

  - name: deployment with a slow start and a few lost calls
    interval: 30s
    input_series:
      - { series: 'mesh_calls_total{job="a", service="s", outcome="OK"}', values: 0+300x40 }
      - { series: 'mesh_calls_failed_total{job="a", service="s", caller="cart", code="MESH-ENDPOINT-LOST"}', values: 0x9 20x30 }
      - { series: 'up{job="a", instance="old"}', values: 1x9 0 0 stale }
      - { series: 'up{job="a", instance="new"}', values: _x6 0x5 1x28 }
      - { series: 'mesh_edges{job="a", instance="old"}', values: 1x9 stale }
      - { series: 'mesh_link_state{job="a", peer="old", state="DRAINING"}', values: 0x8 1 1 0x10 }
      - { series: 'mesh_link_state{job="a", peer="old", state="DOWN"}', values: 0x10 1 0x9 }
      - { series: 'mesh_link_state{job="a", peer="old", state="CLOSED"}', values: 0x11 1x10 }
      - { series: 'mesh_health_check_passing{job="a", instance="new"}', values: _x11 0 1x27 }
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples: []

  # In the following tests, the namespace "test" has a healthy mesh with the same job.
  - name: failures beside a busy mesh
    interval: 30s
    input_series:
      - { series: 'mesh_calls_total{namespace="test", job="a", service="s", outcome="OK"}', values: 0+30000x40 }
      - { series: 'mesh_calls_failed_total{namespace="prod", job="a", service="s", code="MESH-DEADLINE"}', values: 0+150x40 }
      - { series: 'mesh_calls_failed_total{namespace="test", job="a", service="s", code="MESH-DEADLINE"}', values: 0+1x40 }
      - { series: 'mesh_calls_failed_total{namespace="prod", job="a", service="s", code="MESH-FORBIDDEN"}', values: 0+150x40 }
      - { series: 'mesh_calls_failed_total{namespace="test", job="a", service="s", code="MESH-FORBIDDEN"}', values: 0+1x40 }
      - { series: 'mesh_calls_failed_total{namespace="prod", job="a", service="s", code="MESH-OVERLOADED"}', values: 0+150x40 }
      - { series: 'mesh_calls_failed_total{namespace="test", job="a", service="s", code="MESH-OVERLOADED"}', values: 0+1x40 }
      - { series: 'mesh_ingress_limited_total{namespace="prod", job="a"}', values: 0+150x40 }
      - { series: 'mesh_ingress_limited_total{namespace="test", job="a"}', values: 0+1x40 }
      - { series: 'mesh_ingress_requests_total{namespace="prod", job="a"}', values: 0+150x40 }
      - { series: 'mesh_ingress_requests_total{namespace="test", job="a"}', values: 0+30000x40 }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshCallsFailing", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshCallsDenied", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshServiceOverloaded", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshIngressOverloaded", namespace="prod", job="a"}', value: 1 }

  - name: durable state in two namespaces
    interval: 30s
    input_series:
      - { series: 'mesh_state_database_up{namespace="prod", job="a"}', values: 0x40 }
      - { series: 'mesh_state_database_up{namespace="test", job="a"}', values: 1x40 }
      - { series: 'mesh_consumer_nodes{namespace="prod", job="a"}', values: 0x40 }
      - { series: 'mesh_consumer_nodes{namespace="test", job="a"}', values: 1x40 }
      - { series: 'mesh_consumer_failing_keys{namespace="prod", job="a"}', values: 1x40 }
      - { series: 'mesh_consumer_failing_keys{namespace="test", job="a"}', values: 0x40 }
      - { series: 'mesh_consumer_oldest_pending_seconds{namespace="prod", job="a"}', values: 400x40 }
      - { series: 'mesh_consumer_oldest_pending_seconds{namespace="test", job="a"}', values: 10x40 }
      - { series: 'mesh_reminders_overdue{namespace="prod", job="a"}', values: 1x40 }
      - { series: 'mesh_reminders_overdue{namespace="test", job="a"}', values: 0x40 }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshDatabaseDown", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshConsumerStopped", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshConsumerFailing", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshConsumerBehind", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshRemindersOverdue", namespace="prod", job="a"}', value: 1 }

  - name: certificate that only the other namespace renews
    interval: 30s
    input_series:
      - { series: 'mesh_certificate_expiry_seconds{namespace="prod", job="a"}', values: 3000x40 }
      - { series: 'mesh_certificate_expiry_seconds{namespace="test", job="a"}', values: 30000x9 86400x30 }
      - { series: 'mesh_ingress_certificate_stale{namespace="prod", job="a"}', values: 1x40 }
      - { series: 'mesh_ingress_certificate_stale{namespace="test", job="a"}', values: 0x40 }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshCertificateExpiring", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshCertificateExpired", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshCertificateReloadFailed", namespace="prod", job="a"}', value: 1 }

  - name: unhealthy node in one namespace
    interval: 30s
    input_series:
      - { series: 'mesh_node_heap_retained_ratio{namespace="prod", job="a"}', values: 0.97+0x40 }
      - { series: 'mesh_node_heap_retained_ratio{namespace="test", job="a"}', values: 0.5+0x40 }
      - { series: 'mesh_handlers_stuck{namespace="prod", job="a"}', values: 1x40 }
      - { series: 'mesh_handlers_stuck{namespace="test", job="a"}', values: 0x40 }
      - { series: 'mesh_node_threads_busy_seconds{namespace="prod", job="a"}', values: 9x40 }
      - { series: 'mesh_node_threads_busy_seconds{namespace="test", job="a"}', values: 1x40 }
      - { series: 'mesh_health_check_passing{namespace="prod", job="a"}', values: 0x40 }
      - { series: 'mesh_health_check_passing{namespace="test", job="a"}', values: 1x40 }
      - { series: 'mesh_panic{namespace="prod", job="a"}', values: 1x40 }
      - { series: 'mesh_panic{namespace="test", job="a"}', values: 0x40 }
      - { series: 'mesh_edges_folded_total{namespace="prod", job="a"}', values: 0+1x40 }
      - { series: 'mesh_edges_folded_total{namespace="test", job="a"}', values: 3x40 }
      - { series: 'mesh_node_ready{namespace="prod", job="a"}', values: 0x40 }
      - { series: 'mesh_node_ready{namespace="test", job="a"}', values: 0x10 1x29 }
      - { series: 'mesh_node_warnings{namespace="prod", job="a", check="store"}', values: 1x40 }
      - { series: 'mesh_node_warnings{namespace="test", job="a", check="store"}', values: 1x20 stale }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshHeapNearlyFull", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshHandlerStuck", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshThreadsStarved", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshHealthCheckFailing", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshPanicMode", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshMetricsFolded", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshNodeNotReady", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshNodeWarning", namespace="prod", job="a"}', value: 1 }

  - name: lost majority
    interval: 30s
    input_series:
      - { series: 'mesh_cluster_majority{namespace="prod", job="a"}', values: 0x40 }
      - { series: 'mesh_cluster_majority{namespace="test", job="a"}', values: 1x40 }
      - { series: 'mesh_node_warnings{namespace="prod", job="a", check="majority"}', values: 1x40 }
      - { series: 'mesh_cluster_members{namespace="prod", job="a", state="unreachable"}', values: 2x40 }
      - { series: 'mesh_cluster_members{namespace="test", job="a", state="unreachable"}', values: 0x9 1 1 0x28 }
      - { series: 'mesh_link_state{namespace="prod", job="a", state="DOWN"}', values: 1x40 }
      - { series: 'mesh_link_state{namespace="test", job="a", state="DOWN"}', values: 0x40 }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshNoMajority", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshMembersMissing", namespace="prod", job="a"}', value: 1 }
          - { labels: '{alertname="ActormeshLinkDown", namespace="prod", job="a"}', value: 1 }

  - name: lost node, and a job of the same name that is not a mesh
    interval: 30s
    input_series:
      - { series: 'up{namespace="prod", job="a"}', values: 1x4 0x35 }
      - { series: 'up{namespace="test", job="a"}', values: 0x40 }
      - { series: 'mesh_edges{namespace="prod", job="a"}', values: 1x4 stale }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshNodeDown", namespace="prod", job="a"}', value: 1 }

  - name: vanished targets
    interval: 30s
    input_series:
      - { series: 'up{namespace="prod", job="a"}', values: 1x4 stale }
      - { series: 'up{namespace="test", job="a"}', values: 1x4 stale _x4 1x30 }
      - { series: 'mesh_edges{namespace="prod", job="a"}', values: 1x4 stale }
      - { series: 'mesh_edges{namespace="test", job="a"}', values: 1x4 stale _x4 1x30 }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshTargetsMissing", namespace="prod", job="a"}', value: 1 }

  - name: node that is down for two of every three minutes
    interval: 30s
    input_series:
      - { series: 'up{namespace="prod", job="a"}', values: 1 1 0x3 1 1 0x3 1 1 0x3 1 1 0x3 1 1 0x3 1 1 0x3 1 1 0x3 }
      - { series: 'up{namespace="test", job="a"}', values: 1x4 0x3 1x4 0x3 1x22 }
      - { series: 'mesh_edges{namespace="prod", job="a"}', values: 1x40 }
      - { series: 'mesh_edges{namespace="test", job="a"}', values: 1x40 }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshNodeFlapping", namespace="prod", job="a"}', value: 1 }

  - name: restarts between scrapes, beside an update and its rollback
    interval: 30s
    input_series:
      - { series: 'up{namespace="prod", job="a"}', values: 1x40 }
      - { series: 'up{namespace="test", job="a"}', values: 1x40 }
      - { series: 'mesh_edges{namespace="prod", job="a"}', values: 1x40 }
      - { series: 'mesh_edges{namespace="test", job="a"}', values: 1x40 }
      - { series: 'process_start_time_seconds{namespace="prod", job="a"}', values: 0x9 300x9 600x9 900x10 }
      - { series: 'process_start_time_seconds{namespace="test", job="a"}', values: 0x9 300x9 600x20 }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshNodeFlapping", namespace="prod", job="a"}', value: 1 }

  - name: node outside the mesh, beside standalone gateways
    interval: 30s
    input_series:
      - { series: 'mesh_node_ready{namespace="prod", job="a", instance="n1"}', values: 1x40 }
      - { series: 'mesh_node_ready{namespace="test", job="a", instance="n1"}', values: 1x40 }
      - { series: 'mesh_cluster_members{namespace="prod", job="a", state="reachable", instance="n1"}', values: 2x40 }
      - { series: 'mesh_cluster_members{namespace="test", job="a", state="reachable", instance="n1"}', values: 1x40 }
      - { series: 'mesh_node_ready{namespace="prod", job="a", instance="n2"}', values: 1x40 }
      - { series: 'mesh_node_ready{namespace="test", job="a", instance="n2"}', values: 1x40 }
      - { series: 'mesh_cluster_members{namespace="prod", job="a", state="reachable", instance="n2"}', values: 2x40 }
      - { series: 'mesh_cluster_members{namespace="test", job="a", state="reachable", instance="n2"}', values: 1x40 }
      - { series: 'mesh_node_ready{namespace="prod", job="a", instance="n3"}', values: 1x40 }
      - { series: 'mesh_node_ready{namespace="test", job="a", instance="n3"}', values: 1x40 }
      - { series: 'mesh_cluster_members{namespace="prod", job="a", state="reachable", instance="n3"}', values: 1x40 }
      - { series: 'mesh_cluster_members{namespace="test", job="a", state="reachable", instance="n3"}', values: 1x40 }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshMembersMissing", namespace="prod", job="a"}', value: 1 }

  - name: second mesh
    interval: 30s
    input_series:
      - { series: 'mesh_cluster_duplicate{namespace="prod", job="a", instance="n1"}', values: 1x40 }
      - { series: 'mesh_cluster_duplicate{namespace="test", job="a", instance="n1"}', values: 0x40 }
      - { series: 'mesh_cluster_duplicate{namespace="prod", job="a", instance="n2"}', values: 0x40 }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshDuplicateMesh", namespace="prod", job="a"}', value: 1 }

  - name: failed reload
    interval: 30s
    input_series:
      - { series: 'mesh_ingress_routes_stale{namespace="prod", job="a"}', values: 1x40 }
      - { series: 'mesh_ingress_routes_stale{namespace="test", job="a"}', values: 0x9 1 0x29 }
      - { series: 'mesh_node_warnings{namespace="prod", job="a", check="routes"}', values: 1x40 }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshReloadFailed", namespace="prod", job="a"}', value: 1 }

  - name: promotion, beside a restart that resets the counter
    interval: 30s
    input_series:
      - { series: 'mesh_state_history_changes_total{namespace="prod", job="a", cause="promotion"}', values: 0x4 1x35 }
      - { series: 'mesh_state_history_changes_total{namespace="test", job="a", cause="promotion"}', values: 1x9 0x30 }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshDatabasePromoted", namespace="prod", job="a"}', value: 1 }
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }

  - name: restore, beside a restart that resets the counter
    interval: 30s
    input_series:
      - { series: 'mesh_state_history_changes_total{namespace="prod", job="a", cause="restore"}', values: 0x4 1x35 }
      - { series: 'mesh_state_history_changes_total{namespace="test", job="a", cause="restore"}', values: 1x9 0x30 }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="ActormeshDatabaseRestored", namespace="prod", job="a"}', value: 1 }
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }

  - name: rolling update
    interval: 30s
    input_series:
      - { series: 'up{namespace="prod", job="a", instance="old1"}', values: 1x8 0 stale }
      - { series: 'mesh_edges{namespace="prod", job="a", instance="old1"}', values: 1x8 stale }
      - { series: 'mesh_node_ready{namespace="prod", job="a", instance="old1"}', values: 1x7 0 stale }
      - { series: 'mesh_cluster_majority{namespace="prod", job="a", instance="old1"}', values: 1x8 stale }
      - { series: 'mesh_cluster_members{namespace="prod", job="a", state="reachable", instance="old1"}', values: 2x4 3x3 stale }
      - { series: 'up{namespace="prod", job="a", instance="old2"}', values: 1x15 0 stale }
      - { series: 'mesh_edges{namespace="prod", job="a", instance="old2"}', values: 1x15 stale }
      - { series: 'mesh_node_ready{namespace="prod", job="a", instance="old2"}', values: 1x14 0 stale }
      - { series: 'mesh_cluster_majority{namespace="prod", job="a", instance="old2"}', values: 1x15 stale }
      - { series: 'mesh_cluster_members{namespace="prod", job="a", state="reachable", instance="old2"}', values: 2x4 3x3 2x2 3x3 stale }
      - { series: 'up{namespace="prod", job="a", instance="new1"}', values: _x2 0x1 1x36 }
      - { series: 'mesh_edges{namespace="prod", job="a", instance="new1"}', values: _x4 1x36 }
      - { series: 'mesh_node_ready{namespace="prod", job="a", instance="new1"}', values: _x4 0x1 1x34 }
      - { series: 'mesh_cluster_majority{namespace="prod", job="a", instance="new1"}', values: _x4 0 1x35 }
      - { series: 'mesh_cluster_members{namespace="prod", job="a", state="reachable", instance="new1"}', values: _x4 0 3x3 2x2 3x3 2x24 }
      - { series: 'up{namespace="prod", job="a", instance="new2"}', values: _x9 0x1 1x29 }
      - { series: 'mesh_edges{namespace="prod", job="a", instance="new2"}', values: _x11 1x29 }
      - { series: 'mesh_node_ready{namespace="prod", job="a", instance="new2"}', values: _x11 0x1 1x27 }
      - { series: 'mesh_cluster_majority{namespace="prod", job="a", instance="new2"}', values: _x11 0 1x28 }
      - { series: 'mesh_cluster_members{namespace="prod", job="a", state="reachable", instance="new2"}', values: _x11 0 3x3 2x24 }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples: []
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }

  - name: scale-down
    interval: 30s
    input_series:
      - { series: 'up{namespace="prod", job="a", instance="n1"}', values: 1x40 }
      - { series: 'mesh_edges{namespace="prod", job="a", instance="n1"}', values: 1x40 }
      - { series: 'mesh_node_ready{namespace="prod", job="a", instance="n1"}', values: 1x40 }
      - { series: 'mesh_cluster_majority{namespace="prod", job="a", instance="n1"}', values: 1x40 }
      - { series: 'mesh_cluster_members{namespace="prod", job="a", state="reachable", instance="n1"}', values: 3x4 2x14 1x20 }
      - { series: 'up{namespace="prod", job="a", instance="n2"}', values: 1x19 0 stale }
      - { series: 'mesh_edges{namespace="prod", job="a", instance="n2"}', values: 1x19 stale }
      - { series: 'mesh_node_ready{namespace="prod", job="a", instance="n2"}', values: 1x18 0 stale }
      - { series: 'mesh_cluster_majority{namespace="prod", job="a", instance="n2"}', values: 1x19 stale }
      - { series: 'mesh_cluster_members{namespace="prod", job="a", state="reachable", instance="n2"}', values: 3x4 2x14 stale }
      - { series: 'up{namespace="prod", job="a", instance="n3"}', values: 1x4 0 stale }
      - { series: 'mesh_edges{namespace="prod", job="a", instance="n3"}', values: 1x4 stale }
      - { series: 'mesh_node_ready{namespace="prod", job="a", instance="n3"}', values: 1x3 0 stale }
      - { series: 'mesh_cluster_majority{namespace="prod", job="a", instance="n3"}', values: 1x4 stale }
      - { series: 'mesh_cluster_members{namespace="prod", job="a", state="reachable", instance="n3"}', values: 3x4 stale }
    promql_expr_test:
      - expr: group by (alertname, namespace, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples: []
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
