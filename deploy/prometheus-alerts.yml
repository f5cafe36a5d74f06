# Alert rules for Prometheus. List this file under rule_files, and scrape each web server directly, in a job named
# "carrinho".
groups:
  - name: carrinho
    rules:
      - alert: CarrinhoDown
        expr: up{job="carrinho"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} cannot be scraped'
          manual: docs/troubleshooting.md#the-server-does-not-start

      - alert: CarrinhoNotReady
        expr: carrinho_ready == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.server }} is not ready; /health/ready gives the reasons'
          manual: docs/troubleshooting.md#health-returns-503

      # A series of these counters appears with its first event, which increase() misses. The part after "or" finds
      # a new series, unless it only seems new because the server could not be scraped.
      - alert: CarrinhoStorageFull
        expr: |
          sum by (instance, server) (
            increase(carrinho_storage_full_total[10m]) > 0
            or (
              carrinho_storage_full_total
              unless carrinho_storage_full_total offset 10m
              unless on (job, instance) up offset 10m == 0
            )
          )
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.server }} cannot write, because the database has no disk space'
          manual: docs/troubleshooting.md#the-disk-is-full

      - alert: CarrinhoDatabaseReadOnly
        expr: |
          sum by (instance, server) (
            increase(carrinho_read_only_total[10m]) > 0
            or (
              carrinho_read_only_total
              unless carrinho_read_only_total offset 10m
              unless on (job, instance) up offset 10m == 0
            )
          )
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.server }} cannot write, because the database is read-only'
          manual: docs/troubleshooting.md#nothing-can-be-saved

      - alert: CarrinhoCausalReadsTimedOut
        expr: |
          sum by (instance, server) (
            increase(carrinho_causal_reads_timed_out_total[10m]) > 0
            or (
              carrinho_causal_reads_timed_out_total
              unless carrinho_causal_reads_timed_out_total offset 10m
              unless on (job, instance) up offset 10m == 0
            )
          )
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.server }} timed out reading from a database node that lags behind'
          manual: docs/troubleshooting.md#every-write-is-slow

      # Each value comes from a sample of one second, which may miss a slow node or catch a burst of writes.
      - alert: CarrinhoDatabaseNodeSlow
        expr: avg_over_time(carrinho_database_slow_nodes[5m]) >= 0.5
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'The writes of {{ $labels.server }} wait for a slow database node; carrinho status names it'
          manual: docs/troubleshooting.md#every-write-is-slow

      - alert: CarrinhoDatabaseNodeOut
        expr: carrinho_database_nodes_out > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'A database node is out of service, so a commit may be on one disk only; carrinho status names it'
          manual: docs/troubleshooting.md#every-write-is-slow

      # Restarting one of three Galera members leaves two voters for a moment, which must not fire this.
      - alert: CarrinhoUnsafeConfiguration
        expr: carrinho_safety_warnings > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.server }} found a setting that can lose data or stall writes; carrinho status names it'
          manual: docs/cluster.md#warnings

      - alert: CarrinhoPicturesUnavailable
        expr: carrinho_pictures_unavailable == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.server }} cannot use its picture folder'
          manual: docs/troubleshooting.md#pictures-are-missing

      - alert: CarrinhoPicturesFull
        expr: increase(carrinho_pictures_failed_total{reason="full"}[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.server }} cannot store pictures, because their folder has no disk space'
          manual: docs/troubleshooting.md#the-disk-is-full

      - alert: CarrinhoPictureCorrupt
        expr: increase(carrinho_pictures_failed_total{reason="corrupt"}[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.server }} read a corrupt picture; the log names the file to restore from a backup'
          manual: docs/troubleshooting.md#pictures-are-missing

      # Greylisting delays a mail for some minutes, and a mistyped recipient is no fault of the site.
      - alert: CarrinhoMailDelayed
        expr: carrinho_mail_oldest_seconds > 900
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.server }} has a mail that could not be sent for 20 minutes; the log gives the reason'
          manual: docs/troubleshooting.md#mail-does-not-arrive

      # Health checks get a 503 during every graceful shutdown, and API clients a 502 or 504 if a recipe's site fails.
      - alert: CarrinhoServerErrors
        expr: |
          sum by (instance, server) (
            (
              increase(carrinho_http_request_duration_seconds_count{status=~"5..", route!~"/health.*"}[10m]) > 0
              or (
                carrinho_http_request_duration_seconds_count{status=~"5..", route!~"/health.*"}
                unless carrinho_http_request_duration_seconds_count{status=~"5..", route!~"/health.*"} offset 10m
                unless on (job, instance) up offset 10m == 0
              )
            )
            unless carrinho_http_request_duration_seconds_count{status=~"502|504", route=~".*/recipes/read"}
          )
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.server }} sent 5xx responses'
          manual: docs/running.md#logs

      - alert: CarrinhoConnectionPoolExhausted
        expr: carrinho_database_connections{state="waiting"} > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.server }} has callers waiting for a database connection'
          manual: docs/configuration.md#the-database

      # A killed peer is tried for ten minutes, which must not fire this.
      - alert: CarrinhoHintsFailing
        expr: sum by (instance, server) (rate(carrinho_hints_sent_total{result!="delivered"}[5m])) > 0
        for: 20m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.server }} cannot deliver hints to a peer, so live updates are slower'
          manual: docs/troubleshooting.md#updates-take-a-second-to-arrive

      - alert: CarrinhoHintsInvalid
        expr: rate(carrinho_hints_received_total{result="invalid"}[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.server }} receives invalid hints; SESSION_SECRET may differ between the servers'
          manual: docs/troubleshooting.md#updates-take-a-second-to-arrive

      # A server deletes at most 10,000 rows of a table every ten minutes: 360,000 in six hours.
      - alert: CarrinhoPruningNearLimit
        expr: increase(carrinho_pruned_rows_total[6h]) > 300000
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.server }} may not keep up with deleting expired rows'
          manual: docs/limits.md#limits-to-growth
