/** Who learns where a backend threw an `internal` error. */

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { createBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { createKubeApi } from "../src/index.ts";

const path = "/api/v1/namespaces/default/configmaps";
const request = {
  method: "POST",
  headers: { "content-type": "application/json" },
  body: JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" } }),
};
const place = /my bug \(thrown at \S*thrown-at\.test\.ts:\d+:\d+\)/;

const driver = {
  load: async () => ({ entries: [] }),
  put: async () => {
    throw new TypeError("my bug");
  },
  remove: async () => {},
  close: async () => {},
};

test.for([undefined, true])("with showThrowPlaces: %s", async (showThrowPlaces) => {
  await using store = await createBackend(driver, { name: "mine" });
  const lines: string[] = [];
  const log = (line: string): void => void lines.push(line);
  await using api = await createKubeApi(store, {
    log,
    ...(showThrowPlaces && { showThrowPlaces }),
  });
  const { text } = await api.send(path, request);
  expect(place.test(text)).toBe(showThrowPlaces === true);
  expect(lines).toEqual([expect.stringMatching(place)]);

  await using server = createServer(api.handle).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const sent = await (await fetch(`http://127.0.0.1:${port}${path}`, request)).text();
  expect(sent).toContain("my bug");
  expect(sent).not.toContain("thrown-at.test.ts");
});
