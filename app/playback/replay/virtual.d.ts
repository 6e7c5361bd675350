/** Made by the build (`scripts/vite/story-data.mjs`): the stories that have scenes, in order. The first comes with the page. */
declare module "virtual:course" {
  export const COURSE: readonly {
    readonly id: string;
    readonly title: readonly [string, string];
    /** Its `Reel`. */
    readonly load: () => Promise<{ readonly default: unknown }>;
  }[];
}
