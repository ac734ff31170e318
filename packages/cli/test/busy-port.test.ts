/** A server that cannot have its port leaves the store as it was. */

import { once } from "node:events";
import { readdir } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { configMap, engenho, fileWith } from "./support.ts";

test.for([
  { flags: "--port" },
  { flags: "--protocol etcd --port" },
  { flags: "--protocol etcd --port 0 --metrics-port" },
])("serve $flags BUSY applies no manifest, and creates no store", async ({ flags }) => {
  await using busy = createServer();
  await once(busy.listen(0, "127.0.0.1"), "listening");
  const { port } = busy.address() as AddressInfo;
  const file = await fileWith("a.yaml", configMap("a"));
  const store = join(dirname(file), "data");
  expect(await engenho("serve", store, "-f", file, ...flags.split(" "), `${port}`)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`port ${port} is already in use`),
  });
  expect(await readdir(dirname(file))).toEqual(["a.yaml"]);
});
