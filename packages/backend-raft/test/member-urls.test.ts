/** Where a member listens. */

import { expect, test } from "vitest";
import { bindable, checkUrl, defaultClientUrl } from "../src/member/member-urls.ts";

test("the default client port is one below the peer port", () => {
  expect(defaultClientUrl("https://10.0.0.1:2380")).toBe("https://10.0.0.1:2379");
  expect(defaultClientUrl("http://[::1]:12380")).toBe("http://[::1]:12379");
});

test("etcd binds a given IP address, and all addresses for a host name", () => {
  expect(bindable("https://10.0.0.1:2380")).toBe("https://10.0.0.1:2380");
  expect(bindable("http://[::1]:2380")).toBe("http://[::1]:2380");
  expect(bindable("http://localhost:2380")).toBe("http://localhost:2380");
  expect(bindable("https://node1.example:2380")).toBe("https://0.0.0.0:2380");
});

test("a trailing slash on a URL is ignored", () => {
  const policy = { hasTls: false, insecure: false };
  expect(checkUrl("clientUrl", "http://127.0.0.1:2379/", policy)).toBe("http://127.0.0.1:2379");
});
