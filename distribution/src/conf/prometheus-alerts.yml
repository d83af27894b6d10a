# Alert rules for Prometheus: name this file under rule_files. They expect one scrape job for each cluster, whose name begins with "holdfast".
groups:
  - name: holdfast
    rules:
      - alert: HoldfastPeerDown
        expr: up{job=~"holdfast.*"} == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer. Start it, or remove it from the cluster."
      - alert: HoldfastNotReady
        expr: holdfast_ready == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is not ready. GET /health/ready says why."
      - alert: HoldfastContentLost
        expr: max by (job) (holdfast_pins_without_copy{safety="lost"}) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} pins have lost every copy. Run holdfast exec lost, then add them again or restore a backup."
      - alert: HoldfastContentUnreachable
        expr: max by (job) (holdfast_pins_without_copy{safety="unreachable"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} pins have no reachable copy while peers are down. Run holdfast exec lost, and start those peers."
      - alert: HoldfastPinsShort
        expr: max by (job) (holdfast_pins_short) > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} pins have too few copies. The web console says why."
      - alert: HoldfastCopiesDamaged
        expr: holdfast_copies_damaged > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not repaired {{ $value }} damaged copies. Run holdfast exec damaged."
      - alert: HoldfastDamageFound
        expr: increase(holdfast_damage_found_total[1d]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found damaged copies within a day. Check its disk."
      - alert: HoldfastDaemonDown
        expr: holdfast_ipfs_up == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot reach its kubo. Start the daemon."
      - alert: HoldfastPinsFail
        expr: ipfscluster_pins_pin_error > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} pins fail on {{ $labels.instance }}. The web console shows their errors."
      - alert: HoldfastQueueStuck
        expr: ipfscluster_pins_pin_queued > 0 and rate(ipfscluster_pins_pin_add[15m]) == 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} starts none of its queued pins. Check its daemon and its disk."
      - alert: HoldfastUnpinsHeld
        expr: holdfast_tracker_held_unpins > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} unpins on {{ $labels.instance }} wait for you. Run holdfast exec unpins."
      - alert: HoldfastPinsetsDiffer
        expr: holdfast_pinset_comparison{result=~"differs|no_majority"} == 1 or increase(holdfast_pinset_refetches_total[30m]) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} found that the members' pinsets differ. Read its log, and docs/recovery.md."
      - alert: HoldfastFormerPinsHeld
        expr: holdfast_pinset_former_pins > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} pins of a former pinset on {{ $labels.instance }} wait for you. Run holdfast exec unpins."
      - alert: HoldfastChangesFail
        expr: rate(holdfast_consensus_changes_failed_total[5m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Changes of the pinset fail on {{ $labels.instance }}. Read its log."
      - alert: HoldfastMemberBehind
        expr: holdfast_raft_member_lag > 10000
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} is {{ $value }} entries behind the leader. Check its disk and its network."
