/** `virtual:worker-NAME` is `NAME.ts` of this folder, bundled into a classic script by `scripts/vite/workers.ts`. */
declare module "virtual:worker-*" {
  const program: string;
  export default program;
}

/** The runtime for users' programs, from `scripts/vite/guest.ts`. */
declare module "virtual:guest-core" {
  /** `guest-host.ts`, as a classic script. */
  export const host: string;
  /** Its `wasm` is in base64. */
  export const core: Omit<import("./guest-api.ts").GuestCore, "wasm"> & { readonly wasm: string };
}

declare module "virtual:guest-library-*" {
  const script: string;
  export default script;
}
