/** The documented exports, types and command-line flags. */
import { mkdirSync, writeFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { run, runPackage, TOOLS } from "../../scripts/lib/process.ts";
import { words } from "./surface.ts";

for (const [specifier, names] of Object.entries({
  "lockstep/embed": "mount connect",
  "lockstep/embed/element": "define",
  "lockstep/embed/reveal": "default",
  "lockstep/etcd": "startEtcd",
  "lockstep/lab": "me servers critical work sleep counter",
}))
  test(`${specifier} exports ${names}`, async () => {
    const script = `import("${specifier}").then((module) => console.log(...Object.keys(module)))`;
    const { output } = await run(process.execPath, ["-e", script], { output: "keep" });
    expect(words(output)).toEqual(expect.arrayContaining(words(names)));
  });

const FIELDS = {
  EtcdOptions:
    "seed members ports tls release faults allowedHosts onEvent onCall onFault quotaBytes maxRequestBytes maxTxnOps",
  Etcd: "endpoints env leader until stop inject",
  Report: `lost isFull hash runFile link clients injected untriggered stuck staleWrites events
    invariants violation lag`,
  Injection: "time seconds fault targets",
  Call: "time seconds client method key isWrite ttl lock connection",
  LockLoss: "client lock cause by held",
  ExpiryEvent: "type time seconds client keys revision",
  NextWriteEvent: "type time seconds client key after",
  MountOptions: "site story s src at until start show act size keys lang theme control value challenge",
  StoryProps: "site story src onlockstep-step",
  Position: "at step playing event",
  Refusal: "rule figures",
  StageEventMap: "playing tick",
  'StageEventMap["ready"]': "version title steps marks endsAt",
  'StageEventMap["control"]': "name value values tone says",
  'StageEventMap["title"]': "title",
  'StageEventMap["height"]': "px",
  'Record<StageEventMap["paused"]["why"], 0>': "end asked scene turn until rule hidden crowded",
  'StageEventMap["step"]': "n of title caption",
  'StageEventMap["leader"]': "id term",
  'StageEventMap["lock"]': "holds believes",
  'StageEventMap["overlap"]': "who",
  'StageEventMap["committed"]': "index value",
  'StageEventMap["rule-broken"]': "rule why",
  'StageEventMap["verdict"]': "says",
  'StageEventMap["acted"]': "command by",
  'StageEventMap["key"]': "key keyCode",
  'StageEventMap["page"]': "address",
  'StageEventMap["failed"]': "why",
};

test("a program that uses every documented type still compiles", async () => {
  const source = `
    import type { Stage, Options, Settings, Mark, Request, Position } from "lockstep/embed";
    import type { Refusal, EventOf, Answer } from "lockstep/embed";
    import type { StageMethods, MountOptions, StageEvent, StageCommand, StageEventMap } from "lockstep/embed";
    import type { StoryElement } from "lockstep/embed/element";
    import type { Deck } from "lockstep/embed/reveal";
    import type { EtcdOptions, Etcd, Report } from "lockstep/etcd";
    import type { Call, Injection, LockLoss, ExpiryEvent, NextWriteEvent, RunEvent } from "lockstep/etcd";
    import type { Signal, Token } from "lockstep/lab";
    import type { StoryProps } from "lockstep/embed/react";`;
  const uses = Object.entries(FIELDS).map(
    ([type, names]) => `${JSON.stringify(words(names))} satisfies (keyof ${type})[];`,
  );
  mkdirSync(test.info().outputDir, { recursive: true });
  const file = test.info().outputPath("user.ts");
  writeFileSync(file, [source, ...uses].join("\n"));
  const flags = ["--ignoreConfig", "--noEmit", "--strict", "--module", "nodenext", file];
  expect(await runPackage(TOOLS.tsc, flags, { output: "keep" })).toEqual({ code: 0, output: "" });
});

// These parsers reject an unknown flag before they act on --help.
const GATEWAY = "--no-open --gateway --ports 0 --cert-file c --key-file k --allow-host a --allow-host b";
const LIMITS = "--quota-backend-bytes 1000000 --max-request-bytes 1000 --max-txn-ops 8";
for (const command of [
  `node bin/lockstep.mjs -p 0 --port 0 ${GATEWAY} -v --version -h --help`,
  `node bin/lockstep.mjs etcd --faults f --fault f --list-faults --seed 1 --members 3 --ports 0 --cert-file c
    --key-file k --release 3.7.4 --out o --page p --mask --strict --json --allow-host h --timeout 1s ${LIMITS} -h`,
  `node bin/lockstep.mjs explore --all --max-runs 1 --jobs 1 --timeout 1s --shard 1/2 --kill-clients --expire-leases
    --json --junit j --out o --seed 1 --members 3 --release 3.7.4 --ports 0 --cert-file c --key-file k --allow-host h
    --page p --mask --confirm 2 ${LIMITS} -v --version -h --help`,
  "node bin/lockstep.mjs check f --json --out o -h --help",
  "node bin/lockstep.mjs open f -p 0 --port 0 --no-open -h --help",
  `node bin/lockstep.mjs export --at 1 --from 1 --to 2 --seconds 1 --width 400 --lang en --theme dark --font f --url u
    --all --force -h --help`,
  `npm start -- --dev --port 0 ${GATEWAY} --help`,
  "npm run picture -- --at 1 --from 1 --to 2 --seconds 1 --width 400 --lang en --theme dark --help",
  "npm run sim -- --seeds 1..1 --system etcd --seconds 1 --trace --json",
  "npm run sim -- --seeds 1..1 --labs",
].map(words))
  test(`flags are accepted: ${command.join(" ")}`, async () => {
    const [program = "", ...args] = command;
    expect(await run(program, args, { output: "keep" })).toMatchObject({ code: 0 });
  });
