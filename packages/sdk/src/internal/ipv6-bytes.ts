/** Encodes an IPv6 address. */

import { Buffer } from "node:buffer";

/** Returns the 16 bytes of a valid address, in network order. */
export function ipv6Bytes(address: string): Buffer {
  // The URL parser rewrites an embedded IPv4 address as hexadecimal groups. It does not accept a
  // zone such as %eth0.
  const normalized = new URL(`http://[${address.replace(/%.*/, "")}]`).hostname.slice(1, -1);
  const [head = "", tail = ""] = normalized.split("::").map((half) =>
    half
      .split(":")
      .map((group) => group.padStart(4, "0"))
      .join(""),
  );
  return Buffer.from(head + tail.padStart(32 - head.length, "0"), "hex");
}
