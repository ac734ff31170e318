/**
 * Generates the certificate for `serve --secure`. Node can sign and parse X.509 (RFC 5280), but
 * cannot encode it.
 */

import { generateKeyPairSync, randomBytes, sign, X509Certificate } from "node:crypto";
import { isIPv4, isIPv6 } from "node:net";
import { ipv6Bytes } from "@engenho/sdk/internal";

const tags = {
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  objectId: 0x06,
  utf8String: 0x0c,
  utcTime: 0x17,
  generalizedTime: 0x18,
  sequence: 0x30,
  set: 0x31,
  dnsName: 0x82,
  ipAddress: 0x87,
  version: 0xa0,
  extensions: 0xa3,
};

/** Object identifiers, already encoded. */
const objectIds = {
  ecdsaWithSha256: "2a8648ce3d040302",
  commonName: "550403",
  subjectAltName: "551d11",
  extendedKeyUsage: "551d25",
  serverAuth: "2b06010505070301",
};

const dayMs = 86_400_000;

/** macOS rejects server certificates that are valid for more than 825 days. */
const validDays = 800;

/**
 * Returns a new key and a certificate that is valid for these host names and IP addresses, both in
 * PEM.
 */
export function selfSignedCertificate(hosts: readonly string[]): {
  readonly cert: string;
  readonly key: string;
} {
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "prime256v1" });
  const algorithm = sequence(objectId("ecdsaWithSha256"));
  const commonName = der(tags.utf8String, Buffer.from("engenho"));
  const subject = sequence(der(tags.set, sequence(objectId("commonName"), commonName)));
  // The leading 1 keeps the serial number positive and minimally encoded.
  const serialNumber = der(tags.integer, Buffer.of(1), randomBytes(15));
  // Starts a day early, for clients whose clock is behind.
  const validity = sequence(time(Date.now() - dayMs), time(Date.now() + validDays * dayMs));
  const extensions = sequence(
    extension("subjectAltName", sequence(...hosts.map(alternativeName))),
    extension("extendedKeyUsage", sequence(objectId("serverAuth"))),
  );
  const content = sequence(
    der(tags.version, der(tags.integer, Buffer.of(2))),
    serialNumber,
    algorithm,
    subject,
    validity,
    subject,
    publicKey.export({ type: "spki", format: "der" }),
    der(tags.extensions, extensions),
  );
  const signature = der(tags.bitString, Buffer.of(0), sign("sha256", content, privateKey));
  return {
    cert: new X509Certificate(sequence(content, algorithm, signature)).toString(),
    key: privateKey.export({ type: "pkcs8", format: "pem" }),
  };
}

/** Encodes one DER value of up to 65,535 bytes. */
function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  const { length } = body;
  if (length < 0x80) return Buffer.concat([Buffer.of(tag, length), body]);
  if (length < 0x100) return Buffer.concat([Buffer.of(tag, 0x81, length), body]);
  return Buffer.concat([Buffer.of(tag, 0x82, length >> 8, length & 0xff), body]);
}

function sequence(...items: readonly Buffer[]): Buffer {
  return der(tags.sequence, ...items);
}

function objectId(name: keyof typeof objectIds): Buffer {
  return der(tags.objectId, Buffer.from(objectIds[name], "hex"));
}

function extension(name: keyof typeof objectIds, value: Buffer): Buffer {
  return sequence(objectId(name), der(tags.octetString, value));
}

/** X.509 uses two-digit years until 2049, and four digits after that. */
function time(epochMs: number): Buffer {
  const date = new Date(epochMs);
  const text = date.toISOString().replaceAll(/[-:T]|\.\d+/g, "");
  return date.getUTCFullYear() < 2050
    ? der(tags.utcTime, Buffer.from(text.slice(2)))
    : der(tags.generalizedTime, Buffer.from(text));
}

function alternativeName(host: string): Buffer {
  if (isIPv4(host)) return der(tags.ipAddress, Buffer.from(host.split(".").map(Number)));
  if (isIPv6(host)) return der(tags.ipAddress, ipv6Bytes(host));
  return der(tags.dnsName, Buffer.from(host));
}
