/** Types for the one function that is used from this untyped package. */
declare module "fs-native-extensions" {
  /** Takes a lock, by default an exclusive one, on the open file (OFD lock or flock); returns false if the file is already locked. */
  export function tryLock(descriptor: number, options?: { readonly shared: boolean }): boolean;
}
