/** Creates a span for every call to a traced backend, and one for the lifetime of every watch. */

import type { AsyncLocalStorage } from "node:async_hooks";
import {
  type Attributes,
  type Context,
  context,
  type Span,
  SpanKind,
  SpanStatusCode,
  trace,
  type Tracer,
} from "@opentelemetry/api";
import {
  backendChannels,
  followVerbs,
  followWatches,
  type TracedError,
  type VerbContext,
  type WatchEndMessage,
} from "@engenho/sdk/tracing";

/**
 * The storages in use. A channel has one binding per storage, so a second tracer would replace the
 * first.
 */
const attached = new WeakSet<AsyncLocalStorage<Context>>();

/**
 * Creates spans until the returned function is called. A call's span is a child of the caller's
 * active span, and is itself active while the backend runs.
 *
 * @param storage The context manager's storage.
 * @throws Error if a tracer is already attached to this storage.
 */
export function attachSpans(tracer: Tracer, storage: AsyncLocalStorage<Context>): () => void {
  if (attached.has(storage))
    throw new Error("a tracer is already attached to this storage: detach it first");
  attached.add(storage);
  const spans = new WeakMap<VerbContext, Span>();
  const watches = new WeakMap<VerbContext, { readonly span: Span; readonly openedAt: number }>();

  const begin = (call: VerbContext): Context => {
    const span = tracer.startSpan(spanName(call), { kind: SpanKind.CLIENT });
    spans.set(call, span);
    return trace.setSpan(context.active(), span);
  };

  const end = (call: VerbContext): void => {
    const span = spans.get(call);
    if (span === undefined) return; // the call started before we subscribed
    span.setAttributes(callAttributes(call));
    if (call.error !== undefined) recordError(span, call.error);
    if (call.verb === "watch") watches.set(call, { span, openedAt: Date.now() });
    span.end();
  };

  /** A watch can last for days, so it gets its own trace with a link to the call that opened it. */
  const endWatch = (watch: WatchEndMessage): void => {
    const opening = watches.get(watch.opened);
    if (opening === undefined) return;
    const span = tracer.startSpan(`watched ${watch.opened.kind}`, {
      root: true,
      links: [{ context: opening.span.spanContext() }],
      startTime: opening.openedAt,
      attributes: watchAttributes(watch),
    });
    if (watch.error !== undefined) recordError(span, watch.error);
    span.end();
  };

  const channels = Object.values(backendChannels);
  for (const { start } of channels) start.bindStore(storage, begin);
  const stops = [followVerbs({ asyncEnd: end }), followWatches({ end: endWatch })];
  let isAttached = true;
  return () => {
    if (!isAttached) return;
    isAttached = false;
    attached.delete(storage);
    for (const { start } of channels) start.unbindStore(storage);
    for (const stop of stops) stop();
  };
}

/** Follows OpenTelemetry's convention for database spans: the operation, then its target. */
function spanName({ verb, kind }: VerbContext): string {
  return kind === undefined ? verb : `${verb} ${kind}`;
}

/** Uses OpenTelemetry's standard attribute names where they exist. Undefined values are omitted. */
function callAttributes(call: VerbContext): Attributes {
  return {
    "db.system.name": `engenho.${call.backend}`,
    "db.operation.name": call.verb,
    "db.collection.name": call.kind,
    "db.namespace": call.namespace,
    "db.response.returned_rows": call.items,
    "engenho.resource.name": call.ref?.name,
    "engenho.format": call.format,
    "engenho.operation": call.operation,
    "engenho.request.bytes": call.bytesIn,
    "engenho.response.bytes": call.bytesOut,
  };
}

function watchAttributes({ opened, reason, delivered, bytesOut }: WatchEndMessage): Attributes {
  const counts = Object.entries(delivered).map(([type, count]) => [`engenho.watch.${type}`, count]);
  return {
    ...callAttributes(opened),
    "engenho.watch.end": reason,
    "engenho.response.bytes": bytesOut,
    ...Object.fromEntries(counts),
  };
}

function recordError(span: Span, { name, code, message = name, outcome }: TracedError): void {
  span.recordException({ name, code: code ?? name, message });
  span.setStatus({ code: SpanStatusCode.ERROR, message });
  span.setAttributes({ "error.type": code ?? name, "engenho.outcome": outcome });
}
