# Prometheus alerting rules. Add this file to "rule_files" in prometheus.yml.
# The annotation "runbook" names the section of the manual that describes the fix.
# A "critical" alert needs immediate action. A "warning" reports reduced redundancy or performance, or possible data loss.
# The label "client" is the client's clientName, which defaults to the master name.
groups:
  - name: jedis-failover
    rules:
      - alert: RedisWithoutMaster
        expr: min by (client) (jedis_failover_nodes{role="master", state="up"}) < 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'A client of {{ $labels.client }} cannot reach a master. Its writes block and then fail.'
          runbook: runbook.md#no-master-is-elected

      - alert: RedisWithoutReplica
        expr: min by (client) (jedis_failover_nodes{role="replica", state="up"}) < 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'No replica of {{ $labels.client }} is available for a failover.'
          runbook: runbook.md#a-replica-does-not-follow

      - alert: RedisReplicaDown
        expr: max by (client) (jedis_failover_nodes{role="replica", state="down"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} replicas of {{ $labels.client }} are unreachable or not replicating from the master.'
          runbook: runbook.md#a-replica-does-not-follow

      # No metric reports the configured number of monitors, so the maximum of the last 24 hours is used.
      - alert: RedisFailoverImpossible
        expr: >-
          max by (client) (jedis_failover_voters_up)
          <= max by (client) (max_over_time(jedis_failover_voters_up[1d])) / 2
          or max by (client) (jedis_failover_possible) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'No failover is possible for {{ $labels.client }}. The health report and jedis-failover status give the reason.'
          runbook: monitoring.md#failover-status

      - alert: RedisNoElectionLeader
        expr: sum by (group) (jedis_failover_election_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'No client leads node election for {{ $labels.group }}. No failover is possible unless Sentinels or voters manage the group.'
          runbook: runbook.md#no-client-leads-node-election

      - alert: RedisMonitorDown
        expr: >-
          max by (client) (jedis_failover_voters_up)
          < max by (client) (max_over_time(jedis_failover_voters_up[1d]))
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Only {{ $value }} monitors of {{ $labels.client }} are reachable, fewer than earlier in the last 24 hours.'
          runbook: runbook.md#too-few-monitors-are-left

      # This rule counts the processes of "jedis-failover monitor --http". Replace 2 with the number that you run.
      # The second term reports a group whose monitors have all disappeared, for 24 hours.
      - alert: RedisMonitorMissing
        expr: >-
          (
            sum by (group) (jedis_failover_monitor_ready)
            or 0 * max by (group) (max_over_time(jedis_failover_monitor_ready[1d]))
          ) < 2
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'A monitor process of {{ $labels.group }} is missing or has not found the group. Ready processes: {{ $value }}.'
          runbook: monitoring.md#monitor-http

      - alert: RedisFailover
        expr: max by (client) (increase(jedis_failover_switches_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: 'The master of {{ $labels.client }} has changed. If this was not a planned switchover, check the former master.'
          runbook: runbook.md#the-master-is-frozen

      # These two counters appear only with their first value, which increase() would miss.
      - alert: RedisWritesLost
        expr: >-
          sum by (client) (
            jedis_failover_writes_lost_total
            - (jedis_failover_writes_lost_total offset 10m
               or 0 * jedis_failover_writes_lost_total)
            > 0
          )
        labels: {severity: critical}
        annotations:
          summary: 'A failover has lost about {{ $value | humanize }} acknowledged writes of {{ $labels.client }}. The log names their period.'
          runbook: runbook.md#writes-were-lost

      - alert: RedisWritesDiscarded
        expr: >-
          max by (group) (
            jedis_failover_writes_discarded_bytes_total
            - (jedis_failover_writes_discarded_bytes_total offset 10m
               or 0 * jedis_failover_writes_discarded_bytes_total)
          ) > 0
        labels: {severity: warning}
        annotations:
          summary: 'A former master of {{ $labels.group }} discarded up to {{ $value | humanize1024 }}B of its replication stream. These need not contain an acknowledged write.'
          runbook: runbook.md#two-masters

      - alert: RedisWritesUnknown
        expr: sum by (client) (increase(jedis_failover_calls_unknown_total[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: 'Calls of {{ $labels.client }} threw OutcomeUnknownException. Check whether those writes were applied.'
          runbook: runbook.md#a-write-has-an-unknown-outcome

      - alert: RedisDisagreement
        expr: max by (client) (jedis_failover_disagreements) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'Nodes or monitors of {{ $labels.client }} disagree with the clients about the master (possible split brain).'
          runbook: runbook.md#two-masters

      - alert: RedisPoolFull
        expr: sum by (client, db_client_connection_pool_name) (increase(db_client_connection_timeouts_total[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Callers of {{ $labels.client }} time out waiting for a connection from the pool {{ $labels.db_client_connection_pool_name }}.'
          runbook: runbook.md#the-pool-is-full

      - alert: RedisReplicaLag
        expr: max by (client, node) (jedis_failover_replica_lag_seconds) > 10
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'Replica {{ $labels.node }} of {{ $labels.client }} is {{ $value | humanizeDuration }} behind the master.'
          runbook: runbook.md#the-master-serves-the-reads

      # Set the threshold to the read rate that your master can serve in addition to its writes.
      - alert: RedisReadsAtMaster
        expr: sum by (client) (rate(jedis_failover_reads_master_total[10m])) > 1000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The master of {{ $labels.client }} serves {{ $value | humanize }} reads per second that were meant for replicas.'
          runbook: runbook.md#the-master-serves-the-reads

      - alert: RedisMonitorStalls
        expr: max by (client) (jedis_failover_monitor_delay_seconds_max) > 2
        labels: {severity: warning}
        annotations:
          summary: 'A monitor of {{ $labels.client }} was paused for {{ $value | humanizeDuration }} and temporarily suspends its failover decisions (TILT).'
          runbook: runbook.md#a-monitor-runs-late
