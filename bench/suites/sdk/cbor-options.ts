/**
 * The options that the SDK passes to cbor-x. The floors must use the same ones to be comparable.
 */

export const cborOptions = {
  useRecords: false,
  tagUint8Array: false,
  variableMapSize: true,
  mapsAsObjects: true,
} as const;
