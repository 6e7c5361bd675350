/**
 * Prepares a run for leaving the user's hands. Every link, file, image and trace is made from this result, unless the user
 * asks for the secrets.
 */
import { isEqual } from "../base/share.ts";
import type { Micros } from "../base/units.ts";
import type { SystemRegistry } from "../run/registry.ts";
import type { RunToShare } from "../run/run-file.ts";
import { type Bytes, fromText, toText } from "../systems/etcd/core/api/bytes.ts";
import { clientMasksOf, clientSecretsOf, maskClients, ordersValues } from "./clients.ts";
import { ConsoleText } from "./console.ts";
import { isMask, isSecret, PasswordMasks, withoutBeginnings } from "./passwords.ts";
import { maskProgram } from "./program.ts";
import { compareRuns, hashOf, passwordsTaken, type SpecifiedBranch } from "./replay.ts";
import { type MaskProblem, mayHaveSecrets, mentionsLogin, type Prepared, type SecretSource } from "./result.ts";

/** The fields of a story and a branch that hold an author's words. */
const PROSE = new Set(["title", "heading", "text", "note", "name"]);
/** In bytes. A real client's shorter value would be found in a caption by chance. */
const QUOTED_MIN = 8;

/**
 * Masks the secrets in every branch, and checks that each branch still goes the same way. The commands keep their
 * positions, and the run gets its new hash.
 */
export function prepareRun<Run extends RunToShare>(registry: SystemRegistry, run: Run): Prepared<Run> {
  const { run: masked, sources, passwords } = replaceSecrets(registry, run);
  if (sources.length === 0) return { ok: true, run, masked: [] };
  const reals = branchesOf(run);
  // A load test's run is long, and needs no comparison.
  if (reals.every(isSureToBeAlike))
    return { ok: true, run: { ...masked, hash: hashOf(registry, masked) }, masked: sources };
  const hashes: string[] = [];
  for (const [i, branch] of branchesOf(masked).entries()) {
    const compared = compareRuns(registry, reals[i] as SpecifiedBranch, branch);
    if ("differsAt" in compared) return { ok: false, problem: differenceAt(branch, compared.differsAt) };
    if (passwords.some((password) => compared.passwords.has(password)))
      return { ok: false, problem: { why: "not-typed" } };
    hashes.push(compared.hash);
  }
  return { ok: true, run: { ...masked, hash: hashes[0] }, masked: sources };
}

function differenceAt({ commands }: SpecifiedBranch, at: Micros): MaskProblem {
  const { command } = commands.findLast((recorded) => recorded.at <= at) ?? {};
  const isTyped = command?.type === "console" && "text" in command.input && !command.input.text.includes("\n");
  return { why: "differs", at, ...(isTyped && "text" in command.input && { line: command.input.text.slice(0, 80) }) };
}

/** The masks of real clients keep lengths and equality. */
const isSureToBeAlike = ({ spec, commands }: SpecifiedBranch): boolean =>
  spec.config.lab === undefined &&
  commands.every(({ command }) => command.type !== "console") &&
  !ordersValues(commands);

/** Whether `prepareRun` has anything to mask. It is quicker, because it compares no runs. */
export const hasSecrets = (registry: SystemRegistry, run: RunToShare): boolean =>
  replaceSecrets(registry, run).sources.length > 0;

interface Masked<Run> {
  readonly run: Run;
  readonly sources: readonly SecretSource[];
  /** Those that etcdctl took. */
  readonly passwords: readonly string[];
}

function replaceSecrets<Run extends RunToShare>(registry: SystemRegistry, run: Run): Masked<Run> {
  if (!mayHaveSecrets(run)) return { run, sources: [], passwords: [] };
  const branches = branchesOf(run);
  const logs = branches.map(({ commands }) => commands);
  const { lab } = run.spec.config;
  const typed = new ConsoleText(logs);
  const masks = new PasswordMasks(typed.text + (lab?.source?.text ?? ""));
  const sent = clientSecretsOf(logs.flat());

  const taken = logs.some(mentionsLogin) ? branches.flatMap((branch) => [...passwordsTaken(registry, branch)]) : [];
  const passwords = taken.filter(isSecret);
  const maskTyped = typed.mask([...passwords, ...[...sent.passwords].map(toText)], masks);
  const typedLogs = logs.map((log) => maskTyped(log));

  const sentMasks = masksOfSent([...sent.passwords, ...sent.values], masks);
  const [commands = [], ...others] = typedLogs.map((log) => maskClients(log, sentMasks));

  const source = lab?.source && { ...lab.source, text: maskProgram(lab.source.text, masks) };
  const spec = source ? { ...run.spec, config: { ...run.spec.config, lab: { ...lab, source } } } : run.spec;

  const changes: Record<SecretSource, boolean> = {
    clients: !isEqual([commands, ...others], typedLogs),
    console: passwords.length > 0 || !isEqual(typedLogs, logs),
    program: source?.text !== lab?.source?.text,
  };
  const hide = (text: string): string => hideIn(text, masks, sentMasks);
  const futures = run.futures?.map((branch, i) => ({ ...withProse(branch, "name", hide), commands: others[i] }));
  return {
    run: { ...withProse(withProse(run, "story", hide), "name", hide), spec, commands, ...(futures && { futures }) },
    sources: (Object.keys(changes) as SecretSource[]).filter((name) => changes[name]),
    passwords,
  };
}

/** A password that a real client shares with the console has the console's mask in both places. */
function masksOfSent(secrets: readonly Bytes[], typed: PasswordMasks): Map<Bytes, Bytes> {
  const shared = new Map([...typed.bySecret].map(([password, mask]) => [fromText(password), mask]));
  const ranked = clientMasksOf(new Set(secrets.filter((secret) => !shared.has(secret) && !isMask(secret))));
  return new Map(secrets.map((secret) => [secret, ranked.get(secret) ?? shared.get(secret) ?? secret]));
}

const branchesOf = ({ spec, futures = [], ...current }: RunToShare): SpecifiedBranch[] =>
  [current, ...futures].map((branch) => ({ ...branch, spec }));

/** A caption may quote a command or a value. */
function hideIn(text: string, masks: PasswordMasks, sentMasks: ReadonlyMap<Bytes, Bytes>): string {
  let result = masks.hideIn(text);
  for (const [secret, mask] of sentMasks)
    if (secret.length >= QUOTED_MIN) {
      const start = toText(secret.slice(0, 4 * text.length));
      result = withoutBeginnings(result.replaceAll(start, mask), start, mask);
    }
  return result;
}

function withProse<Owner extends object>(
  owner: Owner,
  field: keyof Owner & string,
  hide: (text: string) => string,
): Owner {
  const rewrite = (value: unknown, key: string): unknown => {
    if (typeof value === "string") return PROSE.has(key) ? hide(value) : value;
    if (Array.isArray(value)) return value.map((item) => rewrite(item, key));
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, rewrite(inner, name)]));
  };
  return owner[field] === undefined ? owner : { ...owner, [field]: rewrite(owner[field], field) };
}
