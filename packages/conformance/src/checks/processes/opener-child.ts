/** A second process on an exclusive store. It answers each step with one reply. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { type ChildStore, serveParent } from "../../stores/children/serve-parent.ts";
import { errorLine } from "../../subject/error-line.ts";
import { Fixtures } from "../fixtures/fixtures.ts";
import type { OpenerReply, OpenerStep } from "./opener-messages.ts";

let backend: StoreBackend;

serveParent<OpenerReply>(async (step: OpenerStep, store) => {
  try {
    await run(step, store);
    store.reply({});
  } catch (error) {
    const isLocked = BackendError.is(error, "locked");
    store.reply({ failure: { isLocked, error: errorLine(error) } });
  }
});

async function run(step: OpenerStep, { subject, context }: ChildStore<OpenerReply>): Promise<void> {
  if (step.do === "close") return await backend.close();
  if (step.do === "open") {
    const { directory, clockAheadMs } = step;
    const open = (): Promise<StoreBackend> =>
      subject.reopen?.({ ...context, directory }) as Promise<StoreBackend>;
    backend = await (clockAheadMs === undefined ? open() : withDateAhead(clockAheadMs, open));
    return;
  }
  const { ref, format, body } = new Fixtures(backend.capabilities, subject).manifest({
    name: step.name,
  });
  await (step.do === "get" ? backend.get(ref, format) : backend.apply(format, body));
}

/** Affects `Date.now()` and `new Date()`. */
async function withDateAhead<T>(milliseconds: number, action: () => Promise<T>): Promise<T> {
  const RealDate = Date;
  const realNow = Date.now;
  Date.now = () => realNow() + milliseconds;
  globalThis.Date = new Proxy(RealDate, {
    construct: (target, args, newTarget) =>
      Reflect.construct(target, args.length === 0 ? [Date.now()] : args, newTarget),
  });
  try {
    return await action();
  } finally {
    globalThis.Date = RealDate;
    Date.now = realNow;
  }
}
