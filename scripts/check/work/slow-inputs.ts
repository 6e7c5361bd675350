/** Input that is slow for the obvious implementation, by the name of its syntax. Add what the random test finds. */
import type { Recipe } from "./inputs.ts";

export const SLOW_INPUTS: Readonly<Record<string, readonly Recipe[]>> = {
  "console lines": [
    ["", "§% ", "complete"],
    ["", "$", ""],
    ["", "failure requests:\n", "", "!", ""],
    ["a=x\n", "[ ", "\u001b]", "$", ""],
    ["watch -i\n", "\na", ""],
    ["lease revoke ", "--prefix ", ""],
    ["txn\na", " ", "b\n\n\n"],
    ["txn\n\nput a ", String.raw`\"`, "\n\n"],
    ["snapshot restore a --data-dir ", "/", "b"],
    ["etcdctl ", "defrag ", ""],
  ],
  "pasted transcripts": [
    ["", "§% ", "\nput a b"],
    ["", "$", " ", " ", "x"],
    ["", "\\\n$", ""],
    ["", "E\n", ""],
    ["", "put a b\nfailure requests:\n", "", "!", ""],
    ["", "PS a ", ""],
    ["", " ", ">&&"],
    ["a", "\n", "b"],
    ["", "true;", ""],
    ["", "a§=b;", ""],
    ["printf %s ", "a ", ""],
    ["sleep ", "1", "x"],
  ],
  "fault files": [
    ["cut ", "n1 and the ", "“", "", "“n1 from n2"],
    ["cut ", "n1,", "n1 frm n2"],
    ["when ", "n1 is down and the ", "x, heal"],
    ["", "at §ms, crash n1\n", ""],
    ["", "at 1s, resume client c§\n", "", "at 1s, crash client c§\n", ""],
    ["when a calls Txn, heal\n", "1s later, pause the caller\n", ""],
  ],
  "story files": [['{"lockstep":1,"commands":[', "1", "{}]}"]],
  SQL: [["select ", "+", "1"]],
  Lua: [["return ", "0", "x"]],
};
