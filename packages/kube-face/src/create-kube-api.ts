/**
 * The Kubernetes API of a store, without a port: for use in this process, or in an existing HTTP
 * server.
 */

import type { IncomingMessage, ServerResponse } from "node:http";
import type { Writable } from "node:stream";
import type { BackendError, StoreBackend } from "@engenho/sdk";
import { Monitor } from "@engenho/sdk/internal";
import type { ApiContext } from "./http/exchange.ts";
import {
  type KubeReply,
  type KubeRequest,
  replyInProcess,
  serveHttp,
  serveInProcess,
} from "./http/transport.ts";
import { Cleaner } from "./resources/cleaner.ts";
import { EventExpiry } from "./resources/event-expiry.ts";
import { ObjectStore } from "./resources/object-store.ts";
import { Controllers } from "./workloads/controllers.ts";

/** Options of {@link createKubeApi}. */
export interface KubeApiOptions {
  /**
   * Refuses to create an object in a namespace that does not exist, as a cluster does. Default:
   * false.
   */
  readonly requireNamespaces?: boolean;
  /**
   * Skips the CEL rules that this server cannot compile, such as one with a function of a newer
   * Kubernetes. Default: false, which refuses a new definition with such a rule, and any value to
   * which a stored one applies.
   */
  readonly skipUnsupportedRules?: boolean;
  /**
   * Lets a new object keep the uid in its manifest unless another object has it, so that owner
   * references survive a partial restore. It then keeps its status and generation too. A cluster
   * never does. Default: false.
   */
  readonly keepUids?: boolean;
  /**
   * Whether terminating Namespaces, definitions, owners and Pods are removed in the background. Set
   * it to false if you only read. Default: true.
   */
  readonly finishDeletions?: boolean;
  /**
   * Called with the kind when a client writes one of `workloadKinds` to a store that runs Pods, and
   * kube-controller-manager is not connected. It is called again only after one has connected and
   * left.
   */
  readonly onMissingController?: (kind: string) => void;
  /**
   * Deletes an Event this many milliseconds after its last update. A cluster does so after an hour.
   * Default: Events are kept.
   */
  readonly eventTtlMs?: number;
  /**
   * Receives one line for the start and the end of an outage, for each damaged entry, and at most
   * once a minute for each kind of response from 500 up. Default: nothing is logged.
   */
  readonly log?: (line: string) => void;
  /** Whether `log` also receives a line for each request. Default: false. */
  readonly logRequests?: boolean;
  /**
   * Whether `fetch` and `send` add to the message of an `internal` error where the backend's code
   * threw it. Leave it off if you pass their responses on, because that is a path of this machine.
   * `handle` never adds it, and `log` always gets it. Default: false.
   */
  readonly showThrowPlaces?: boolean;
  /** Called once if the store has failed for good. Only opening it again helps. */
  readonly onStoreFailure?: (error: BackendError) => void;
}

/** An open Kubernetes API. */
export interface KubeApi extends AsyncDisposable {
  /**
   * A request listener for `http.createServer`. It allows every request: your server must
   * authenticate clients and refuse requests from web pages.
   */
  readonly handle: (request: IncomingMessage, response: ServerResponse) => void;
  /** Sends a request from within this process. */
  readonly fetch: (path: string, request?: KubeRequest) => Promise<Response>;
  /**
   * Like `fetch`, but waits for the whole body and returns it as text. It is faster, because it
   * creates no `Response`.
   */
  readonly send: (path: string, request?: KubeRequest) => Promise<KubeReply>;
  /** Ends every watch. The store stays open. Safe to call more than once. */
  close(): Promise<void>;
}

/**
 * Opens the Kubernetes API of a store.
 *
 * @throws TypeError If `eventTtlMs` is not a positive number.
 * @throws BackendError If the store cannot be watched.
 * @example
 * await using api = await createKubeApi(store);
 * const response = await api.fetch("/api/v1/namespaces/default/pods");
 * console.log(await response.json());
 */
export async function createKubeApi(
  backend: StoreBackend,
  options: KubeApiOptions = {},
): Promise<KubeApi> {
  return (await openApi(backend, options)).api;
}

/** Also returns the parts of the API, which a server needs. */
export async function openApi(
  backend: StoreBackend,
  options: KubeApiOptions,
): Promise<{ readonly api: KubeApi; readonly context: ApiContext }> {
  const { requireNamespaces = false, onMissingController, eventTtlMs } = options;
  if (eventTtlMs !== undefined && !(eventTtlMs > 0)) {
    throw new TypeError("eventTtlMs must be a positive number");
  }
  const monitor = new Monitor(backend, options);
  const rules = {
    requiresNamespaces: requireNamespaces,
    keepsUids: options.keepUids === true,
    skipsUnsupportedRules: options.skipUnsupportedRules === true,
  };
  const store = new ObjectStore(backend, rules, (line) => monitor.log(line));
  const cleaner = new Cleaner(store);
  const eventExpiry = new EventExpiry(store, eventTtlMs, options.log);
  const context = { store, cleaner, monitor, controllers: new Controllers(onMissingController) };
  const openResponses = new Set<Writable>();
  const track = (response: Writable): void => {
    openResponses.add(response);
    response.once("close", () => openResponses.delete(response));
  };
  const close = async (): Promise<void> => {
    monitor.close();
    eventExpiry.close();
    cleaner.close();
    await store.close();
    // An HTTP server cannot close while a watch is still streaming.
    for (const response of openResponses) response.destroy();
  };
  try {
    if (options.finishDeletions !== false) await cleaner.start();
  } catch (error) {
    await close();
    throw error;
  }
  const inProcess = { ...context, showsThrowPlaces: options.showThrowPlaces === true };
  const api: KubeApi = {
    handle(request, response) {
      track(response);
      void serveHttp(context, request, response);
    },
    fetch: (path, request = {}) => serveInProcess(inProcess, path, request, track),
    send: (path, request = {}) => replyInProcess(inProcess, path, request, track),
    close,
    [Symbol.asyncDispose]: close,
  };
  return { api, context };
}
