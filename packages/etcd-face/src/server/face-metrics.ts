/** The face's own metrics. They have etcd's names where etcd has them, so its alerts apply. */

import { counter, gauge, type Metric } from "@engenho/sdk/internal";
import { memberId } from "../protocol/messages.ts";
import type { Engine } from "../storage/engine.ts";

interface Active {
  readonly engine: Engine;
  readonly heartbeat: { readonly isWritable: boolean };
  readonly maxHistoryBytes: number;
}

/** Each is set while the face has that role. It has neither while it loads the store. */
export interface Roles {
  active?: Active;
  standby?: { readonly isReady: boolean } | undefined;
}

/** The face that answers a page. Through a standby's port for clients, that is the active one. */
export interface Answering extends Roles {
  readonly url: string;
  readonly isServing: boolean;
}

export function faceMetrics({ url, isServing, active, standby }: Answering): readonly Metric[] {
  const metrics: Metric[] = [
    {
      name: "engenho_etcd_face_active",
      type: "gauge",
      help: "1 if the face that these metrics describe answers calls.",
      samples: [{ labels: { url }, value: Number(isServing) }],
    },
  ];
  if (standby !== undefined)
    metrics.push(
      gauge(
        "engenho_etcd_face_standby_ready",
        "0 if this standby could not take over.",
        Number(standby.isReady),
      ),
    );
  return active === undefined ? metrics : [...metrics, ...activeMetrics(active)];
}

function activeMetrics({ engine, heartbeat, maxHistoryBytes }: Active): readonly Metric[] {
  const { quota, keyspace, failedWrites } = engine;
  const size = "The size of the data, as the quota counts it.";
  return [
    gauge(
      "engenho_etcd_face_writable",
      "0 while heartbeats fail or hang.",
      Number(heartbeat.isWritable),
    ),
    counter("etcd_server_proposals_failed_total", "Writes that failed in the store.", failedWrites),
    gauge("etcd_server_quota_backend_bytes", "The quota.", quota.maxBytes),
    gauge("etcd_mvcc_db_total_size_in_bytes", size, quota.usedBytes),
    gauge("etcd_mvcc_db_total_size_in_use_in_bytes", size, quota.usedBytes),
    {
      name: "etcd_debugging_server_alarms",
      type: "gauge",
      help: "1 while the alarm is raised.",
      samples: [
        {
          labels: { server_id: `${memberId}`, alarm_type: "NOSPACE" },
          value: Number(quota.hasAlarm),
        },
      ],
    },
    gauge("engenho_etcd_face_history_bytes", "Memory for old versions.", keyspace.historyBytes),
    gauge("engenho_etcd_face_history_limit_bytes", "The limit of the history.", maxHistoryBytes),
    counter(
      "engenho_etcd_face_early_compactions_total",
      "Times that the history has reached its limit.",
      keyspace.earlyCompactions,
    ),
  ];
}
