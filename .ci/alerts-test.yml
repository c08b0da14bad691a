# Cases for docs/monitoring/alerts.yml: in each, node n1 has the problem and n2 has not.
rule_files: [../docs/monitoring/alerts.yml]
evaluation_interval: 1m
tests:
  - name: a node is more than 10 000 entries behind the newest of its cluster
    interval: 1m
    input_series:
      - {series: 'holdfast_applied_index{job="holdfast", instance="n1"}', values: '5000x10'}
      - {series: 'holdfast_applied_index{job="holdfast", instance="n2"}', values: '20000x10'}
      - {series: 'holdfast_applied_index{job="holdfast", instance="n3"}', values: '25000x10'}
      - {series: 'holdfast_applied_index{job="other", instance="n4"}', values: '90000x10'}
    alert_rule_test:
      - {eval_time: 1m, alertname: HoldfastNodeBehind, exp_alerts: []}
      - eval_time: 5m
        alertname: HoldfastNodeBehind
        exp_alerts:
          - exp_labels: {severity: ticket, job: holdfast, instance: n1}
            exp_annotations: {summary: 'n1 is 20k log entries behind', runbook: runbook.md#HoldfastNodeBehind}

  - name: the clock of a node jumps ahead
    interval: 1m
    input_series:
      - {series: 'holdfast_clock_jump_seconds{instance="n1"}', values: '0 7200x5'}
      - {series: 'holdfast_clock_jump_seconds{instance="n2"}', values: '0x6'}
    alert_rule_test:
      - {eval_time: 1m, alertname: HoldfastClockJumped, exp_alerts: []}
      - eval_time: 3m
        alertname: HoldfastClockJumped
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: 'The clock of n1 has jumped ahead by 2h 0m 0s', runbook: runbook.md#HoldfastClockJumped}

  - name: the queue of updates overflows
    interval: 1m
    input_series:
      - {series: 'holdfast_dns_updates_overflows_total{instance="n1"}', values: '0 0 40x20'}
      - {series: 'holdfast_dns_updates_overflows_total{instance="n2"}', values: '7x22'}
    alert_rule_test:
      - eval_time: 3m
        alertname: HoldfastUpdateQueueFull
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: 'The queue of DNS updates has overflowed at n1', runbook: runbook.md#HoldfastUpdateQueueFull}
      - {eval_time: 20m, alertname: HoldfastUpdateQueueFull, exp_alerts: []}

  - name: a node cannot apply a log entry
    interval: 1m
    input_series:
      - {series: 'holdfast_failed_entry_index{instance="n1"}', values: '0x2 12345678x5'}
      - {series: 'holdfast_failed_entry_index{instance="n2"}', values: '0x8'}
    alert_rule_test:
      - {eval_time: 2m, alertname: HoldfastEntryFailed, exp_alerts: []}
      - eval_time: 3m
        alertname: HoldfastEntryFailed
        exp_alerts:
          - exp_labels: {severity: page, instance: n1}
            exp_annotations:
              summary: 'n1 cannot apply log entry 12345678, and answers DNS from the state before it'
              runbook: runbook.md#HoldfastEntryFailed

  - name: a member makes no progress while the leader changes
    interval: 1m
    input_series:
      - {series: 'holdfast_stalled_members{job="holdfast", instance="n1"}', values: '1 1 0 0'}
      - {series: 'holdfast_stalled_members{job="holdfast", instance="n2"}', values: '0 0 1 1'}
      - {series: 'holdfast_stalled_members{job="other", instance="n4"}', values: '0 1 0 0'}
    alert_rule_test:
      - {eval_time: 1m, alertname: HoldfastMemberStalled, exp_alerts: []}
      - eval_time: 3m
        alertname: HoldfastMemberStalled
        exp_alerts:
          - exp_labels: {severity: page, job: holdfast}
            exp_annotations:
              summary: 'Members that are behind the leader and make no progress: 1'
              runbook: runbook.md#HoldfastMemberStalled

  - name: 10 elections in 10 minutes, or one
    interval: 1m
    input_series:
      - {series: 'holdfast_term{instance="n1"}', values: '1+1x20'}
      - {series: 'holdfast_term{instance="n2"}', values: '1x10 2x10'}
    alert_rule_test:
      - eval_time: 15m
        alertname: HoldfastElections
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: 'n1 saw 10 elections in 10 minutes', runbook: runbook.md#HoldfastElections}

  - name: a recount differs, or did before
    interval: 1m
    input_series:
      - {series: 'holdfast_differing_members{instance="n1"}', values: '0x20'}
      - {series: 'holdfast_miscounts_total{instance="n1"}', values: '0x10 1x10'}
      - {series: 'holdfast_differing_members{instance="n2"}', values: '0x20'}
      - {series: 'holdfast_miscounts_total{instance="n2"}', values: '3x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: HoldfastCopyDiffers
        exp_alerts:
          - exp_labels: {severity: page, instance: n1}
            exp_annotations: {summary: n1 found a diverged replica, runbook: runbook.md#HoldfastCopyDiffers}

  - name: a journal fails, and another one only for a moment
    interval: 1m
    input_series:
      - {series: 'holdfast_journal_failing{instance="n1"}', values: '0x10 1x10'}
      - {series: 'holdfast_journal_failing{instance="n2"}', values: '0x14 1 0x5'}
    alert_rule_test:
      - eval_time: 15m
        alertname: HoldfastJournalFailing
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: The journal of n1 loses entries, runbook: runbook.md#HoldfastJournalFailing}

  - name: the copy of a journal fails, and another one only while a member restarts
    interval: 1m
    input_series:
      - {series: 'holdfast_journal_copy_failing{instance="n1"}', values: '0x5 1x40'}
      - {series: 'holdfast_journal_copy_failing{instance="n2"}', values: '0x35 1x10'}
    alert_rule_test:
      - eval_time: 40m
        alertname: HoldfastJournalCopyFailing
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: n1 cannot copy the journal from the other members, runbook: runbook.md#HoldfastJournalCopyFailing}

  - name: a snapshot fails
    interval: 1m
    input_series:
      - {series: 'holdfast_snapshots_total{instance="n1", outcome="failed"}', values: '0x10 1x10'}
      - {series: 'holdfast_snapshots_total{instance="n2", outcome="failed"}', values: '0x20'}
      - {series: 'holdfast_snapshots_total{instance="n2", outcome="taken"}', values: '0+1x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: HoldfastSnapshotFailed
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1, outcome: failed}
            exp_annotations: {summary: n1 could not write a snapshot, runbook: runbook.md#HoldfastSnapshotFailed}

  - name: certificates, a token and a key expire in 10 days, and the backup of one cluster is overdue
    interval: 1m
    input_series:
      - {series: 'holdfast_expiry_timestamp_seconds{instance="n1",kind="node",name="n1"}', values: '864300x5'}
      - {series: 'holdfast_expiry_warning{instance="n1",kind="node",name="n1"}', values: '1x5'}
      - {series: 'holdfast_expiry_timestamp_seconds{instance="n2",kind="node",name="n1"}', values: '864300x5'}
      - {series: 'holdfast_expiry_warning{instance="n2",kind="node",name="n1"}', values: '1x5'}
      - {series: 'holdfast_expiry_timestamp_seconds{instance="n2",kind="node",name="n2"}', values: '864300x5'}
      - {series: 'holdfast_expiry_warning{instance="n2",kind="node",name="n2"}', values: '0x5'}
      - {series: 'holdfast_expiry_timestamp_seconds{instance="n1",kind="ca",name="root"}', values: '864300x5'}
      - {series: 'holdfast_expiry_warning{instance="n1",kind="ca",name="root"}', values: '1x5'}
      - {series: 'holdfast_expiry_timestamp_seconds{instance="n1",kind="caller",name="planner"}', values: '864300x5'}
      - {series: 'holdfast_expiry_warning{instance="n1",kind="caller",name="planner"}', values: '1x5'}
      - {series: 'holdfast_expiry_timestamp_seconds{instance="n1",kind="token",name="ci"}', values: '864300x5'}
      - {series: 'holdfast_expiry_warning{instance="n1",kind="token",name="ci"}', values: '1x5'}
      - {series: 'holdfast_expiry_timestamp_seconds{instance="n1",kind="token",name="short"}', values: '864300x5'}
      - {series: 'holdfast_expiry_warning{instance="n1",kind="token",name="short"}', values: '0x5'}
      - {series: 'holdfast_expiry_timestamp_seconds{instance="n1",kind="key",name="dhcp"}', values: '864300x5'}
      - {series: 'holdfast_expiry_warning{instance="n1",kind="key",name="dhcp"}', values: '1x5'}
      - {series: 'holdfast_expiry_timestamp_seconds{instance="n1",kind="backup",name="main"}', values: '0x5'}
      - {series: 'holdfast_expiry_warning{instance="n1",kind="backup",name="main"}', values: '1x5'}
      - {series: 'holdfast_expiry_timestamp_seconds{instance="n2",kind="backup",name="other"}', values: '864300x5'}
      - {series: 'holdfast_expiry_warning{instance="n2",kind="backup",name="other"}', values: '0x5'}
      - {series: 'holdfast_expiry_timestamp_seconds{instance="n3",kind="backup",name="other"}', values: '0x5'}
      - {series: 'holdfast_expiry_warning{instance="n3",kind="backup",name="other"}', values: '1x5'}
    alert_rule_test:
      - eval_time: 5m
        alertname: HoldfastCertificateEnds
        exp_alerts:
          - exp_labels: {severity: ticket, kind: node, name: n1}
            exp_annotations: {summary: The certificate of node n1 expires in 10d 0h 0m 0s, runbook: runbook.md#HoldfastCertificateEnds}
          - exp_labels: {severity: ticket, kind: ca, name: root}
            exp_annotations: {summary: The certificate of ca root expires in 10d 0h 0m 0s, runbook: runbook.md#HoldfastCertificateEnds}
          - exp_labels: {severity: ticket, kind: caller, name: planner}
            exp_annotations: {summary: The certificate of caller planner expires in 10d 0h 0m 0s, runbook: runbook.md#HoldfastCertificateEnds}
      - eval_time: 5m
        alertname: HoldfastTokenEnds
        exp_alerts:
          - exp_labels: {severity: ticket, kind: token, name: ci}
            exp_annotations: {summary: The token ci expires in 10d 0h 0m 0s, runbook: runbook.md#HoldfastTokenEnds}
          - exp_labels: {severity: ticket, kind: key, name: dhcp}
            exp_annotations: {summary: The key dhcp expires in 10d 0h 0m 0s, runbook: runbook.md#HoldfastTokenEnds}
      - eval_time: 5m
        alertname: HoldfastBackupOverdue
        exp_alerts:
          - exp_labels: {severity: ticket, name: main}
            exp_annotations: {summary: A backup of cluster main is overdue by 5m 0s, runbook: runbook.md#HoldfastBackupOverdue}

  - name: 2 % of the DNS answers take over 50 ms, or 0.5 %
    interval: 1m
    input_series:
      - {series: 'holdfast_dns_replies_seconds_bucket{instance="n1", le="0.05"}', values: '0+98x20'}
      - {series: 'holdfast_dns_replies_seconds_bucket{instance="n1", le="0.1"}', values: '0+100x20'}
      - {series: 'holdfast_dns_replies_seconds_bucket{instance="n1", le="+Inf"}', values: '0+100x20'}
      - {series: 'holdfast_dns_replies_seconds_bucket{instance="n2", le="0.05"}', values: '0+995x20'}
      - {series: 'holdfast_dns_replies_seconds_bucket{instance="n2", le="0.1"}', values: '0+1000x20'}
      - {series: 'holdfast_dns_replies_seconds_bucket{instance="n2", le="+Inf"}', values: '0+1000x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: HoldfastDnsSlow
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: The p99 DNS latency of n1 is 75ms, runbook: runbook.md#HoldfastDnsSlow}

  - name: 5 % of the DNS answers are SERVFAIL, or 0.5 %
    interval: 1m
    input_series:
      - {series: 'holdfast_dns_queries_total{instance="n1", rcode="NOERROR"}', values: '0+95x20'}
      - {series: 'holdfast_dns_queries_total{instance="n1", rcode="SERVFAIL"}', values: '0+5x20'}
      - {series: 'holdfast_dns_queries_total{instance="n2", rcode="NOERROR"}', values: '0+995x20'}
      - {series: 'holdfast_dns_queries_total{instance="n2", rcode="SERVFAIL"}', values: '0+5x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: HoldfastDnsServfail
        exp_alerts:
          - exp_labels: {severity: page, instance: n1}
            exp_annotations: {summary: n1 answers 5% of the DNS queries with SERVFAIL, runbook: runbook.md#HoldfastDnsServfail}

  - name: a call fails because of a bug, or with NOT_FOUND
    interval: 1m
    input_series:
      - {series: 'holdfast_grpc_failed_total{instance="n1"}', values: '0x10 1x10'}
      - {series: 'holdfast_grpc_calls_seconds_count{instance="n2", code="NOT_FOUND"}', values: '0+9x20'}
      - {series: 'holdfast_dns_failed_total{instance="n2"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: HoldfastBug
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: n1 failed on a request because of a bug. Its log has the cause, runbook: runbook.md#HoldfastBug}

  - name: planners stop reporting backends, or never did
    interval: 1m
    input_series:
      - {series: 'holdfast_backends{instance="n1"}', values: '5x10 0x20'}
      - {series: 'holdfast_backends{instance="n2"}', values: '0x30'}
    alert_rule_test:
      - {eval_time: 12m, alertname: HoldfastNoHealthChecks, exp_alerts: []}
      - eval_time: 20m
        alertname: HoldfastNoHealthChecks
        exp_alerts:
          - exp_labels: {severity: page, instance: n1}
            exp_annotations:
              summary: 'No planner reports backends any more, so backends that fail stay in the answers'
              runbook: runbook.md#HoldfastNoHealthChecks

  - name: a parent has a wrong DS
    interval: 1h
    input_series:
      - {series: 'holdfast_signing_zones_rejected{instance="n1"}', values: '0 0 2x30'}
    alert_rule_test:
      - {eval_time: 1h, alertname: HoldfastZoneBogus, exp_alerts: []}
      - eval_time: 2h
        alertname: HoldfastZoneBogus
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: 'Signed zones that resolvers reject, because no DS record at the parent matches their keys: 2'
              runbook: runbook.md#HoldfastZoneBogus

  - name: a secondary stays ahead; only the leader measures that
    interval: 1m
    input_series:
      - {series: 'holdfast_secondary_delay_max_seconds{instance="n1"}', values: '0+60x20'}
      - {series: 'holdfast_secondary_delay_max_seconds{instance="n2"}', values: '0x20'}
    alert_rule_test:
      - {eval_time: 9m, alertname: HoldfastSecondaryDiffers, exp_alerts: []}
      - eval_time: 15m
        alertname: HoldfastSecondaryDiffers
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: The copy of a zone at a secondary has not been current for 15m 0s
              runbook: runbook.md#HoldfastSecondaryDiffers

  - name: keys wait for a day
    interval: 1m
    input_series:
      - {series: 'holdfast_signing_zones_waiting{instance="n1"}', values: '0x60 3x1500'}
    alert_rule_test:
      - {eval_time: 24h, alertname: HoldfastSigningWaits, exp_alerts: []}
      - eval_time: 26h
        alertname: HoldfastSigningWaits
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: 'Zones whose keys wait for a node, a secondary or the parent: 3'
              runbook: runbook.md#HoldfastSigningWaits

  - name: signatures of one node are not renewed
    interval: 1m
    input_series:
      - {series: 'holdfast_signatures_validity_left_ratio{instance="n1"}', values: '0.5x20'}
      - {series: 'holdfast_signatures_validity_left_ratio{instance="n2"}', values: '0.72x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: HoldfastSignaturesEnd
        exp_alerts:
          - exp_labels: {severity: page, instance: n1}
            exp_annotations:
              summary: Signatures of n1 have 50% of their validity left
              runbook: runbook.md#HoldfastSignaturesEnd

  - name: a plan waits, but at n2 only for a freeze; n3 is of an earlier release
    interval: 1m
    input_series:
      - {series: 'holdfast_plan_waiting_seconds{instance="n1"}', values: '0+60x20'}
      - {series: 'holdfast_plan_waiting_seconds{instance="n2"}', values: '0+60x20'}
      - {series: 'holdfast_plan_waiting_seconds{instance="n3"}', values: '0+60x20'}
      - {series: 'holdfast_plan_unfrozen_waiting_seconds{instance="n1"}', values: '0+60x20'}
      - {series: 'holdfast_plan_unfrozen_waiting_seconds{instance="n2"}', values: '0x20'}
    alert_rule_test:
      - {eval_time: 4m, alertname: HoldfastPlanWaits, exp_alerts: []}
      - eval_time: 10m
        alertname: HoldfastPlanWaits
        exp_alerts:
          - exp_labels: {severity: page, instance: n1}
            exp_annotations:
              summary: 'A plan has not gone live for 10m 0s'
              runbook: runbook.md#HoldfastPlanWaits
          - exp_labels: {severity: page, instance: n3}
            exp_annotations:
              summary: 'A plan has not gone live for 10m 0s'
              runbook: runbook.md#HoldfastPlanWaits

  - name: drift lasts, and a node that is cut off still has drift that has ended
    interval: 1m
    input_series:
      - {series: 'holdfast_drift_age_seconds{instance="n1", cause="removal-limited"}', values: '0+60x30'}
      - {series: 'holdfast_drift_age_seconds{instance="n1", cause="changed-by-hand"}', values: '0+60x30'}
      - {series: 'holdfast_drift_age_seconds{instance="n1", cause="frozen"}', values: '0+60x30'}
      - {series: 'holdfast_drift_age_seconds{instance="n1", cause="file-error"}', values: '0+60x30'}
      - {series: 'holdfast_drift_age_seconds{instance="n1", cause="waiting-for-enactor"}', values: '0+60x30'}
      - {series: 'holdfast_drift_age_seconds{instance="n2", cause="waiting-for-enactor"}', values: '0x30'}
    alert_rule_test:
      - {eval_time: 10m, alertname: HoldfastDrift, exp_alerts: []}
      - eval_time: 20m
        alertname: HoldfastDrift
        exp_alerts:
          - exp_labels: {severity: page, cause: removal-limited}
            exp_annotations:
              summary: 'Names have differed from the desired state for 20m 0s: removal-limited'
              runbook: runbook.md#HoldfastDrift
      - {eval_time: 20m, alertname: HoldfastDriftByOperator, exp_alerts: []}
      - {eval_time: 4m, alertname: HoldfastPlanFileError, exp_alerts: []}
      - eval_time: 10m
        alertname: HoldfastPlanFileError
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: 'Plan files have had an error for 10m 0s'
              runbook: runbook.md#HoldfastPlanFileError

  - name: planners have other files or an earlier release, and nobody is paged for that
    interval: 1m
    input_series:
      - {series: 'holdfast_drift_names{instance="n1", cause="files-diverged"}', values: '1x30'}
      - {series: 'holdfast_drift_age_seconds{instance="n1", cause="files-diverged"}', values: '0+60x30'}
      - {series: 'holdfast_drift_names{instance="n1", cause="files-behind"}', values: '0x15 1x15'}
      - {series: 'holdfast_drift_names{instance="n1", cause="files-not-live"}', values: '1x30'}
      - {series: 'holdfast_planner_earlier_release{instance="n1", planner="p1"}', values: '1x1500'}
      - {series: 'holdfast_planner_clone_lag_seconds{instance="n1", planner="p2"}', values: '0+60x30'}
    alert_rule_test:
      - {eval_time: 20m, alertname: HoldfastDrift, exp_alerts: []}
      - eval_time: 20m
        alertname: HoldfastPlannerHasOtherFiles
        exp_alerts:
          - exp_labels: {severity: ticket, cause: files-diverged}
            exp_annotations:
              summary: 'The store refuses the plan files of a planner: files-diverged'
              runbook: runbook.md#HoldfastPlannerHasOtherFiles
      - eval_time: 20m
        alertname: HoldfastFilesNotLive
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: 'The newest plan files of a zone are not fully applied'
              runbook: runbook.md#HoldfastFilesNotLive
      - {eval_time: 10m, alertname: HoldfastCloneBehind, exp_alerts: []}
      - eval_time: 20m
        alertname: HoldfastCloneBehind
        exp_alerts:
          - exp_labels: {severity: ticket, planner: p2}
            exp_annotations:
              summary: 'The clone of planner p2 has fetched a commit, but has not moved to it'
              runbook: runbook.md#HoldfastCloneBehind
      - {eval_time: 23h, alertname: HoldfastPlannerOfEarlierRelease, exp_alerts: []}
      - eval_time: 25h
        alertname: HoldfastPlannerOfEarlierRelease
        exp_alerts:
          - exp_labels: {severity: ticket, planner: p1}
            exp_annotations:
              summary: 'The zones of planner p1 are not protected against outdated plan files'
              runbook: runbook.md#HoldfastPlannerOfEarlierRelease

  - name: one node has stopped counting the drift, one counts slowly, and one has just started
    interval: 1m
    input_series:
      - {series: 'holdfast_drift_lag_seconds{instance="n1"}', values: '0+60x20'}
      - {series: 'holdfast_drift_lag_seconds{instance="n2"}', values: '40x20'}
      - {series: 'holdfast_drift_age_seconds{instance="n2", cause="refused-by-guard"}', values: '0+60x20'}
      - {series: 'holdfast_drift_age_seconds{instance="n3", cause="refused-by-guard"}', values: '0+60x19 NaN'}
    alert_rule_test:
      - {eval_time: 10m, alertname: HoldfastDriftNotCounted, exp_alerts: []}
      - eval_time: 12m
        alertname: HoldfastDriftNotCounted
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations:
              summary: 'n1 has not counted the drift for 12m 0s'
              runbook: runbook.md#HoldfastDriftNotCounted
      - eval_time: 20m
        alertname: HoldfastDrift
        exp_alerts:
          - exp_labels: {severity: page, cause: refused-by-guard}
            exp_annotations:
              summary: 'Names have differed from the desired state for 20m 0s: refused-by-guard'
              runbook: runbook.md#HoldfastDrift

  - name: names fail in one zone, have failed over in another, and look worse to a node that is cut off
    interval: 1m
    input_series:
      - {series: 'holdfast_role{instance="n1", role="leader"}', values: '1x20'}
      - {series: 'holdfast_role{instance="n2", role="leader"}', values: '0x20'}
      - {series: 'holdfast_condition_names{instance="n1", zone="eu.example.", condition="answers-dead"}', values: '1x20'}
      - {series: 'holdfast_condition_names{instance="n1", zone="eu.example.", condition="answers-drained"}', values: '2x20'}
      - {series: 'holdfast_condition_names{instance="n1", zone="eu.example.", condition="withdrawn"}', values: '4x20'}
      - {series: 'holdfast_condition_names{instance="n1", zone="eu.example.", condition="unchecked"}', values: '8x20'}
      - {series: 'holdfast_condition_names{instance="n1", zone="us.example.", condition="degraded"}', values: '5x20'}
      - {series: 'holdfast_condition_names{instance="n1", zone="us.example.", condition="on-fallback"}', values: '5x20'}
      - {series: 'holdfast_condition_names{instance="n2", zone="us.example.", condition="answers-dead"}', values: '5x20'}
      - {series: 'holdfast_condition_names{instance="n2", zone="us.example.", condition="unchecked"}', values: '5x20'}
    alert_rule_test:
      - {eval_time: 1m, alertname: HoldfastNamesFailing, exp_alerts: []}
      - {eval_time: 10m, alertname: HoldfastNamesUnchecked, exp_alerts: []}
      - eval_time: 3m
        alertname: HoldfastNamesFailing
        exp_alerts:
          - exp_labels: {severity: page, zone: eu.example.}
            exp_annotations:
              summary: 'Names of eu.example. that answer with dead or drained backends, or have failed closed: 7'
              runbook: runbook.md#HoldfastNamesFailing
      - eval_time: 16m
        alertname: HoldfastNamesUnchecked
        exp_alerts:
          - exp_labels: {severity: page, zone: eu.example.}
            exp_annotations:
              summary: 'Names of eu.example. that are unchecked, and would not fail over: 8'
              runbook: runbook.md#HoldfastNamesUnchecked

  - name: the refreshes of the leader fail, and a follower lags a little
    interval: 1m
    input_series:
      - {series: 'holdfast_role{instance="n1", role="leader"}', values: '1x20'}
      - {series: 'holdfast_role{instance="n2", role="leader"}', values: '0x20'}
      - {series: 'holdfast_refresh_lag_seconds{instance="n1"}', values: '0+60x20'}
      - {series: 'holdfast_refresh_lag_seconds{instance="n2"}', values: '200x20'}
      - {series: 'holdfast_refresh_failures_total{instance="n1"}', values: '0+30x20'}
      - {series: 'holdfast_refresh_failures_total{instance="n2"}', values: '0x20'}
    alert_rule_test:
      - {eval_time: 1m, alertname: HoldfastRefreshLags, exp_alerts: []}
      - eval_time: 2m
        alertname: HoldfastRefreshLags
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: 'Answers have been behind health checks and drains for 2m 0s'
              runbook: runbook.md#HoldfastRefreshLags
      - eval_time: 2m
        alertname: HoldfastRefreshFails
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations:
              summary: 'n1 cannot update its answers after health checks and drains'
              runbook: runbook.md#HoldfastRefreshFails

  - name: rollouts need an operator
    interval: 1m
    input_series:
      - {series: 'holdfast_rollout_aborted{instance="n1", zone="eu.example."}', values: '1x10'}
      - {series: 'holdfast_rollout_gate_overdue_seconds{instance="n1", zone="eu.example."}', values: '0+60x10'}
      - {series: 'holdfast_rollout_approval_overdue_seconds{instance="n1", zone="eu.example."}', values: '3500+60x10'}
    alert_rule_test:
      - {eval_time: 1m, alertname: HoldfastGateSilent, exp_alerts: []}
      - eval_time: 5m
        alertname: HoldfastRollOutAborted
        exp_alerts:
          - exp_labels: {severity: page, zone: eu.example.}
            exp_annotations:
              summary: 'A rollout of eu.example. was aborted, and the zone holds its plans'
              runbook: runbook.md#HoldfastRollOutAborted
      - eval_time: 5m
        alertname: HoldfastGateSilent
        exp_alerts:
          - exp_labels: {severity: page, zone: eu.example.}
            exp_annotations:
              summary: 'The gate of eu.example. returns no result, so its rollout is stalled'
              runbook: runbook.md#HoldfastGateSilent
      - eval_time: 5m
        alertname: HoldfastStageAwaitsApproval
        exp_alerts:
          - exp_labels: {severity: ticket, zone: eu.example.}
            exp_annotations:
              summary: 'A stage of eu.example. has waited for its approval for over an hour'
              runbook: runbook.md#HoldfastStageAwaitsApproval

  - name: a differing SOA is a ticket, and a cause of a later release pages nobody
    interval: 1m
    input_series:
      - {series: 'holdfast_drift_age_seconds{instance="n1", cause="soa-differs"}', values: '0+60x30'}
      - {series: 'holdfast_drift_age_seconds{instance="n1", cause="of-a-later-release"}', values: '0+60x30'}
    alert_rule_test:
      - {eval_time: 10m, alertname: HoldfastSoaDiffers, exp_alerts: []}
      - {eval_time: 20m, alertname: HoldfastDrift, exp_alerts: []}
      - eval_time: 20m
        alertname: HoldfastSoaDiffers
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: 'The SOA record of a zone differs from the one in its zone file'
              runbook: runbook.md#HoldfastSoaDiffers

  - name: a manual change has stayed for a day
    interval: 1m
    input_series:
      - {series: 'holdfast_drift_age_seconds{instance="n1", cause="changed-by-hand"}', values: '86400+60x10'}
      - {series: 'holdfast_drift_age_seconds{instance="n1", cause="frozen"}', values: '3600+60x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: HoldfastDriftByOperator
        exp_alerts:
          - exp_labels: {severity: ticket, cause: changed-by-hand}
            exp_annotations:
              summary: 'Names have differed from their plan files for over a day: changed-by-hand'
              runbook: runbook.md#HoldfastDriftByOperator

  - name: planner p1 falls silent, p2 restarts, and p3 only seems silent to a node that is cut off
    interval: 1m
    input_series:
      - {series: 'holdfast_planner_stuck{instance="n1", planner="p1"}', values: '0x2 1x10'}
      - {series: 'holdfast_planner_stuck{instance="n1", planner="p2"}', values: '0x8 1 1 0x3'}
      - {series: 'holdfast_planner_stuck{instance="n1", planner="p3"}', values: '1x13'}
      - {series: 'holdfast_planner_stuck{instance="n2", planner="p3"}', values: '0x13'}
    alert_rule_test:
      - eval_time: 10m
        alertname: HoldfastPlannerStuck
        exp_alerts:
          - exp_labels: {severity: page, planner: p1}
            exp_annotations:
              summary: 'Planner p1 is stuck or gone: its zones follow neither files nor health checks'
              runbook: runbook.md#HoldfastPlannerStuck

  - name: two nodes together refuse three updates of dhcp, and one refuses two of acme
    interval: 1m
    input_series:
      - {series: 'holdfast_dns_updates_refused{instance="n1", caller="dhcp"}', values: '2x10'}
      - {series: 'holdfast_dns_updates_refused{instance="n2", caller="dhcp"}', values: '1x10'}
      - {series: 'holdfast_dns_updates_refused{instance="n1", caller="acme"}', values: '2x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: HoldfastUpdatesRefused
        exp_alerts:
          - exp_labels: {severity: ticket, caller: dhcp}
            exp_annotations:
              summary: '3 DNS updates of dhcp were refused in the last hour'
              runbook: runbook.md#HoldfastUpdatesRefused

  - name: planner p1 reports trouble and has missed a change, and p2 has restarted after one
    interval: 1m
    input_series:
      - {series: 'holdfast_planner_trouble{instance="n1", planner="p1"}', values: '1x20'}
      - {series: 'holdfast_planner_trouble{instance="n1", planner="p2"}', values: '0x20'}
      - {series: 'holdfast_planner_missed_changes{instance="n1", planner="p1"}', values: '0x10 1x10'}
      - {series: 'holdfast_planner_missed_changes{instance="n1", planner="p2"}', values: '3x10 0x10'}
    alert_rule_test:
      - eval_time: 15m
        alertname: HoldfastPlannerTrouble
        exp_alerts:
          - exp_labels: {severity: page, planner: p1}
            exp_annotations:
              summary: 'Planner p1 reports a problem that affects all its zones'
              runbook: runbook.md#HoldfastPlannerTrouble
      - eval_time: 15m
        alertname: HoldfastPlannerMissedChange
        exp_alerts:
          - exp_labels: {severity: ticket, planner: p1}
            exp_annotations:
              summary: 'Planner p1 noticed a difference only in its full reconciliation of all names'
              runbook: runbook.md#HoldfastPlannerMissedChange

  # The reader of n1 is slow, that of n2 is absent, and that of n3 was restarted once.
  - interval: 1m
    input_series:
      - {series: 'holdfast_dnstap_lost_total{instance="n1"}', values: '0+50x20'}
      - {series: 'holdfast_dnstap_disconnected{instance="n2"}', values: '1x20'}
      - {series: 'holdfast_dnstap_lost_total{instance="n3"}', values: '0x12 50x8'}
      - {series: 'holdfast_dnstap_disconnected{instance="n3"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: HoldfastDnstapLoses
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations:
              summary: 'n1 cannot write all its dnstap messages'
              runbook: runbook.md#HoldfastDnstapLoses
          - exp_labels: {severity: ticket, instance: n2}
            exp_annotations:
              summary: 'n2 cannot write all its dnstap messages'
              runbook: runbook.md#HoldfastDnstapLoses

  - interval: 1m
    input_series:
      - {series: 'holdfast_config_reload_failed{instance="n1"}', values: '0x8 1x1 0x60'}
      - {series: 'holdfast_config_reload_failed{instance="n2"}', values: '1x70'}
      - {series: 'holdfast_config_keys_pending_restart{instance="n1"}', values: '2x70'}
      - {series: 'holdfast_config_keys_pending_restart{instance="n2"}', values: '0x40 1x30'}
    alert_rule_test:
      - eval_time: 10m
        alertname: HoldfastReloadFailed
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n2}
            exp_annotations:
              summary: 'n2 has refused its configuration file'
              runbook: runbook.md#HoldfastReloadFailed
      - eval_time: 65m
        alertname: HoldfastRestartPending
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations:
              summary: 'n1 needs a restart to apply its configuration file'
              runbook: runbook.md#HoldfastRestartPending

  - interval: 1m
    input_series:
      - {series: 'holdfast_dns_private_zone_warnings{instance="n1"}', values: '0x40'}
      - {series: 'holdfast_dns_private_zone_warnings{instance="n2"}', values: '1x40'}
      - {series: 'holdfast_dns_private_zones{instance="n1"}', values: '1x35 2x5'}
      - {series: 'holdfast_dns_private_zones{instance="n2"}', values: '2x40'}
      - {series: 'holdfast_dns_private_zones{job="other", instance="n4"}', values: '0x40'}
    alert_rule_test:
      - eval_time: 10m
        alertname: HoldfastPrivateZonesWrong
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n2}
            exp_annotations:
              summary: 'The private zones of n2 do not match the zones in the store'
              runbook: runbook.md#HoldfastPrivateZonesWrong
      - eval_time: 33m
        alertname: HoldfastPrivateZonesDiffer
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: 'A private zone is public at some nodes'
              runbook: runbook.md#HoldfastPrivateZonesDiffer
      - eval_time: 39m
        alertname: HoldfastPrivateZonesDiffer

  - interval: 1m
    input_series:
      - {series: 'holdfast_dns_places_unusable{instance="n1"}', values: '0x1500'}
      - {series: 'holdfast_dns_places_unusable{instance="n2"}', values: '1x1500'}
      - {series: 'holdfast_dns_places_built_timestamp_seconds{instance="n1"}', values: '0x1500'}
      - {series: 'holdfast_dns_places_built_timestamp_seconds{instance="n2"}', values: '1000x1500'}
      - {series: 'holdfast_dns_places_missed_total{instance="n1"}', values: '0+1x20'}
      - {series: 'holdfast_dns_places_missed_total{instance="n2"}', values: '0+1x5 5x15'}
      - {series: 'holdfast_dns_places_provinces_missing{instance="n1"}', values: '0x20'}
      - {series: 'holdfast_dns_places_provinces_missing{instance="n2"}', values: '1x20'}
      - {series: 'holdfast_signing_queries_dropped_total{instance="n1", names="other"}', values: '0x12 900x8'}
      - {series: 'holdfast_signing_queries_dropped_total{instance="n2", names="other"}', values: '0+900x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: HoldfastProvincesMissing
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n2}
            exp_annotations:
              summary: 'n2 has rules for provinces, but a GeoIP database without provinces'
              runbook: runbook.md#HoldfastProvincesMissing
      - eval_time: 15m
        alertname: HoldfastSigningOverloaded
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n2}
            exp_annotations:
              summary: 'n2 gets more queries than it can sign'
              runbook: runbook.md#HoldfastSigningOverloaded
      - eval_time: 10m
        alertname: HoldfastPlacesUnusable
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n2}
            exp_annotations:
              summary: 'n2 cannot use its GeoIP database'
              runbook: runbook.md#HoldfastPlacesUnusable
      - eval_time: 10m
        alertname: HoldfastPlacesMissing
        exp_alerts:
          - exp_labels: {severity: page, instance: n1}
            exp_annotations:
              summary: 'n1 has no GeoIP database, and ignores the rules that need one'
              runbook: runbook.md#HoldfastPlacesMissing
      - eval_time: 25h
        alertname: HoldfastPlacesDiffer
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: 'The nodes have different GeoIP databases'
              runbook: runbook.md#HoldfastPlacesDiffer

  - name: a fallback lasts through an election, a planner is lost, and an edit waits for dead backends; n3 has an old state
    interval: 1m
    input_series:
      - {series: 'holdfast_role{instance="n1", role="leader"}', values: '1x29 0x40'}
      - {series: 'holdfast_role{instance="n2", role="leader"}', values: '0x31 1x38'}
      - {series: 'holdfast_role{instance="n3", role="leader"}', values: '0x70'}
      - {series: 'holdfast_condition_names{instance="n1", zone="eu.", condition="on-fallback"}', values: '3x70'}
      - {series: 'holdfast_condition_names{instance="n2", zone="eu.", condition="on-fallback"}', values: '3x70'}
      - {series: 'holdfast_condition_names{instance="n2", zone="eu.", condition="degraded"}', values: '9x70'}
      - {series: 'holdfast_condition_names{instance="n3", zone="us.", condition="on-fallback"}', values: '1x70'}
      - {series: 'holdfast_planner_votes_lost{instance="n1", planner="east"}', values: '1x10 stale'}
      - {series: 'holdfast_planner_votes_lost{instance="n3", planner="west"}', values: '1x70'}
      - {series: 'holdfast_drift_age_seconds{instance="n1", cause="dead-answer"}', values: '0+60x20'}
    alert_rule_test:
      - {eval_time: 59m, alertname: HoldfastNamesOnFallback, exp_alerts: []}
      - eval_time: 61m
        alertname: HoldfastNamesOnFallback
        exp_alerts:
          - exp_labels: {severity: ticket, zone: eu.}
            exp_annotations: {summary: 'Names of eu. that answer from a fallback: 3', runbook: runbook.md#HoldfastNamesOnFallback}
      - {eval_time: 4m, alertname: HoldfastPlannerLost, exp_alerts: []}
      - eval_time: 6m
        alertname: HoldfastPlannerLost
        exp_alerts:
          - exp_labels: {severity: ticket, planner: east}
            exp_annotations:
              summary: 'Planner east has lost its votes, so fewer planners decide which backends are down'
              runbook: runbook.md#HoldfastPlannerLost
      - {eval_time: 12m, alertname: HoldfastPlannerLost, exp_alerts: []}
      - eval_time: 16m
        alertname: HoldfastDrift
        exp_alerts:
          - exp_labels: {severity: page, cause: dead-answer}
            exp_annotations:
              summary: 'Names have differed from the desired state for 16m 0s: dead-answer'
              runbook: runbook.md#HoldfastDrift
