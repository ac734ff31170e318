/** Counts a server's requests, and writes metrics in the text format of Prometheus. */

import process from "node:process";

/** The upper bounds of the duration histogram, in seconds. */
const bounds = [0.001, 0.005, 0.025, 0.1, 0.5, 2.5, 10];

/** A value with its labels. */
interface Sample {
  readonly suffix?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly value: number;
}

/** A metric and its current values. */
export interface Metric {
  readonly name: string;
  readonly type: "counter" | "gauge" | "histogram";
  readonly help: string;
  readonly samples: readonly Sample[];
}

interface Durations {
  /** How many requests took at most each of the bounds. */
  readonly buckets: { readonly bound: number; count: number }[];
  count: number;
  seconds: number;
}

/** The number and the duration of requests. */
export class RequestMetrics {
  readonly #counts = new Map<string, { readonly labels: Record<string, string>; value: number }>();
  readonly #durations = new Map<string, Durations>();

  add(verb: string, resource: string, code: string, seconds: number): void {
    const key = `${verb} ${resource} ${code}`;
    this.#counts.getOrInsert(key, { labels: { verb, resource, code }, value: 0 }).value++;

    const durations = this.#durations.getOrInsertComputed(verb, () => ({
      buckets: bounds.map((bound) => ({ bound, count: 0 })),
      count: 0,
      seconds: 0,
    }));
    for (const bucket of durations.buckets) if (seconds <= bucket.bound) bucket.count++;
    durations.count++;
    durations.seconds += seconds;
  }

  metrics(): readonly Metric[] {
    return [
      {
        name: "engenho_requests_total",
        type: "counter",
        help: "Requests that were answered.",
        samples: [...this.#counts.values()],
      },
      {
        name: "engenho_request_duration_seconds",
        type: "histogram",
        help: "The time until the response began.",
        samples: [...this.#durations].flatMap(([verb, { buckets, count, seconds }]) => [
          ...buckets.map((bucket) => ({
            suffix: "_bucket",
            labels: { verb, le: String(bucket.bound) },
            value: bucket.count,
          })),
          { suffix: "_bucket", labels: { verb, le: "+Inf" }, value: count },
          { suffix: "_sum", labels: { verb }, value: seconds },
          { suffix: "_count", labels: { verb }, value: count },
        ]),
      },
    ];
  }
}

/** A metric that has one value, which can go up and down. */
export function gauge(name: string, help: string, value: number): Metric {
  return { name, type: "gauge", help, samples: [{ value }] };
}

/** A metric that has one value, which only goes up. */
export function counter(name: string, help: string, value: number): Metric {
  return { name, type: "counter", help, samples: [{ value }] };
}

/** The metrics that Prometheus' client libraries report for every process. */
export function processMetrics(): readonly Metric[] {
  const { user, system } = process.cpuUsage();
  return [
    {
      name: "process_cpu_seconds_total",
      type: "counter",
      help: "User and system CPU time.",
      samples: [{ value: (user + system) / 1e6 }],
    },
    gauge("process_resident_memory_bytes", "Resident memory.", process.memoryUsage.rss()),
    gauge("process_start_time_seconds", "The start, in Unix time.", performance.timeOrigin / 1_000),
  ];
}

/** Renders version 0.0.4 of the text format. */
export function metricsText(metrics: readonly Metric[]): string {
  const lines = metrics.flatMap(({ name, type, help, samples }) => [
    `# HELP ${name} ${help}`,
    `# TYPE ${name} ${type}`,
    ...samples.map(
      ({ suffix = "", labels, value }) => `${name}${suffix}${labelsText(labels)} ${value}`,
    ),
  ]);
  return `${lines.join("\n")}\n`;
}

function labelsText(labels: Sample["labels"]): string {
  if (labels === undefined) return "";
  const pairs = Object.entries(labels).map(([name, value]) => {
    const escaped = value.replaceAll(/["\\]/g, "\\$&").replaceAll("\n", "\\n");
    return `${name}="${escaped}"`;
  });
  return `{${pairs.join(",")}}`;
}
