/** Generates the bytes of HTTP/1 and HTTP/2 connections: nearly valid, then damaged or cut. */

import * as fc from "fast-check";

export interface Exchange {
  readonly protocol: "http/1.1" | "h2";
  /** Whether it speaks plain text even to a server with TLS. */
  readonly skipsTls: boolean;
  /** Whether it comes from another user. */
  readonly isStranger: boolean;
  readonly parts: readonly Buffer[];
  readonly ending: "end" | "close" | "reset";
}

const configMaps = "/api/v1/namespaces/default/configmaps";
const configMap = '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"generateName":"a"}}';
const noise = fc.uint8Array({ maxLength: 40 }).map((bytes) => Buffer.from(bytes));

/** The first value in most cases. */
function usually<T>(common: T, ...rare: readonly T[]): fc.Arbitrary<T> {
  return fc.oneof({ weight: 3, arbitrary: fc.constant(common) }, fc.constantFrom(...rare));
}

const methods = usually("GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "CONNECT", "OPTIONS");

const paths = fc.constantFrom(
  configMaps,
  `${configMaps}?watch=true`,
  `${configMaps}?watch=true&resourceVersion=x`,
  "/api/v1/watch/pods",
  "/api/v1/unknown?watch=1",
  "/readyz?watch=true",
  "/health",
  "/metrics",
  "/engenho/v1/snapshot",
  "/%",
  "//[",
  "*",
  "localhost:1",
);

const upgrades = fc.constantFrom(
  [],
  ["Connection: Upgrade", "Upgrade: h2c"],
  ["Connection: Upgrade", "Upgrade: websocket"],
  [
    "Connection: Upgrade",
    "Upgrade: websocket",
    "Sec-WebSocket-Version: 13",
    `Sec-WebSocket-Key: ${"A".repeat(22)}==`,
  ],
);

const framings = fc.constantFrom(
  [],
  ["Content-Length: 0"],
  ["Content-Length: 1"],
  [`Content-Length: ${configMap.length}`],
  [`Content-Length: ${configMap.length}`, "Expect: 100-continue"],
  ["Content-Length: 99999999999"],
  ["Transfer-Encoding: chunked"],
);

function http1Request(token: string): fc.Arbitrary<readonly Buffer[]> {
  return fc
    .record({
      method: methods,
      path: paths,
      version: usually("1.1", "1.0"),
      host: usually("Host: localhost", "Host: [", "Accept: */*"),
      authorization: usually(`Bearer ${token}`, "Bearer"),
      other: usually("Content-Type: application/json", "Origin: null", "Expect: other"),
      upgrade: upgrades,
      framing: framings,
      body: fc.oneof(fc.constantFrom("", configMap, "1\r\na\r\n", "0\r\n\r\n", "z\r\n"), noise),
    })
    .map(({ method, path, version, host, authorization, other, upgrade, framing, body }) => {
      const headers = [host, `Authorization: ${authorization}`, other, ...upgrade, ...framing];
      const head = `${method} ${path} HTTP/${version}\r\n${headers.join("\r\n")}\r\n\r\n`;
      return [Buffer.from(head), Buffer.from(body)];
    });
}

const frameTypes = { data: 0, headers: 1, reset: 3, settings: 4, goAway: 7 };
const endStream = 1;
const endHeaders = 4;

function frame(type: number, flags: number, stream: number, payload: Buffer): Buffer {
  const head = Buffer.alloc(9);
  head.writeUIntBE(payload.length, 0, 3);
  head.set([type, flags], 3);
  head.writeUInt32BE(stream, 5);
  return Buffer.concat([head, payload]);
}

/** HPACK's literal fields, for texts of under 127 bytes. */
function headerBlock(fields: Readonly<Record<string, string>>): Buffer {
  const literal = (text: string): Buffer =>
    Buffer.concat([Buffer.of(text.length), Buffer.from(text)]);
  const encoded = Object.entries(fields).flatMap(([name, value]) => [
    Buffer.of(0),
    literal(name),
    literal(value),
  ]);
  return Buffer.concat(encoded);
}

/** A key, a key with a value, a new watch, and a length beyond every limit. */
const messages = fc
  .constantFrom("00000000030a0161", "00000000060a0161120162", "00000000050a030a0161", "00ffffffff")
  .map((hex) => Buffer.from(hex, "hex"));

const calls = fc.constantFrom("KV/Range", "KV/Put", "KV/Txn", "Watch/Watch", "Lease/Unknown");

function http2Stream(stream: number): fc.Arbitrary<readonly Buffer[]> {
  const ends = fc.constantFrom(0, endStream);
  const request = fc.oneof(
    fc.record({
      method: usually("POST", "GET", "HEAD"),
      path: calls.map((call) => `/etcdserverpb.${call}`),
      type: fc.constant("application/grpc"),
    }),
    fc.record({ method: methods, path: paths, type: fc.constant("text/plain") }),
  );
  const headers = fc
    .tuple(request, usually(0, endStream))
    .map(([{ method, path, type }, flags]) => {
      const target = {
        ":method": method,
        ":scheme": "http",
        ":authority": "localhost",
        ":path": path,
      };
      const block = headerBlock({ ...target, "content-type": type });
      return frame(frameTypes.headers, endHeaders | flags, stream, block);
    });
  const data = fc
    .tuple(ends, fc.oneof(messages, messages, noise))
    .map(([flags, payload]) => frame(frameTypes.data, flags, stream, payload));
  const other = fc.oneof(
    fc.constant(frame(frameTypes.reset, 0, stream, Buffer.of(0, 0, 0, 8))),
    fc.constant(frame(frameTypes.goAway, 0, 0, Buffer.alloc(8))),
    fc
      .tuple(fc.nat(10), ends, fc.constantFrom(0, stream), noise)
      .map(([type, flags, id, payload]) => frame(type, flags, id, payload)),
  );
  return fc
    .tuple(headers, fc.array(fc.oneof(data, data, other), { maxLength: 3 }))
    .map(([first, rest]) => [first, ...rest]);
}

const http2Start = Buffer.concat([
  Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"),
  frame(frameTypes.settings, 0, 0, Buffer.alloc(0)),
]);

/** Overwrites a byte, cuts the end off, or changes nothing. */
function damaged(pieces: readonly Buffer[]): fc.Arbitrary<readonly Buffer[]> {
  const whole = Buffer.concat(pieces);
  const positions = fc.nat(whole.length - 1);
  return fc.oneof(
    fc.constant([whole]),
    fc.constant(pieces),
    positions.map((at) => [whole.subarray(0, at)]),
    positions.map((at) => [whole.subarray(0, at), whole.subarray(at)]),
    fc.tuple(positions, fc.nat(255)).map(([at, byte]) => [Buffer.from(whole.with(at, byte))]),
  );
}

export function exchanges(token: string): fc.Arbitrary<Exchange> {
  const http1 = fc
    .array(http1Request(token), { minLength: 1, maxLength: 2 })
    .map((all) => all.flat());
  const http2 = fc.tuple(http2Stream(1), http2Stream(3)).map((all) => [http2Start, ...all.flat()]);
  const common = {
    skipsTls: usually(false, true),
    isStranger: usually(false, true),
    ending: fc.constantFrom("end", "close", "reset"),
  };
  return fc.oneof(
    fc.record({ ...common, protocol: fc.constant("http/1.1"), parts: http1.chain(damaged) }),
    fc.record({ ...common, protocol: fc.constant("h2"), parts: http2.chain(damaged) }),
  );
}
