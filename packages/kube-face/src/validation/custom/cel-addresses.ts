/** Kubernetes' CEL functions for IP addresses and networks. */

import { isIPv4, isIPv6 } from "node:net";
import {
  type CelFunc,
  celFunc,
  type CelInput,
  celMethod,
  CelScalar,
  type CelValue,
} from "@bufbuild/cel";
import { OPAQUE, OpaqueType } from "./cel-opaque.ts";

const { BOOL, DYN, STRING } = CelScalar;

interface Address {
  readonly bits: 32 | 128;
  readonly value: bigint;
}

interface Network {
  /** May have bits set after the prefix. */
  readonly address: Address;
  readonly prefixLength: number;
}

/** The URL parser writes an IPv6 address as Go does. It refuses a zone. */
function canonicalIPv6(text: string): string | undefined {
  return URL.parse(`http://[${text}]`)?.hostname.slice(1, -1);
}

function parseAddress(text: string): Address | undefined {
  if (isIPv4(text)) {
    const bytes = Buffer.from(text.split(".").map(Number));
    return { bits: 32, value: BigInt(bytes.readUInt32BE()) };
  }
  const canonical = isIPv6(text) ? canonicalIPv6(text) : undefined;
  if (canonical === undefined) return undefined;
  const [head = "", tail = ""] = canonical.split("::").map((half) =>
    half
      .split(":")
      .map((group) => group.padStart(4, "0"))
      .join(""),
  );
  const value = BigInt(`0x${head.padEnd(32 - tail.length, "0")}${tail}`);
  const isMappedIPv4 = value >> 32n === 0xffffn;
  return isMappedIPv4 ? undefined : { bits: 128, value };
}

function parseNetwork(text: string): Network | undefined {
  const [, start = "", length] = /^([^/]+)\/(0|[1-9]\d{0,2})$/.exec(text) ?? [];
  const address = parseAddress(start);
  const prefixLength = Number(length);
  if (address === undefined || prefixLength > address.bits) return undefined;
  return { address, prefixLength };
}

function formatAddress({ bits, value }: Address): string {
  const hex = value.toString(16).padStart(bits / 4, "0");
  if (bits === 32) return Buffer.from(hex, "hex").join(".");
  return canonicalIPv6(hex.replaceAll(/.{4}(?!$)/g, "$&:")) ?? hex;
}

function formatNetwork({ address, prefixLength }: Network): string {
  return `${formatAddress(address)}/${prefixLength}`;
}

const addresses = new OpaqueType<Address>("net.IP", { identify: formatAddress });
const networks = new OpaqueType<Network>("net.CIDR", { identify: formatNetwork });

/** The content of `net`, as in `type(a) == net.IP`. */
export const addressTypes: CelInput = { IP: addresses.type, CIDR: networks.type };

function toAddress(value: CelValue): Address {
  if (typeof value !== "string") return addresses.unwrap(value);
  const address = parseAddress(value);
  if (address === undefined)
    throw new Error("IP Address parse error during conversion from string");
  return address;
}

function toNetwork(value: CelValue): Network {
  if (typeof value !== "string") return networks.unwrap(value);
  const network = parseNetwork(value);
  if (network !== undefined) return network;
  throw new Error("network address parse error during conversion from string");
}

function masked({ bits, value }: Address, prefixLength: number): Address {
  const hostBits = BigInt(bits - prefixLength);
  return { bits, value: (value >> hostBits) << hostBits };
}

function contains({ address, prefixLength }: Network, other: Address): boolean {
  if (address.bits !== other.bits) return false;
  return masked(address, prefixLength).value === masked(other, prefixLength).value;
}

function within(...ranges: readonly string[]): (address: Address) => boolean {
  const parsed = ranges.map(toNetwork);
  return (address) => parsed.some((network) => contains(network, address));
}

const isUnspecified = within("0.0.0.0/32", "::/128");
const isLoopback = within("127.0.0.0/8", "::1/128");
const isLinkLocalUnicast = within("169.254.0.0/16", "fe80::/10");
const isMulticastOrBroadcast = within("224.0.0.0/4", "255.255.255.255/32", "ff00::/8");

function isLinkLocalMulticast({ bits, value }: Address): boolean {
  return bits === 32 ? value >> 8n === 0xe0_00_00n : ((value >> 112n) & 0xff0fn) === 0xff02n;
}

function isGlobalUnicast(address: Address): boolean {
  const others = [isUnspecified, isLoopback, isLinkLocalUnicast, isMulticastOrBroadcast];
  return !others.some((isOther) => isOther(address));
}

export const addressFunctions: readonly CelFunc[] = [
  celFunc("isIP", [STRING], BOOL, (text) => parseAddress(text) !== undefined),
  celFunc("isCIDR", [STRING], BOOL, (text) => parseNetwork(text) !== undefined),
  celFunc("ip", [STRING], DYN, (text) => addresses.wrap(toAddress(text))),
  celFunc("cidr", [STRING], DYN, (text) => networks.wrap(toNetwork(text))),
  celFunc("ip.isCanonical", [STRING], BOOL, (text) => formatAddress(toAddress(text)) === text),
  celFunc("string", [OPAQUE], STRING, (value) =>
    addresses.is(value) ? formatAddress(toAddress(value)) : formatNetwork(toNetwork(value)),
  ),
  celMethod("containsIP", OPAQUE, [DYN], BOOL, function (other) {
    return contains(toNetwork(this), toAddress(other));
  }),
  celMethod("containsCIDR", OPAQUE, [DYN], BOOL, function (other) {
    const outer = toNetwork(this);
    const inner = toNetwork(other);
    return outer.prefixLength <= inner.prefixLength && contains(outer, inner.address);
  }),
  ...addresses.getters({
    family: ({ bits }) => (bits === 32 ? 4n : 6n),
    isGlobalUnicast,
    isLinkLocalMulticast,
    isLinkLocalUnicast,
    isLoopback,
    isUnspecified,
  }),
  ...networks.getters({
    ip: ({ address }) => addresses.wrap(address),
    masked: ({ address, prefixLength }) =>
      networks.wrap({ address: masked(address, prefixLength), prefixLength }),
    prefixLength: ({ prefixLength }) => BigInt(prefixLength),
  }),
];
