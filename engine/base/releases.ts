/**
 * Feature flags for the releases of a simulated system. Each behaviour has a name and a table row that lists the
 * releases that introduced it. No other code compares versions.
 */

type Version = `${number}.${number}.${number}`;

/**
 * For each rule, the releases that introduced it, oldest first. A backported rule has one entry per release line, and
 * the last entry applies to all later lines.
 */
export type IntroducedIn<Rule extends string = string> = Readonly<Record<Rule, readonly Version[]>>;

/** Returns a cached function from a release to its flags. */
export function rulesFrom<Rule extends string>(
  table: IntroducedIn<Rule>,
): (release: string) => Readonly<Record<Rule, boolean>> {
  const cache = new Map<string, Record<Rule, boolean>>();
  return (release) => {
    let rules = cache.get(release);
    if (rules === undefined) {
      const rows = Object.entries<readonly Version[]>(table).map(([rule, introduced]) => [
        rule,
        isIntroducedBy(release, introduced),
      ]);
      rules = Object.fromEntries(rows) as Record<Rule, boolean>;
      cache.set(release, rules);
    }
    return rules;
  };
}

/** The release line: "3.7" for 3.7.4. */
export function lineOf(release: string): string {
  return release.split(".").slice(0, 2).join(".");
}

function isIntroducedBy(release: string, introduced: readonly string[]): boolean {
  const own = introduced.find((other) => lineOf(other) === lineOf(release));
  return compareVersions(release, own ?? (introduced.at(-1) as string)) >= 0;
}

function compareVersions(a: string, b: string): number {
  const [x, y] = [a, b].map((text) => text.split(".").map(Number)) as [number[], number[]];
  const at = x.findIndex((part, i) => part !== y[i]);
  return at < 0 ? 0 : (x[at] as number) - (y[at] as number);
}
