import type { TestDetails } from "@playwright/test";

/**
 * Puts a test into the long tier. CI must test the same feature, which `scripts/test/tiers.ts` checks. A test in a loop
 * needs only the tag `@long`, if another of that loop's tests runs in CI.
 *
 * @param title the beginning of the title of a test in the quick or the full tier
 */
export function variantOf(title: string): TestDetails {
  return { tag: "@long", annotation: { type: "variant of", description: title } };
}
