/** Recognizes the clients that a project's files make. */
import type { ImportedFiles } from "../../labs/own/draft.ts";
import { nodeIn, nodesIn } from "../tree.ts";
import { isFromEnvironment, literalOf, literalText } from "./literals.ts";
import { requiredBy } from "./module.ts";
import { memberOf, moduleAt, type Origin, originOf, plainPathOf, resultOf, takenBy, type Written } from "./origins.ts";
import { projectFile } from "./project-file.ts";
import { nameOf, type Use, type Uses } from "./uses.ts";

export type RedisClient = "ioredis" | "redis" | "@upstash/redis";
export type ClientKind = RedisClient | "etcd3" | "Redlock" | "pg.Pool" | "pg.Client";

/** Each pattern matches a package's name, followed by the path from the package to a client. */
const CLIENTS: readonly (readonly [ClientKind, RegExp])[] = [
  ["ioredis", /^ioredis(\.default|\.Redis)?\(\)$/],
  ["redis", /^(redis|@redis\/client)\.createClient\(\)(\.connect\(\))?$/],
  ["@upstash/redis", /^@upstash\/redis(\/\w+)?\.Redis(\.fromEnv)?\(\)$|^@vercel\/kv\.(kv|createClient\(\))$/],
  ["etcd3", /^etcd3\.Etcd3\(\)$/],
  ["Redlock", /^redlock(\.default)?\(\)$/],
  ["pg.Pool", /^pg\.Pool\(\)$/],
  ["pg.Client", /^pg\.Client\(\)$/],
];
const REDIS_PACKAGES: ReadonlyMap<string, RedisClient> = new Map([
  ["ioredis", "ioredis"],
  ["redis", "redis"],
  ["@redis/client", "redis"],
  ["@upstash/redis", "@upstash/redis"],
  ["@vercel/kv", "@upstash/redis"],
]);
/** These options say where the server is and how to log in, which makes no difference to a simulated one. */
const ADDRESS_OPTION =
  /^(url|hosts?|port|path|family|user(name)?|password|token|auth|credentials|tls|ssl|rejectUnauthorized|db|database|connection(String|Name)|name|lazyConnect|enableReadyCheck)$/;

export function clientKindOf(origin: Origin | undefined): ClientKind | undefined {
  if (origin?.kind !== "package") return undefined;
  return CLIENTS.find(([, pattern]) => pattern.test(plainPathOf(origin)))?.[0];
}

/** These change what a command means or where it goes, so a verdict without them may be about another lock. */
const DECISIVE_OPTION =
  /^(keyPrefix|sentinels|role|natMap|readOnly|readonly|scaleReads|stringNumbers|legacyMode|RESP|typeMapping|commandOptions|returnBuffers|return_buffers|prefix|scripts|modules|functions|clientSideCache|automaticDeserialization|responseEncoding|options|types|Client|onConnect|namespace)$/;
/** A driver's client gets these if they are literals. */
const TIMING_OPTION =
  /^(maxRetriesPerRequest|(connect|command|socket)Timeout|(en|dis)ableOfflineQueue|autoResendUnfulfilledCommands|reconnectStrategy|max|min|(idle|connection)TimeoutMillis|(query|statement|lock|idle_in_transaction_session)_timeout|retry(Count|Delay|Jitter)|driftFactor|automaticExtensionThreshold)$/;

export interface ClientOption {
  readonly name: string;
  readonly is: "decisive" | "given" | "guessed";
  /** The option as a field of an object, with its literal value. */
  readonly field: string;
}

/** The options in an object, apart from the address and the login. */
export function optionsIn(origin: Origin | undefined): ClientOption[] {
  if (origin?.kind !== "written") return [];
  const { file, node } = origin;
  return nodesIn(node, "properties").flatMap((one): ClientOption | ClientOption[] => {
    const name = nameOf(one);
    const spread = nodeIn(one, "argument");
    if (spread !== undefined) return optionsIn(originOf(file, spread));
    if (name === "socket") {
      const inner = optionsIn(memberOf(origin, name));
      const field = `socket: ${givenText(inner)}`;
      return [
        ...inner.filter(({ is }) => is !== "given"),
        ...(givenText(inner) ? [{ name, is: "given", field } as const] : []),
      ];
    }
    if (ADDRESS_OPTION.test(name)) return [];
    const literal = literalOf(memberOf(origin, name));
    const isGiven = TIMING_OPTION.test(name) && literal !== undefined && !isFromEnvironment(literal);
    const is = DECISIVE_OPTION.test(name) || one["computed"] === true ? "decisive" : isGiven ? "given" : "guessed";
    return { name, is, field: `${name}: ${literalText(literal?.value)}` };
  });
}

/** The text of an object with the options that a driver's client gets, or "" if there are none. */
export function givenText(options: readonly ClientOption[]): string {
  const fields = options.flatMap(({ is, field }) => (is === "given" ? field : []));
  return fields.length > 0 ? `{ ${fields.join(", ")} }` : "";
}

/** How a client differs from one with default options on one server. */
interface Peculiarities {
  readonly options: readonly ClientOption[];
  readonly others: readonly string[];
}

/** Nothing tells which of several places makes the client, so the driver gets only the options that all of them give. */
export function peculiaritiesOf(origin: Origin | undefined): Peculiarities {
  if (origin?.kind !== "package") return { options: [], others: [] };
  const places = origin.calls.map((call) => peculiaritiesAt(origin.name, call));
  const isEverywhere = ({ field }: ClientOption): boolean =>
    places.every(({ options }) => options.some((one) => one.field === field));
  const options = places
    .flatMap((place) => place.options)
    .map((one): ClientOption => (one.is === "given" && !isEverywhere(one) ? { ...one, is: "guessed" } : one));
  return {
    options: [...new Map(options.map((one) => [one.name, one])).values()],
    others: [...new Set(places.flatMap(({ others }) => others))],
  };
}

function peculiaritiesAt(library: string, { file, node }: Written): Peculiarities {
  const args = nodesIn(node, "arguments").map((one) => originOf(file, one));
  const [first] = args;
  const servers = first?.kind === "written" ? nodesIn(first.node, "elements") : [];
  const isSingle = servers.length === 1 && servers[0]?.type !== "SpreadElement";
  const addsCommands = file.nodes.some((one) => nameOf(nodeIn(one, "callee")) === "defineCommand");
  const others = [
    ...(library === "redlock" && !isSingle ? ["a list of servers"] : []),
    ...(addsCommands ? ["commands of its own"] : []),
  ];
  return { options: args.flatMap(optionsIn), others };
}

function clientsReachedBy(use: Use, origin: Origin | undefined): string[] {
  const kind = clientKindOf(origin);
  if (kind !== undefined) return [kind];
  return [...use.parts].flatMap(([key, part]) =>
    clientsReachedBy(part, key === "()" || key === "new" ? resultOf(origin) : memberOf(origin, key)),
  );
}

function soleLibraryOf(names: readonly string[]): RedisClient | undefined {
  const [library, another] = new Set(names.flatMap((name) => REDIS_PACKAGES.get(name) ?? []));
  return another === undefined ? library : undefined;
}

/** The library of the Redis client that the module takes from its files. */
export function libraryOfImportedClient(uses: Uses, files: ImportedFiles): RedisClient | undefined {
  const kinds = uses.nodes.flatMap((node) => {
    const module = moduleAt(files, "", requiredBy(node) ?? "");
    if (module === undefined) return [];
    if (node.type !== "ImportDeclaration") return clientsReachedBy(uses.follow(node), module);
    return nodesIn(node, "specifiers").flatMap((one) =>
      clientsReachedBy(uses.of(nodeIn(one, "local")), takenBy(one, module)),
    );
  });
  return soleLibraryOf(kinds);
}

/** The Redis library behind a wrapper, if the files import only one. */
export function libraryOfFiles(files: ImportedFiles): RedisClient | undefined {
  const nodes = Object.keys(files)
    .filter((key) => /redis|@vercel\/kv/.test(files[key] ?? ""))
    .flatMap((key) => projectFile(files, key)?.nodes ?? []);
  return soleLibraryOf(nodes.flatMap((one) => requiredBy(one) ?? []));
}
