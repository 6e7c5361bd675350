/** `virtual:worker-NAME` is `NAME.ts` of this folder, bundled into a classic script by `scripts/vite/workers.mjs`. */
declare module "virtual:worker-*" {
  const program: string;
  export default program;
}

/** The runtime for users' programs, from `scripts/vite/guest.mjs`. */
declare module "virtual:guest-core" {
  /** `guest-host.ts`, as a classic script. */
  export const host: string;
  export const core: import("./guest-api.ts").GuestCore;
}

declare module "virtual:guest-library-*" {
  const script: string;
  export default script;
}
