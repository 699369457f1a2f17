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
