/** Deno calls async hooks for timers, but has a `fetch` and an API for files of its own. */

import { createHook } from "node:async_hooks";
import { channel } from "node:diagnostics_channel";
import type { Runtime } from "./runtime.ts";
import { fireSoon, timerHandle } from "./timers.ts";
import { wrap } from "./wrap.ts";

const changesFile =
  /^(?:open|create|write\w*|truncate|rename|remove|mkdir|copyFile|(?:sym)?link)(?:Sync)?$/;

/** Where Node's `fetch` shows its requests. */
const requests = channel("undici:client:sendHeaders");

export const deno: Runtime = {
  showsOwnTimers: true,
  install: () => wrap(globalThis, "fetch", publishRequest),
  followTimers(listener) {
    function init(_id: number, type: string, _trigger: number, resource: object): void {
      if (type === "Timeout") listener(timerHandle(resource as NodeJS.Timeout), init);
    }
    const hook = createHook({ init }).enable();
    return () => void hook.disable();
  },
  fireEarly: (timer) => fireSoon(timer, Reflect.get(timer, "_timerArgs")),
  followFileCalls(listener) {
    const api = Reflect.get(globalThis, "Deno") as { FsFile: { prototype: object } };
    for (const owner of [api, api.FsFile.prototype]) {
      const names = Object.getOwnPropertyNames(owner).filter((name) => changesFile.test(name));
      for (const name of names) {
        wrap(owner, name, (call, self, args) => {
          listener(replacedBy(name, args));
          return Reflect.apply(call, self, args);
        });
      }
    }
  },
};

function replacedBy(name: string, [path, , options]: readonly unknown[]): unknown {
  // With options, the call may append, or refuse a file that exists.
  return /^write(?:Text)?File/.test(name) && options === undefined ? path : undefined;
}

/** A request counts as completed once its headers have arrived, or it has failed. */
function publishRequest(send: () => unknown, self: unknown, args: unknown[]): unknown {
  const response = Reflect.apply(send, self, args) as Promise<Response>;
  const [input, init] = args as [Request | URL | string, RequestInit?];
  if (!requests.hasSubscribers) return response;
  const url = URL.parse(input instanceof Request ? input.url : String(input));
  if (url?.protocol.startsWith("http") !== true) return response;
  const method = init?.method ?? (input instanceof Request ? input.method : "GET");
  const { origin, pathname: path } = url;
  const request = { origin, method, path, completed: false, aborted: false };
  requests.publish({ request });
  return response.finally(() => (request.completed = true));
}
