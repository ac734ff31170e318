/** Serves a store to kube-apiserver through etcd's protocol. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { Monitor } from "@engenho/sdk/internal";
import {
  checkOptions,
  cleanPrefix,
  defaultPrefix,
  type EtcdFaceOptions,
} from "./etcd-face-options.ts";
import { Service } from "./protocol/service.ts";
import { GrpcCalls } from "./server/grpc-calls.ts";
import { Listener } from "./server/listener.ts";
import { repeat } from "./server/repeat.ts";
import { callObserver, warningLog } from "./server/reporting.ts";
import { storePage } from "./server/store-pages.ts";
import { checkStore } from "./storage/check-store.ts";
import { Engine } from "./storage/engine.ts";
import { defaultTuning, type Tuning } from "./storage/engine-options.ts";
import { expireKeys } from "./storage/expire-keys.ts";
import { OutsideWrites } from "./storage/outside-writes.ts";

/** An etcd server that is listening on a port. */
export interface EtcdFace extends AsyncDisposable {
  /** The value for `--etcd-servers`, such as `http://127.0.0.1:2379`. */
  readonly url: string;
  /**
   * The storage flags for kube-apiserver. With `tls`, add `--etcd-cafile`, `--etcd-certfile` and
   * `--etcd-keyfile`.
   */
  readonly apiServerFlags: readonly string[];
  /** Closes every connection. The store stays open. Safe to call more than once. */
  close(): Promise<void>;
}

const defaultMaxBytes = 2 * 2 ** 30;

/** How often keys are expired and outside writes are published. */
const upkeepMs = 250;
/**
 * How often watchers get progress, which kube-apiserver turns into bookmarks. It is kubeadm's
 * value.
 */
const progressMs = 5_000;
/** How often new kinds and failed watches are looked for. */
const rewatchMs = 2_000;

/** The handles that a face of this process is serving. */
const served = new WeakSet<StoreBackend>();

/**
 * Serves the store to kube-apiserver, and resolves once it is loaded. On a shared store, a face
 * that is already running stops.
 *
 * @throws TypeError If the options are invalid or unsafe.
 * @throws BackendError `unsupported` if the store lacks a needed capability, `locked` if a face
 *   already serves this handle, `conflict` if the port is in use, and the store's own errors.
 * @example
 * const face = await createEtcdFace(store, { port: 2379 });
 * console.log(`kube-apiserver ${face.apiServerFlags.join(" ")}`);
 */
export function createEtcdFace(
  store: StoreBackend,
  options: EtcdFaceOptions = {},
): Promise<EtcdFace> {
  return startFace(store, options, defaultTuning);
}

/** Like {@link createEtcdFace}, with other clocks and sizes. */
export async function startFace(
  store: StoreBackend,
  options: EtcdFaceOptions,
  tuning: Tuning,
): Promise<EtcdFace> {
  checkOptions(options);
  checkStore(store);
  if (served.has(store)) {
    const reason = `an etcd face already serves ${store.name}: close that one first`;
    throw new BackendError("locked", reason, { backend: store.name, verb: "open" });
  }
  served.add(store);
  const { port = 0, host = "127.0.0.1", tls, maxBytes = defaultMaxBytes } = options;
  const prefix = cleanPrefix(options.prefix ?? defaultPrefix);
  const { clock } = tuning;

  /** Run in reverse order. */
  const cleanups: (() => unknown)[] = [() => served.delete(store)];
  let closing: Promise<void> | undefined;
  const runCleanups = async (): Promise<void> => {
    for (const cleanup of cleanups.toReversed()) await cleanup();
  };
  const close = (): Promise<void> => (closing ??= runCleanups());
  // A failure during the start rejects the start instead.
  const started = Promise.withResolvers<void>();
  const closeAfterStart = async (failure: BackendError): Promise<void> => {
    await started.promise;
    if (closing !== undefined) return;
    if (options.onStoreFailure === undefined) monitor.log(`error: ${failure.reason}`);
    void close();
    options.onStoreFailure?.(failure);
  };
  const fail = (failure: BackendError): void => void closeAfterStart(failure);
  const monitor = new Monitor(store, { ...options, onStoreFailure: fail }, clock);
  cleanups.push(() => monitor.close());
  const warn = warningLog(monitor, clock);

  try {
    // Listen first: a face that cannot get its port must not stop the one that is running.
    const listener = new Listener(tls, warn);
    cleanups.push(() => listener.close());
    const boundPort = await listener.listen(port, host);
    const name = host.includes(":") ? `[${host}]` : host;
    const url = `${tls === undefined ? "http" : "https"}://${name}:${boundPort}`;

    const engine = await Engine.open(store, { ...tuning, prefix, maxBytes, warn, onLost: fail });
    const service = new Service(engine, url, tuning.maxHistoryBytes);
    const outside = new OutsideWrites(store, engine);
    cleanups.push(() => outside.close());
    await outside.watch();
    const onError = (): void => monitor.suspectOutage();
    cleanups.push(
      repeat(clock, upkeepMs, () => expireKeys(engine), onError),
      repeat(clock, upkeepMs, () => outside.catchUp(), onError),
      repeat(clock, rewatchMs, () => outside.watch(), onError),
      repeat(clock, progressMs, () => service.notifyProgress(), onError),
      () => engine.stop(),
    );

    const transitLimit = (): number => tuning.maxTransitBytes + 2 * engine.keyspace.bytes;
    const calls = new GrpcCalls(service, transitLimit, callObserver(monitor));
    listener.serve({
      onCall: (stream, path) => calls.handle(stream, path),
      // etcd calls its health check `/health`.
      onPage: (path, hostHeader) =>
        storePage(store, { path, host: hostHeader, hasTls: tls !== undefined }) ??
        monitor.answer(path === "/health" ? "/readyz" : path),
    });
    started.resolve();
    const apiServerFlags = apiServerFlagsOf(url, prefix);
    return { url, apiServerFlags, close, [Symbol.asyncDispose]: close };
  } catch (error) {
    await close();
    throw error;
  }
}

function apiServerFlagsOf(url: string, prefix: string): readonly string[] {
  return [
    `--etcd-servers=${url}`,
    ...(prefix === defaultPrefix ? [] : [`--etcd-prefix=${prefix || "/"}`]),
    // With the default, protobuf, only kube-apiserver can read the objects.
    "--storage-media-type=application/json",
    // The simulated API gives Services addresses from this range.
    "--service-cluster-ip-range=10.96.0.0/12",
  ];
}
