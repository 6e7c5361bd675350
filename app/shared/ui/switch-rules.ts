import { createContext } from "react";
import type { RaftRules } from "../view/raft-rules.ts";

/** Starts the Raft page's cluster again under these rules. Null in an embed, which has no history to return by. */
export const SwitchRules = createContext<((rules: RaftRules) => void) | null>(null);
