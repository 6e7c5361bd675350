import { expect, it } from "vitest";
import { processIds } from "../bus/command.ts";
import { memberNames, wordingsOf } from "./short-names.ts";
import type { NameForm } from "./topology.ts";

function forms(form: NameForm, ...names: string[]) {
  const ids = processIds("n", names.length);
  return Object.values(memberNames(names.map((name, i) => [ids[i]!, name]))).map((name) => name[form]);
}

const HOSTS = ["ip-10-0-12-101", "ip-10-0-12-102", "ip-10-0-47-113"];

it.each([
  [HOSTS, ["…12-101", "…12-102", "…47-113"], ["101", "102", "113"]],
  [
    HOSTS.map((host) => `${host}.eu-central-1.compute.internal`),
    ["…12-101", "…12-102", "…47-113"],
    ["101", "102", "113"],
  ],
  [
    ["etcd-0.etcd.default.svc", "etcd-1.etcd.default.svc"],
    ["etcd-0", "etcd-1"],
    ["0", "1"],
  ],
  [
    ["prod-etcd-frankfurt", "prod-etcd-dublin"],
    ["…frankfurt", "…dublin"],
    ["fra", "dub"],
  ],
  [
    ["control-plane-fra-1", "control-plane-dub-1", "control-plane-dub-2"],
    ["…fra-1", "…dub-1", "…dub-2"],
    ["f1", "d1", "d2"],
  ],
  [
    ["infra0", "infra1"],
    ["infra0", "infra1"],
    ["0", "1"],
  ],
  [
    ["alpha", "alpine"],
    ["alpha", "alpine"],
    ["1", "2"],
  ],
  [
    ["etcd-a.eu-west-1.example.com", "etcd-b.eu-north-1.example.com"],
    ["etcd-a", "etcd-b"],
    ["a", "b"],
  ],
  [
    ["etcd.fra.example.com", "etcd.dub.example.com"],
    ["etcd.fra", "etcd.dub"],
    ["fra", "dub"],
  ],
  [
    ["10.0.12.101", "10.0.47.101"],
    ["10.0.12.101", "10.0.47.101"],
    ["1", "2"],
  ],
  [
    ["production-1-eu", "production-2-eu"],
    ["…1-eu", "…2-eu"],
    ["1", "2"],
  ],
  [
    ["北京一号", "上海一号"],
    ["北京一号", "上海一号"],
    ["北京一", "上海一"],
  ],
])("shortens %j", (names, short, disc) => {
  expect([forms("full", ...names), forms("short", ...names), forms("disc", ...names)]).toEqual([names, short, disc]);
});

it("keeps the last word whole, unless no title has room for it", () => {
  expect(forms("short", "etcd-averyveryverylongword", "etcd-b")).toEqual(["…averyveryverylongword", "etcd-b"]);
  expect(forms("title", `${"x".repeat(62)}1`, `${"x".repeat(62)}2`)).toEqual(
    [1, 2].map((end) => `${"x".repeat(11)}…${"x".repeat(11)}${end}`),
  );
});

it("keeps enough shared words to look like a name, if the names differ only at the end", () => {
  const names = [1, 2].map((end) => `production-etcd-control-plane-node-${end}`);
  expect(wordingsOf(names)[0]!.slice(1)).toEqual([
    "…etcd-control-plane-node-1",
    "…control-plane-node-1",
    "…plane-node-1",
    "…node-1",
    "…1",
  ]);
  expect(forms("title", ...names)).toEqual(["…node-1", "…node-2"]);
  expect(forms("short", ...names)).toEqual(["…node-1", "…node-2"]);
});

it("gives no two names the same wording", () => {
  const names = ["a", "a-a", "b-a-a", "a.a", "-a", "a-", "a--a", "b a"];
  const all = wordingsOf(names).flatMap((own) => [...new Set(own.map((text) => text.replace("…", "")))]);
  expect(all).toEqual([...new Set(all)]);
});
