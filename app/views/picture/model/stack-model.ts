/**
 * The seam between the picture and a system. A system says what there is to show at one moment. The layout, the routes,
 * the faces and the motion are shared, and name no system.
 */
import type { LabView, Leg, Micros, ProcessId, Turnout } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import type { Followed } from "../../../shared/link/stack-focus.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { Chain, StepModel } from "./chain.ts";
import type { ClientModel } from "./client-model.ts";
import type { Hop } from "./hops.ts";
import type { KeyModel } from "./key-model.ts";
import type { LinkState, LogContent, MemberContent, StoreContent, TokenWords } from "./content.ts";
import type { Marks } from "./follow.ts";
import type { Wordings } from "../marks/text-fit.ts";

/** The user's choices. */
export interface StackOptions {
  /** The member whose store is shown. Default: one with the newest. */
  readonly member?: ProcessId | undefined;
  readonly followed?: Followed | undefined;
  readonly isStepping?: boolean | undefined;
  /** No write is routine. Default: while stepping. */
  readonly showsEveryWrite?: boolean | undefined;
  /** The text of a user's program. */
  readonly source?: string | undefined;
}

/** The servers, each with its writes on one shared axis. */
export interface Lanes {
  readonly title: Wordings;
  readonly about: Wordings;
  /** Takes the place of `about` while a voter is missing. */
  readonly turnout?: Turnout | null;
  /** What that count calls them. Default: voters. */
  readonly counted?: "servers";
  /** It explains the commit bar, or the dashed cells. */
  readonly legend: { readonly of: "bar" | "dashes"; readonly text: string };
  /** The index at which the visible cells end, unless the user moves them. */
  readonly last: number;
  readonly members: (chain: Chain | null) => MemberContent[];
  readonly logs: (first: number, columns: number) => LogContent[];
  /** Null unless the first of two servers that are up gives their link its look. */
  readonly link: (sender: MemberContent, receiver: MemberContent) => LinkState | null;
  /** Whether a client that reaches only this server can go on. */
  readonly canServe: (server: ProcessId) => boolean;
  /** The words under a column. Without it, the axis has no numbers. */
  readonly indexLabel?: (index: number) => Wordings;
}

/** The store of one server. */
export interface ShownStore {
  readonly member: ProcessId | undefined;
  readonly title: string;
  /** It stands at the heading's end. */
  readonly status: Wordings;
  readonly isBehind: boolean;
  /** @param chain the cause that the picture shows */
  readonly content: (lab: LabView, chain: Chain | null) => StoreContent;
  /** The key that a cause changes. One that is not in the store has the place that its `order` gives it. */
  readonly changedBy: (legs: readonly Leg[]) => Pick<KeyModel, "id" | "order">;
}

/** It has no headline, because a story has its caption there. */
export interface StackModel {
  /** Empty in a run without lock clients. */
  readonly cards: readonly ClientModel[];
  readonly lanes: Lanes;
  readonly store: ShownStore;
  /** The lock's keys in that store. A run without lock clients may have thousands, so there only the followed ones. */
  readonly keys: readonly KeyModel[];
  readonly followed: Followed | null;
  /** What belongs to the followed item. */
  readonly marks: Marks;
  /** The cause that is being explained, and its steps in words. */
  readonly chain: Chain | null;
  readonly steps: readonly StepModel[];
  /** The short name of a client. On etcd, that of a member too. */
  readonly nameOf: (id: ProcessId) => string;
  /** @param legs those of the hop's cause */
  readonly tokenOf: (hop: Hop, legs: readonly Leg[]) => TokenWords;
  /** A token follows the link of its message, so it can stand for that message while the run is paused. */
  readonly tokensAreMessages?: true;
  /** When a client last sent a renewal that has no cell, or 0. */
  readonly renewedAt: (client: ProcessId) => Micros;
}

/** @param view that of a run on this system */
export type StackSystem = (view: Mirror, language: Language, options?: StackOptions) => StackModel;
