/** `virtual:worker-NAME` is `NAME.ts` of this folder, bundled into a classic script by `scripts/vite/workers.mjs`. */
declare module "virtual:worker-*" {
  const program: string;
  export default program;
}
