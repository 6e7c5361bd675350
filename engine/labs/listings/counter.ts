/** Rewrites the critical section of a listing for the shared counter, as `labs/counter.ts` does for its program. */
import { COUNTER_STEPS, WORK_STEPS } from "../lock.ts";
import type { ListingLanguage, ListingLine } from "./listings.ts";

/** A write to the file in any language. The group is its token. */
const WRITE = /(?:[wW]rite\((?:data|item)?(?:, )?(.*)\);?|write_resource \$ITEM ?(.*)|# write(, .*))$/;

type Texts = readonly [read: string, compute: string, write: string];

/** @param item what the loop yields, or an empty string */
function textsOf(language: ListingLanguage, token: string, item: string): Texts {
  const more = token === "" ? "" : `, ${token}`;
  switch (language) {
    case "pseudo":
      return [`n = counter.read(${token})`, `process(${item})`, `counter.write(n + 1${more})`];
    case "go":
      return [`n := counter.Read(${token})`, `process(${item})`, `counter.Write(n+1${more})`];
    case "java":
      return [`var n = counter.read(${token});`, `process(${item});`, `counter.write(n + 1${more});`];
    case "typescript":
      return [
        `const n = await counter.read(${token});`,
        `await process(${item});`,
        `await counter.write(n + 1${more});`,
      ];
    case "cli":
      return token.startsWith(",")
        ? [`# read the counter${token}`, "# work", `# write it plus one${token}`]
        : [`N=$(${`read_counter ${token}`.trim()})`, "process $ITEM", `write_counter $((N + 1)) ${token}`.trim()];
  }
}

export function withCounterLines(lines: readonly ListingLine[], language: ListingLanguage): readonly ListingLine[] {
  const write = lines.find(({ steps }) => steps.includes(WORK_STEPS.write));
  const match = WRITE.exec(write?.text ?? "");
  if (write === undefined || match === null) return lines;
  const indent = /^\s*/.exec(write.text)?.[0] ?? "";
  const item = /\((data|item)\b/.exec(write.text)?.[1] ?? "";
  const [read, compute, written] = textsOf(language, match.slice(1).join(""), item);
  const added = (text: string, step: string): ListingLine => ({
    text: indent + text,
    steps: [step],
    notes: [],
    differs: false,
    ...(language === "pseudo" && { sentence: step === COUNTER_STEPS.read ? "read" : "process" }),
  });
  return lines.flatMap((line) => {
    if (line === write) return { ...line, text: indent + written };
    if (!line.steps.includes(WORK_STEPS.work)) return line;
    const header = line.sentence === undefined ? line : { ...line, sentence: "loop" };
    return [header, added(read, COUNTER_STEPS.read), added(compute, COUNTER_STEPS.compute)];
  });
}
