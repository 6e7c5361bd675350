/**
 * What a folder of `locks/` declares in its `lock.ts`. Plain data that imports no program: the form and the reader of links
 * need it, and run nothing.
 */
import type { Family } from "../systems/all/about.ts";
import type { LabSetup } from "../systems/contract/config.ts";
import type { Options } from "../systems/contract/options.ts";
import type { LockParams } from "./program.ts";

/** A control of the Lab's form, named by the parameter that it sets. `renews`: whether `beatFirst` is null. */
export type LabField =
  | "ttl"
  | "work"
  | "retry"
  | "renews"
  | "beatFirst"
  | "beatEvery"
  | "limit"
  | "ownDeadline"
  | "replicas"
  | "rounds"
  | "twice";

/** What a campaign holds a program to. */
export type Promised =
  /** Its servers agree on an order, and it takes nothing for its turn that is not. */
  | "fairness"
  /** Its tokens are of that order: a fence that checks them lets no update be lost. */
  | "fencing"
  /** It adds to a counter, and each addition is in it once. */
  | "count"
  /** It counts its own hold: only a pause or a clock that runs wrong makes two believe. */
  | "exclusion";

/** One program of a lock. Its id is `<lock>-<variant>`. */
export interface Variant {
  /** In place of the lock's. */
  readonly fields?: readonly LabField[];
  /** In place of the lock's. */
  readonly options?: Options;
  /** How the servers of a new lab are set up. */
  readonly setup?: LabSetup;
  /** Over the lock's. */
  readonly params?: Partial<LockParams>;
  /** Of its servers unless the lab names one; left out: the newest. */
  readonly release?: string;
  /** The engine that changed its behaviour. The texts of its cases do not describe the runs of older engines. */
  readonly revisedIn?: number;
  /** It only looks on: in a new lab the first client runs this other variant. */
  readonly looksAt?: string;
  /** Of such a one: the name by which it knows what it sees. */
  readonly sees?: string;
  /** Left out: campaigns do not run it. */
  readonly promises?: readonly Promised[];
  /** Every fuzzed program must have these properties, unless it lists them here. */
  readonly lacks?: readonly ("progress" | "safe-release" | "no-exception" | "token-order")[];
  /** Over what a campaign draws. */
  readonly campaign?: Partial<LockParams>;
  /** A campaign draws one; left out: `setup`. What it promises must hold with each. */
  readonly campaignSetups?: readonly LabSetup[];
  /** In place of the lock's, where it promises something of these only. */
  readonly campaignServers?: Between;
}

/**
 * What the programs are after, and so what a stage lets them say. `listing`: to be in the servers' list, with any number of
 * others. `version`: to write a row that has not changed since their step `read`; they know its `value` and `version`.
 */
export type Prize = "lock" | "lead" | "listing" | "version";

/** Both included. */
export type Between = readonly [min: number, max: number];

export interface Lock {
  /** The name of its folder; a folder with the id of another adds its variants to that one. */
  readonly id: string;
  readonly system: Family;
  /** Its place in the page's lists; left out: behind the others. */
  readonly rank?: number;
  /** False: nobody holds anything, and many may work at once. */
  readonly excludes?: boolean;
  /** Left out: a lock. */
  readonly prize?: Prize;
  /** Its servers do not replicate each other. */
  readonly independent?: boolean;
  /** What its programs need to find on the servers, in their system's language: tables, for one. */
  readonly prepared?: readonly string[];
  /** The case that "See what saves it" opens, by why two believed at once. Left out: that of the fencing token. */
  readonly savedBy?: Readonly<Record<string, string>>;
  /** How many servers a new lab has. */
  readonly servers: number;
  /** The figures of a new lab, over `DEFAULT_PARAMS`. */
  readonly params: Partial<LockParams>;
  /** What its programs heed; the form shows these and no others. */
  readonly fields: readonly LabField[];
  /** Parameters of its own, which its programs find in `params.options`. */
  readonly options?: Options;
  readonly variants: Readonly<Record<string, Variant>>;
  /** What a campaign draws from. Left out: `servers` servers, 2 to 6 s, no drift, and renewals if a new lab has them. */
  readonly campaign?: { readonly servers?: Between; readonly ttlSeconds?: Between; readonly driftPpm?: Between };
}

/**
 * Cases that tell the same. Those of all locks under one id are the rows of one comparison, named `lab.compare.<id>`.
 * A pair is one row with two verdicts.
 */
export type Comparisons = Readonly<Record<string, readonly (string | readonly [open: string, fenced: string])[]>>;
