/** Made by the build (`.ci/single/cases.ts`): what came of each case, by id, as JSON. */
declare module "virtual:cases" {
  export const CASES: ReadonlyMap<string, string>;
}
