import { expect, it } from "vitest";
import { readExploreLine, type Settings, settingsOf } from "./settings.ts";

const read = (line: string): Settings => settingsOf(readExploreLine(line.split(" ")));

it.each([
  ["--jobs 0 -- x", "--jobs 0: use a whole number from 1 to 64."],
  ["--jobs two -- x", "--jobs two: "],
  ["--max-runs -1 -- x", "--max-runs -1: use a whole number of 1 or more."],
  ["--timeout 0 -- x", "--timeout 0: use a time"],
  ["--timeout soon -- x", "--timeout soon: "],
  ["--timeout 999h -- x", "--timeout 999h: "],
  ["--shard 0/2 -- x", "--shard 0/2: use I/N"],
  ["--shard 3/2 -- x", "--shard 3/2: "],
  ["--shard 1 -- x", "--shard 1: "],
  ["--seed x -- x", "--seed x: The seed must be"],
  ["--members 10 -- x", "--members 10: "],
  ["--release 2 -- x", "--release 2: "],
  ["--junit . -- x", "--junit .: name a file"],
  ["--jobs 2 --ports 1,2,3 -- x", "--jobs 2: concurrent runs cannot share --ports 1,2,3."],
  ["--shards 1/2 -- x", "did you mean --shard?"],
  ["--fault heal -- x", "There is no flag --fault"],
  ["--jobs -- x", "--jobs needs a value."],
  ["--all --", "Name the command to test"],
])("%s is refused", (line, message) => expect(() => read(line)).toThrow(message));

it("has one job and the faults that a correct test survives by default", () => {
  expect(read("go test --all")).toMatchObject({
    command: ["go", "test", "--all"],
    kinds: [
      "pause",
      "delayed-request",
      "lost-reply",
      "leader-crash",
      "delayed-reply",
      "isolated-connection",
      "isolated-lease",
    ],
    jobs: 1,
    timeout: null,
    clusterArgs: [],
  });
});

it("reads the limits, the further faults and the flags that a reproduction needs", () => {
  const flags = "--timeout 1.5m --shard 2/4 --max-runs 9 --kill-clients --expire-leases --members 5 --seed 7 --mask";
  expect(read(`${flags} -- x`)).toMatchObject({
    timeout: 90,
    shard: { index: 2, count: 4 },
    maxRuns: 9,
    kinds: expect.arrayContaining(["crash", "lease-expiry"]),
    clusterArgs: ["--seed", "7", "--members", "5"],
  });
});
