# Alerts on the metrics of Holdfast nodes. The runbook explains what each one means and what to do.
groups:
  - name: holdfast
    rules:
      - alert: HoldfastNodeDown
        expr: up{job="holdfast"} == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'Node {{ $labels.instance }} does not answer'
          runbook: runbook.md#HoldfastNodeDown

      - alert: HoldfastNoLeader
        expr: holdfast_leader_known == 0 or holdfast_leader_contact_age_seconds > 60
        for: 30s
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.instance }} has no leader: it accepts no changes, and its DNS answers may be out of date'
          runbook: runbook.md#HoldfastNoLeader

      - alert: HoldfastEntryFailed
        expr: holdfast_failed_entry_index > 0
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.instance }} cannot apply log entry {{ $value | printf "%.0f" }}, and answers DNS from the state before it'
          runbook: runbook.md#HoldfastEntryFailed

      # Only the leader counts such members, so the rule must not depend on the instance.
      - alert: HoldfastMemberStalled
        expr: max by (job) (holdfast_stalled_members) > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: 'Members that are behind the leader and make no progress: {{ $value }}'
          runbook: runbook.md#HoldfastMemberStalled

      - alert: HoldfastElections
        expr: increase(holdfast_term[10m]) > 3
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} saw {{ $value | humanize }} elections in 10 minutes'
          runbook: runbook.md#HoldfastElections

      - alert: HoldfastAlarm
        expr: holdfast_alarm > 0
        labels: {severity: page}
        annotations:
          summary: 'Alarm {{ $labels.rule }}: changes that add data are refused, unless the member is a learner. Failover continues'
          runbook: runbook.md#HoldfastAlarm

      - alert: HoldfastCopyDiffers
        expr: holdfast_differing_members > 0 or increase(holdfast_miscounts_total[1h]) > 0
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.instance }} found a diverged replica'
          runbook: runbook.md#HoldfastCopyDiffers

      - alert: HoldfastNodeBehind
        expr: >-
          max by (job) (holdfast_applied_index) - on (job) group_right () holdfast_applied_index > 10000
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} is {{ $value | humanize }} log entries behind'
          runbook: runbook.md#HoldfastNodeBehind

      - alert: HoldfastSlowDisk
        expr: holdfast_log_sync_seconds > 0.5
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'The disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} to sync the log'
          runbook: runbook.md#HoldfastSlowDisk

      - alert: HoldfastClockWrong
        expr: abs(holdfast_clock_offset_seconds) > 1
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'The clock of {{ $labels.instance }} is off by {{ $value | humanizeDuration }}'
          runbook: runbook.md#HoldfastClockWrong

      - alert: HoldfastClockJumped
        expr: holdfast_clock_jump_seconds > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'The clock of {{ $labels.instance }} has jumped ahead by {{ $value | humanizeDuration }}'
          runbook: runbook.md#HoldfastClockJumped

      - alert: HoldfastCertificateEnds
        expr: >-
          min by (job, kind, name) (holdfast_expiry_timestamp_seconds{kind=~"node|ca|caller"} and holdfast_expiry_warning == 1) - time()
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'The certificate of {{ $labels.kind }} {{ $labels.name }} expires in {{ $value | humanizeDuration }}'
          runbook: runbook.md#HoldfastCertificateEnds

      - alert: HoldfastTokenEnds
        expr: >-
          min by (job, kind, name) (holdfast_expiry_timestamp_seconds{kind=~"token|key"} and holdfast_expiry_warning == 1) - time()
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'The {{ $labels.kind }} {{ $labels.name }} expires in {{ $value | humanizeDuration }}'
          runbook: runbook.md#HoldfastTokenEnds

      # All nodes must agree, because a node that is cut off misses the reports of backups.
      - alert: HoldfastBackupOverdue
        expr: >-
          time() - max by (job, name) (holdfast_expiry_timestamp_seconds{kind="backup"})
          and min by (job, name) (holdfast_expiry_warning{kind="backup"}) == 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'A backup of cluster {{ $labels.name }} is overdue by {{ $value | humanizeDuration }}'
          runbook: runbook.md#HoldfastBackupOverdue

      - alert: HoldfastSnapshotFailed
        expr: increase(holdfast_snapshots_total{outcome="failed"}[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} could not write a snapshot'
          runbook: runbook.md#HoldfastSnapshotFailed

      - alert: HoldfastReloadFailed
        expr: holdfast_config_reload_failed == 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} has refused its configuration file'
          runbook: runbook.md#HoldfastReloadFailed

      - alert: HoldfastRestartPending
        expr: holdfast_config_keys_pending_restart > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} needs a restart to apply its configuration file'
          runbook: runbook.md#HoldfastRestartPending

      - alert: HoldfastJournalFailing
        expr: holdfast_journal_failing == 1
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: 'The journal of {{ $labels.instance }} loses entries'
          runbook: runbook.md#HoldfastJournalFailing

      - alert: HoldfastJournalCopyFailing
        expr: holdfast_journal_copy_failing == 1
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} cannot copy the journal from the other members'
          runbook: runbook.md#HoldfastJournalCopyFailing

      # Only the leader counts, because a node that is cut off sees all reports expire.
      - alert: HoldfastNamesFailing
        expr: >-
          sum by (job, zone) (holdfast_condition_names{condition=~"answers-dead|answers-drained|withdrawn"}
          and on (job, instance) holdfast_role{role="leader"} == 1) > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: 'Names of {{ $labels.zone }} that answer with dead or drained backends, or have failed closed: {{ $value }}'
          runbook: runbook.md#HoldfastNamesFailing

      - alert: HoldfastNamesUnchecked
        expr: >-
          sum by (job, zone) (holdfast_condition_names{condition="unchecked"}
          and on (job, instance) holdfast_role{role="leader"} == 1) > 0
        for: 15m
        labels: {severity: page}
        annotations:
          summary: 'Names of {{ $labels.zone }} that are unchecked, and would not fail over: {{ $value }}'
          runbook: runbook.md#HoldfastNamesUnchecked

      - alert: HoldfastNamesOnFallback
        # The previous leader counts for five minutes, so that an election does not restart the hour.
        expr: >-
          max by (job, zone) (holdfast_condition_names{condition="on-fallback"}
          and on (job, instance) max_over_time(holdfast_role{role="leader"}[5m]) == 1) > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: 'Names of {{ $labels.zone }} that answer from a fallback: {{ $value }}'
          runbook: runbook.md#HoldfastNamesOnFallback

      - alert: HoldfastRefreshLags
        expr: max by (job) (holdfast_refresh_lag_seconds and on (job, instance) holdfast_role{role="leader"} == 1) > 60
        labels: {severity: page}
        annotations:
          summary: 'Answers have been behind health checks and drains for {{ $value | humanizeDuration }}'
          runbook: runbook.md#HoldfastRefreshLags

      - alert: HoldfastRefreshFails
        expr: increase(holdfast_refresh_failures_total[1h]) > 0 or holdfast_refresh_lag_seconds > 300
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} cannot update its answers after health checks and drains'
          runbook: runbook.md#HoldfastRefreshFails

      # Nodes of earlier releases export only the second gauge.
      - alert: HoldfastPlanWaits
        expr: (holdfast_plan_unfrozen_waiting_seconds or holdfast_plan_waiting_seconds) > 300
        labels: {severity: page}
        annotations:
          summary: 'A plan has not gone live for {{ $value | humanizeDuration }}'
          runbook: runbook.md#HoldfastPlanWaits

      - alert: HoldfastDriftNotCounted
        expr: holdfast_drift_lag_seconds > 300
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} has not counted the drift for {{ $value | humanizeDuration }}'
          runbook: runbook.md#HoldfastDriftNotCounted

      # These rules take the minimum over the nodes, because a node that is cut off keeps an old state.
      # Each rule lists its causes, so that a cause of a later release pages nobody unasked.
      - alert: HoldfastDrift
        expr: >-
          min by (job, cause) (holdfast_drift_age_seconds{cause=~"waiting-for-enactor|refused-by-guard|not-examined|no-such-zone|not-proposed|newer-files|health-unknown|dead-answer|removal-limited|lookup-failed|atomic-plan|name-order"}) > 900
        labels: {severity: page}
        annotations:
          summary: 'Names have differed from the desired state for {{ $value | humanizeDuration }}: {{ $labels.cause }}'
          runbook: runbook.md#HoldfastDrift

      - alert: HoldfastDriftByOperator
        expr: min by (job, cause) (holdfast_drift_age_seconds{cause=~"changed-by-hand|rolled-back|frozen|not-in-files"}) > 86400
        labels: {severity: ticket}
        annotations:
          summary: 'Names have differed from their plan files for over a day: {{ $labels.cause }}'
          runbook: runbook.md#HoldfastDriftByOperator

      - alert: HoldfastSoaDiffers
        expr: min by (job) (holdfast_drift_age_seconds{cause="soa-differs"}) > 900
        labels: {severity: ticket}
        annotations:
          summary: 'The SOA record of a zone differs from the one in its zone file'
          runbook: runbook.md#HoldfastSoaDiffers

      - alert: HoldfastRollOutAborted
        expr: min by (job, zone) (holdfast_rollout_aborted) > 0
        labels: {severity: page}
        annotations:
          summary: 'A rollout of {{ $labels.zone }} was aborted, and the zone holds its plans'
          runbook: runbook.md#HoldfastRollOutAborted

      - alert: HoldfastGateSilent
        expr: min by (job, zone) (holdfast_rollout_gate_overdue_seconds) > 120
        labels: {severity: page}
        annotations:
          summary: 'The gate of {{ $labels.zone }} returns no result, so its rollout is stalled'
          runbook: runbook.md#HoldfastGateSilent

      - alert: HoldfastStageAwaitsApproval
        expr: min by (job, zone) (holdfast_rollout_approval_overdue_seconds) > 3600
        labels: {severity: ticket}
        annotations:
          summary: 'A stage of {{ $labels.zone }} has waited for its approval for over an hour'
          runbook: runbook.md#HoldfastStageAwaitsApproval

      - alert: HoldfastPlanFileError
        expr: min by (job) (holdfast_drift_age_seconds{cause="file-error"}) > 300
        labels: {severity: ticket}
        annotations:
          summary: 'Plan files have had an error for {{ $value | humanizeDuration }}'
          runbook: runbook.md#HoldfastPlanFileError

      - alert: HoldfastPlannerHasOtherFiles
        expr: min by (job, cause) (holdfast_drift_names{cause=~"files-(behind|diverged|not-comparable|contested)"}) > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: 'The store refuses the plan files of a planner: {{ $labels.cause }}'
          runbook: runbook.md#HoldfastPlannerHasOtherFiles

      - alert: HoldfastCloneBehind
        expr: min by (job, planner) (holdfast_planner_clone_lag_seconds) > 900
        labels: {severity: ticket}
        annotations:
          summary: 'The clone of planner {{ $labels.planner }} has fetched a commit, but has not moved to it'
          runbook: runbook.md#HoldfastCloneBehind

      - alert: HoldfastFilesNotLive
        expr: min by (job) (holdfast_drift_names{cause="files-not-live"}) > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: 'The newest plan files of a zone are not fully applied'
          runbook: runbook.md#HoldfastFilesNotLive

      - alert: HoldfastPlannerOfEarlierRelease
        expr: min by (job, planner) (holdfast_planner_earlier_release) > 0
        for: 1d
        labels: {severity: ticket}
        annotations:
          summary: 'The zones of planner {{ $labels.planner }} are not protected against outdated plan files'
          runbook: runbook.md#HoldfastPlannerOfEarlierRelease

      - alert: HoldfastPlannerStuck
        expr: min by (job, planner) (holdfast_planner_stuck) > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: 'Planner {{ $labels.planner }} is stuck or gone: its zones follow neither files nor health checks'
          runbook: runbook.md#HoldfastPlannerStuck

      - alert: HoldfastPlannerLost
        expr: max by (job, planner) (holdfast_planner_votes_lost and on (job, instance) holdfast_role{role="leader"} == 1) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'Planner {{ $labels.planner }} has lost its votes, so fewer planners decide which backends are down'
          runbook: runbook.md#HoldfastPlannerLost

      - alert: HoldfastPlannerTrouble
        expr: min by (job, planner) (holdfast_planner_trouble) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: 'Planner {{ $labels.planner }} reports a problem that affects all its zones'
          runbook: runbook.md#HoldfastPlannerTrouble

      - alert: HoldfastPlannerMissedChange
        expr: max by (job, planner) (increase(holdfast_planner_missed_changes[1h])) > 0
        labels: {severity: ticket}
        annotations:
          summary: 'Planner {{ $labels.planner }} noticed a difference only in its full reconciliation of all names'
          runbook: runbook.md#HoldfastPlannerMissedChange

      - alert: HoldfastFrozen
        expr: holdfast_freezes{scope=~"store|zone"} > 0
        for: 1d
        labels: {severity: ticket}
        annotations:
          summary: 'A whole {{ $labels.scope }} has been frozen for a day, so its names get no changes and no failover'
          runbook: runbook.md#HoldfastFrozen

      - alert: HoldfastPlannersDisagree
        expr: holdfast_backends_disputed > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'Backends on whose health the planners disagree: {{ $value }}'
          runbook: runbook.md#HoldfastPlannersDisagree

      - alert: HoldfastNoHealthChecks
        expr: holdfast_backends == 0 and max_over_time(holdfast_backends[1d]) > 0
        for: 3m
        labels: {severity: page}
        annotations:
          summary: 'No planner reports backends any more, so backends that fail stay in the answers'
          runbook: runbook.md#HoldfastNoHealthChecks

      - alert: HoldfastUpdatesRefused
        expr: sum by (job, caller) (holdfast_dns_updates_refused) >= 3
        labels: {severity: ticket}
        annotations:
          summary: '{{ $value }} DNS updates of {{ $labels.caller }} were refused in the last hour'
          runbook: runbook.md#HoldfastUpdatesRefused

      - alert: HoldfastUpdateQueueFull
        expr: increase(holdfast_dns_updates_overflows_total[15m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: 'The queue of DNS updates has overflowed at {{ $labels.instance }}'
          runbook: runbook.md#HoldfastUpdateQueueFull

      - alert: HoldfastDnsSlow
        expr: >-
          histogram_quantile(0.99, sum by (instance, le) (rate(holdfast_dns_replies_seconds_bucket[5m]))) > 0.05
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'The p99 DNS latency of {{ $labels.instance }} is {{ $value | humanizeDuration }}'
          runbook: runbook.md#HoldfastDnsSlow

      - alert: HoldfastDnsServfail
        expr: >-
          sum by (instance) (rate(holdfast_dns_queries_total{rcode="SERVFAIL"}[5m]))
          / sum by (instance) (rate(holdfast_dns_queries_total[5m])) > 0.01
        for: 2m
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.instance }} answers {{ $value | humanizePercentage }} of the DNS queries with SERVFAIL'
          runbook: runbook.md#HoldfastDnsServfail

      - alert: HoldfastSecondaryDiffers
        expr: max(holdfast_secondary_delay_max_seconds) > 600
        labels: {severity: ticket}
        annotations:
          summary: 'The copy of a zone at a secondary has not been current for {{ $value | humanizeDuration }}'
          runbook: runbook.md#HoldfastSecondaryDiffers

      - alert: HoldfastZoneBogus
        expr: max(holdfast_signing_zones_rejected) > 0
        labels: {severity: page}
        annotations:
          summary: 'Signed zones that resolvers reject, because no DS record at the parent matches their keys: {{ $value }}'
          runbook: runbook.md#HoldfastZoneBogus

      - alert: HoldfastSignaturesEnd
        expr: holdfast_signatures_validity_left_ratio < 0.6
        for: 5m
        labels: {severity: page}
        annotations:
          summary: 'Signatures of {{ $labels.instance }} have {{ $value | humanizePercentage }} of their validity left'
          runbook: runbook.md#HoldfastSignaturesEnd

      - alert: HoldfastSigningWaits
        expr: max(holdfast_signing_zones_waiting) > 0
        for: 1d
        labels: {severity: ticket}
        annotations:
          summary: 'Zones whose keys wait for a node, a secondary or the parent: {{ $value }}'
          runbook: runbook.md#HoldfastSigningWaits

      - alert: HoldfastDnstapLoses
        expr: increase(holdfast_dnstap_lost_total[5m]) > 0 or holdfast_dnstap_disconnected == 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} cannot write all its dnstap messages'
          runbook: runbook.md#HoldfastDnstapLoses

      - alert: HoldfastPrivateZonesWrong
        expr: holdfast_dns_private_zone_warnings > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'The private zones of {{ $labels.instance }} do not match the zones in the store'
          runbook: runbook.md#HoldfastPrivateZonesWrong

      - alert: HoldfastPrivateZonesDiffer
        expr: max by (job) (holdfast_dns_private_zones) != min by (job) (holdfast_dns_private_zones)
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: 'A private zone is public at some nodes'
          runbook: runbook.md#HoldfastPrivateZonesDiffer

      - alert: HoldfastPlacesUnusable
        expr: holdfast_dns_places_unusable > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} cannot use its GeoIP database'
          runbook: runbook.md#HoldfastPlacesUnusable

      - alert: HoldfastPlacesMissing
        expr: increase(holdfast_dns_places_missed_total[15m]) > 0 and holdfast_dns_places_built_timestamp_seconds == 0
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.instance }} has no GeoIP database, and ignores the rules that need one'
          runbook: runbook.md#HoldfastPlacesMissing

      - alert: HoldfastPlacesDiffer
        expr: max(holdfast_dns_places_built_timestamp_seconds) != min(holdfast_dns_places_built_timestamp_seconds)
        for: 1d
        labels: {severity: ticket}
        annotations:
          summary: 'The nodes have different GeoIP databases'
          runbook: runbook.md#HoldfastPlacesDiffer

      - alert: HoldfastProvincesMissing
        expr: holdfast_dns_places_provinces_missing == 1
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} has rules for provinces, but a GeoIP database without provinces'
          runbook: runbook.md#HoldfastProvincesMissing

      - alert: HoldfastSigningOverloaded
        expr: sum without (names) (rate(holdfast_signing_queries_dropped_total[5m])) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} gets more queries than it can sign'
          runbook: runbook.md#HoldfastSigningOverloaded

      - alert: HoldfastBug
        expr: >-
          increase(holdfast_dns_failed_total[1h]) > 0
          or increase(holdfast_grpc_failed_total[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} failed on a request because of a bug. Its log has the cause'
          runbook: runbook.md#HoldfastBug
