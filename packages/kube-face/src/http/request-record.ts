/** Describes a request for the metrics and the log. */

import type { AnsweredRequest, Monitor } from "@engenho/sdk/internal";
import { qualifiedName } from "../kinds/kind.ts";
import { textAt } from "../values/read.ts";
import type { ApiError } from "./api-error.ts";
import type { ApiRequest } from "./exchange.ts";
import { isWatch, type Target } from "./target.ts";

/** Clients choose the method, and each distinct label would take memory for good. */
const methods = new Set(["GET", "POST", "PUT", "PATCH", "DELETE"]);

export class RequestRecord {
  readonly #monitor: Monitor;
  readonly #url: string;
  readonly #startedAt = performance.now();
  #verb: string;
  /** Empty unless the path is that of a known kind. */
  #resource = "";

  constructor(monitor: Monitor, method: string, url: string) {
    this.#monitor = monitor;
    this.#verb = methods.has(method) ? method : "OTHER";
    this.#url = url;
  }

  /** Notes what the path refers to. The verbs are those of kube-apiserver's metrics. */
  resolved(target: Target, { query }: ApiRequest): void {
    this.#resource = qualifiedName(target.kind);
    if (this.#verb !== "GET") return;
    if (isWatch(target, query)) this.#verb = "WATCH";
    else if (target.name === undefined) this.#verb = "LIST";
  }

  answered(code: number): void {
    this.#record(code, undefined);
  }

  failed({ code, reason, message, details, cause }: ApiError): void {
    const storeCode = textAt(details, "storeCode");
    this.#record(code, code < 500 ? undefined : { kind: storeCode ?? reason, message, cause });
    if (storeCode !== undefined && code > 500) this.#monitor.suspectOutage();
  }

  #record(code: number, failure: AnsweredRequest["failure"]): void {
    this.#monitor.record({
      verb: this.#verb,
      resource: this.#resource,
      code: String(code),
      target: this.#url,
      startedAt: this.#startedAt,
      failure,
    });
  }
}
