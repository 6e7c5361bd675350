import { spawnSync } from "node:child_process";
import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { which } from "../../scripts/lib/process.ts";
import { tempFolder } from "../../scripts/test/temp.ts";
import { launcherOf } from "./launcher.ts";
import { labelled, shellLine, shellLines } from "./shell.ts";

const WINDOWS = { platform: "win32", env: {} } as const;
const ECHO = ["node", "-p", "JSON.stringify(process.argv.slice(1))", "--"];
const PLAIN = [
  "a b",
  "/lock/*",
  "it's",
  "-count=1",
  "-Dsurefire.rerun=0",
  "-x:y",
  "--",
  "#",
  "~",
  "a,b",
  "@a",
  "a&b|c",
  "10% or 20%",
];
const EXPANDED = [...PLAIN, "-Dtest=Outer$Inner", "`x` '$x'", "%PATH%", "“a”", "C:\\dir\\"];
const QUOTED = ["", 'key "a b"', "C:\\my dir\\", "$x"];

describe.each([
  ["sh", "sh", ["-c"], { platform: "linux", env: {} }],
  ["PowerShell", "pwsh", ["-NoProfile", "-Command"], WINDOWS],
] as const)("%s reads a line back as the same arguments", (_, program, flags, terminal) => {
  // Outside Windows, PowerShell does not pass the text after `--%` on as it is.
  const rows =
    program === "sh"
      ? [[...EXPANDED, ...QUOTED, "a\nb !"]]
      : [EXPANDED, ...(process.platform === "win32" ? [QUOTED] : [])];
  it.for(rows.map((args) => ({ args })))("$args", ({ args }, { skip }) => {
    skip(which(program) === null, `${program} is not installed`);
    const { stdout } = spawnSync(program, [...flags, shellLine([...ECHO, ...args], terminal)], { encoding: "utf8" });
    expect(JSON.parse(stdout)).toEqual(args);
  });
});

describe("on Windows", () => {
  const printed = (...command: string[]): string[] => labelled("Run", shellLines(command, WINDOWS));

  it("one line serves both shells where it can", () => {
    expect(printed("mvn", "--", "-Dsurefire.rerun=0", "a b")).toEqual([
      'Run:       mvn "--" "-Dsurefire.rerun=0" "a b"',
    ]);
  });

  it.each([
    [["mvn", "-Dtest=Outer$Inner"], "mvn '-Dtest=Outer$Inner'", 'mvn "-Dtest=Outer$Inner"'],
    [["npx", "C:\\my dir\\", 'a "b"'], 'npx.cmd --% "C:\\my dir\\\\" "a ""b"""', 'npx "C:\\my dir\\\\" "a ""b"""'],
    [["C:\\my tools\\node.exe", "a"], '& "C:\\my tools\\node.exe" a', '"C:\\my tools\\node.exe" a'],
    [["go", "a %TEMP%/b"], 'go "a %TEMP%/b"', 'go "a "^%TEMP^%/b'],
  ])("%j has a line for each shell", (command, powerShell, cmd) => {
    expect(printed(...command)).toEqual([`Run (PowerShell): ${powerShell}`, `Run (cmd.exe): ${cmd}`]);
  });

  it("Git Bash gets the quotes of sh", () => {
    expect(shellLine(["go", "$x"], { platform: "win32", env: { MSYSTEM: "MINGW64" } })).toBe("go '$x'");
  });
});

it.skipIf(process.platform === "win32")("a printed command starts this copy, however it is installed", () => {
  const root = tempFolder({
    "clone/package.json": {},
    "clone/bin/lockstep.mjs": "",
    "clone/examples/package.json": {},
    "project/package.json": {},
    "project/test/a.js": "",
    "project/node_modules/lockstep/bin/lockstep.mjs": "",
    "system/node": "",
  });
  const [clone, installed] = ["clone", "project/node_modules/lockstep"].map((at) => join(root, at, "bin/lockstep.mjs"));
  for (const folder of ["global", "elsewhere/node_modules/.bin"]) {
    mkdirSync(join(root, folder), { recursive: true });
    symlinkSync(clone ?? "", join(root, folder, "lockstep"));
  }
  const from = (cwd: string, script = "", ...path: string[]): string[] =>
    launcherOf({ script, cwd: join(root, cwd), env: { PATH: path.map((folder) => join(root, folder)).join(":") } });
  const npx = ["npx", "--no-install", "lockstep"];
  expect([from("clone/bin", clone), from("project/test", installed)]).toEqual([npx, npx]);
  expect(from("project", clone, "system"), "npx would start the other copy").toEqual(["node", clone]);
  expect(from("clone/examples", clone)).toEqual([process.execPath, clone]);
  expect(from(".", join(root, "global/lockstep"), "global")).toEqual(["lockstep"]);
  expect(from(".", clone, "elsewhere/node_modules/.bin", "system")).toEqual(["node", clone]);
});
