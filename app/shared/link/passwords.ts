import type { Branch } from "../../../engine/index.ts";

/** Matches etcdctl's user commands, flags and variables, Redis's AUTH, and SQL's PASSWORD. It errs on the safe side. */
const CREDENTIALS = /(?<![\w/.-])(?:user|auth)\s|--user|ETCDCTL_USER|passw/i;

/** Such a run must not be kept in the browser's storage or history. */
export function mayHavePasswords(branches: readonly Pick<Branch, "commands">[]): boolean {
  const mentions = (value: unknown): boolean =>
    typeof value === "string"
      ? CREDENTIALS.test(value)
      : typeof value === "object" && value !== null && Object.values(value).some((inner) => mentions(inner));
  return branches.some(({ commands }) =>
    commands.some(({ command }) => command.type === "outside" || mentions(command)),
  );
}
