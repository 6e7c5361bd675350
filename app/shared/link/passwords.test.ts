import { expect, it } from "vitest";
import type { Command } from "../../../engine/index.ts";
import { mayHavePasswords } from "./passwords.ts";

const typed = (text: string) => [
  { commands: [{ n: 0, at: 0, command: { type: "console", client: "c1", input: { do: "line", text } } as Command }] },
];

it.each([
  "user add root:secret",
  "etcdctl user passwd root",
  "put a 1\netcdctl --user=root:secret get a",
  "export ETCDCTL_USER=root:secret",
  "get a --password secret",
  "AUTH secret",
  "ALTER ROLE a PASSWORD 'secret'",
])("keeps a run out of storage after %j", (text) => expect(mayHavePasswords(typed(text))).toBe(true));

it.each(["put /user/1 alice", "get /auth --prefix", "put app.user bob"])("stores a run after %j", (text) =>
  expect(mayHavePasswords(typed(text))).toBe(false),
);
