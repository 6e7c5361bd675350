/** Whether the lab runs a user's advisory lock. Its `ttl` only scales the faults. */
export const isOwnAdvisory = ({ system }: { readonly system: string }): boolean => system === "own-postgres";
