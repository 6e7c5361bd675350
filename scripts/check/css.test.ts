import { join } from "node:path";
import { expect, it } from "vitest";
import { listFiles, readText, ROOT } from "../lib/files.ts";

/**
 * These work in every browser of `BROWSERS` in scripts/vite/bundle.ts. The build lowers `light-dark`, and `scroll`
 * is behind `@supports`. Look a function up in MDN's compatibility table before you add it.
 */
const SUPPORTED = `attr calc clamp color-mix counter env fit-content inset light-dark linear-gradient max min minmax
  oklch polygon radial-gradient repeat repeating-linear-gradient rgb rotate saturate scroll translate
  translateX url var`.split(/\s+/);

it("the styles use only CSS functions that the oldest supported browsers have", () => {
  const styles = listFiles(join(ROOT, "app")).filter((file) => file.endsWith(".css"));
  const newer = styles.flatMap((file) =>
    [
      ...readText(ROOT, "app", file)
        .replaceAll(/\/\*[^]*?\*\//g, "")
        .matchAll(/(?<![\w:-])([a-z][\w-]*)\((from )?/g),
    ]
      .filter(([, name = "", relative]) => !SUPPORTED.includes(name) || relative !== undefined)
      .map(([call]) => `${file}: ${call}`),
  );
  expect(styles.length).toBeGreaterThan(50);
  expect(newer).toEqual([]);
});
