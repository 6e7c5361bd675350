/** Made by the build (`scripts/vite/story-data.mjs`): what came of each case, by id, as JSON. */
declare module "virtual:cases" {
  export const CASES: ReadonlyMap<string, string>;
}
