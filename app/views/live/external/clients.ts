/** Lists the external clients to show, each with the status of its locks. */
import { type ClaimView, isIsolated, linkKey, type ProcessId, type ProgramView } from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";

export type ClaimStatus = "lost" | "holds" | "dropped" | "waits";

export interface ExternalClient extends ProgramView {
  /** Its active lock claims, the most important first. */
  readonly claims: readonly (ClaimView & { readonly status: ClaimStatus })[];
  readonly isCut: boolean;
  readonly isSlow: boolean;
  /** Any of its links is cut or slow. */
  readonly hasFault: boolean;
}

const BY_WEIGHT: readonly ClaimStatus[] = ["lost", "holds", "dropped", "waits"];
/**
 * Disconnected clients stay while there are at most this many cards. A card with a fault always stays, so that the
 * fault can be removed.
 */
const ROOM = 3;

const LANGUAGES = [
  [/grpc-go|^Go-/, "Go"],
  [/java|okhttp/i, "Java"],
  [/node|undici/, "JS"],
  [/python/i, "Py"],
  [/tonic/, "Rust"],
  [/dotnet|csharp/, "C#"],
  [/c\+\+/, "C++"],
  [/^curl/, "curl"],
] as const;

export function externalClientsOf(view: Mirror): ExternalClient[] {
  const programs = [...(view.etcd?.programs?.values() ?? [])];
  const all = programs.map((program) => externalClientOf(program, view));
  const gone = all.filter(({ connections, claims, hasFault }) => connections + claims.length === 0 && !hasFault);
  const hidden = gone.sort((a, b) => lastRequestAt(a) - lastRequestAt(b)).slice(0, Math.max(0, all.length - ROOM));
  return all.filter((externalClient) => !hidden.includes(externalClient));
}

export function languageOf({ agent }: ProgramView): string | undefined {
  return LANGUAGES.find(([sign]) => sign.test(agent))?.[1];
}

export function lastRequestAt({ asked }: ProgramView): number {
  return asked.at(-1)?.at ?? 0;
}

function externalClientOf(program: ProgramView, { etcd, memberIds, cuts, slow }: Mirror): ExternalClient {
  const { id, name } = program;
  const claims = [...(etcd?.claims?.values() ?? [])].flatMap((claim) =>
    claim.client !== id || claim.name !== name || claim.state === "finished"
      ? []
      : [{ ...claim, status: claim.state === "lost" && claim.heldAt === null ? ("dropped" as const) : claim.state }],
  );
  const isCutFrom = (to: ProcessId): boolean =>
    cuts.has(linkKey({ from: id, to })) || cuts.has(linkKey({ from: to, to: id }));
  return {
    ...program,
    claims: claims.sort((a, b) => BY_WEIGHT.indexOf(a.status) - BY_WEIGHT.indexOf(b.status)),
    isCut: isIsolated(id, memberIds, cuts),
    isSlow: slow.links.some(({ from }) => from === id),
    hasFault: memberIds.some(isCutFrom) || slow.links.some(({ from, to }) => from === id || to === id),
  };
}
