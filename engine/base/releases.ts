/**
 * What tells the releases of a system apart. A rule is named by what it says, stands in one table with the releases that
 * brought it, and is looked up where it applies: nothing else compares versions.
 */

type Version = `${number}.${number}.${number}`;

/**
 * By rule the releases that brought it, the oldest first: what reached older lines in a patch has one for each line, and
 * the last holds for all lines after it.
 */
export type BroughtBy<Rule extends string = string> = Readonly<Record<Rule, readonly Version[]>>;

/** Makes the function that tells which rules of the table a release keeps. */
export function rulesFrom<Rule extends string>(
  table: BroughtBy<Rule>,
): (release: string) => Readonly<Record<Rule, boolean>> {
  const made = new Map<string, Record<Rule, boolean>>();
  return (release) => {
    let rules = made.get(release);
    if (rules === undefined) {
      const rows = Object.entries<readonly Version[]>(table).map(([rule, brought]) => [
        rule,
        isSince(release, brought),
      ]);
      rules = Object.fromEntries(rows) as Record<Rule, boolean>;
      made.set(release, rules);
    }
    return rules;
  };
}

/** The line of a release: 3.7 of 3.7.4. */
export function lineOf(release: string): string {
  return release.split(".").slice(0, 2).join(".");
}

function isSince(release: string, brought: readonly string[]): boolean {
  const own = brought.find((other) => lineOf(other) === lineOf(release));
  return order(release, own ?? (brought.at(-1) as string)) >= 0;
}

function order(a: string, b: string): number {
  const [x, y] = [a, b].map((text) => text.split(".").map(Number)) as [number[], number[]];
  const at = x.findIndex((part, i) => part !== y[i]);
  return at < 0 ? 0 : (x[at] as number) - (y[at] as number);
}
