import { type Challenge, CHALLENGE_FILES } from "../../../engine/api/challenge.ts";
import { parseChallenge } from "./file.ts";

/** The course's challenges of one kind, by id. */
export function challengesOf<Kind extends Challenge["kind"]>(kind: Kind): Map<string, Challenge & { kind: Kind }> {
  const all = [...CHALLENGE_FILES].map(([id, file]) => {
    const parsed = parseChallenge(file);
    if (!parsed.ok) throw new Error(`${id}: ${JSON.stringify(parsed.problem)}`);
    return [id, parsed.value] as const;
  });
  return new Map(all.filter((one): one is [string, Challenge & { kind: Kind }] => one[1].kind === kind));
}
