/**
 * For each language, how to fetch its libraries and compile all listings at once. The files in this folder pin the
 * versions.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ListingLanguage } from "../../engine/labs/listings/listings.ts";
import { type Exit, run, runPackage, TOOLS, which } from "../lib/process.ts";

export interface Compiler {
  readonly name: string;
  readonly language: ListingLanguage;
  /** What would have to be installed. */
  readonly missing: () => Promise<string | null>;
  readonly pins: readonly string[];
  /** In a folder that has the pins. */
  readonly fetch?: (cwd: string) => Promise<Exit>;
  /** In a folder below that one. */
  readonly compile: (cwd: string, files: readonly string[]) => Promise<Exit>;
  /** Adds the declarations of `counter` and `process`. */
  readonly declareCounter: (source: string) => string;
  /** Makes a mistake that it must find. */
  readonly plant: (source: string) => string;
}

const CLASSPATH = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath";
const kept = (cwd: string) => ({ cwd, output: "keep" }) as const;

export const COMPILERS: readonly Compiler[] = [
  {
    name: "Go",
    language: "go",
    missing: async () => ((await versionOf("go", "version", /go1\.(\d+)/)) >= 27 ? null : "Go 1.27 or later"),
    pins: ["go.mod", "go.sum"],
    compile: (cwd) => run("go", ["build", "-trimpath", "./..."], kept(cwd)),
    declareCounter: (source) =>
      `${source}\nvar counter interface { Read(...any) int; Write(int, ...any) }\nvar process func(...any)\n`,
    plant: misspellCalls,
  },
  {
    name: "Java",
    language: "java",
    missing: async () =>
      (await versionOf("javac", "-version", /javac (\d+)/)) >= 25 ? unlessOnPath("mvn") : "JDK 25 or later",
    pins: ["pom.xml"],
    fetch: (cwd) => run("mvn", ["-B", "-q", CLASSPATH, "-Dmdep.outputFile=classpath"], kept(cwd)),
    compile: javac,
    declareCounter: (source) =>
      source.replace(
        /\}\s*$/,
        "interface Counter { int read(Object... token); void write(int value, Object... token); }\n" +
          "static Counter counter;\nstatic void process(Object... item) {}\n}\n",
      ),
    plant: misspellCalls,
  },
  {
    name: "TypeScript",
    language: "typescript",
    missing: async () => unlessOnPath("npm"),
    pins: ["package.json", "package-lock.json", "compiler-options.json"],
    // Only types are needed, and ZooKeeper's package would build its C client.
    fetch: (cwd) => run("npm", ["ci", "--ignore-scripts", "--no-audit", "--no-fund"], kept(cwd)),
    compile: tsc,
    declareCounter: (source) =>
      `${source}\ndeclare const counter: { read(token?: unknown): Promise<number>; write(n: number, token?: unknown): Promise<void> };\n` +
      "declare function process(item?: unknown): Promise<void>;\n",
    plant: misspellCalls,
  },
  {
    name: "shell",
    language: "cli",
    missing: async () => unlessOnPath("bash"),
    pins: [],
    compile: bash,
    declareCounter: (source) => source,
    plant: (source) => source.replace("\n", "\nif true; then\n"),
  },
];

function javac(cwd: string, files: readonly string[]): Promise<Exit> {
  // Every class is called Listing, so each gets its own package. It goes on the first line, to keep the line numbers.
  for (const [i, file] of files.entries())
    writeFileSync(join(cwd, file), `package listing${i}; ${readFileSync(join(cwd, file), "utf8")}`);
  const env = { CLASSPATH: readFileSync(join(cwd, "../classpath"), "utf8") };
  const options = ["--release", "25", "-proc:none", "-Xmaxerrs", "10000"];
  return run("javac", [...options, "-Xlint:deprecation", "-Werror", ...files], { ...kept(cwd), env });
}

function tsc(cwd: string, files: readonly string[]): Promise<Exit> {
  writeFileSync(join(cwd, "tsconfig.json"), JSON.stringify({ extends: "../compiler-options.json", files }));
  return runPackage(TOOLS.tsc, ["--pretty", "false"], kept(cwd));
}

/** Bash checks one file per run. It only warns about an unterminated here-document, so any output is a failure. */
async function bash(cwd: string, files: readonly string[]): Promise<Exit> {
  const ends = await Promise.all(files.map((file) => run("bash", ["-n", file], kept(cwd))));
  const output = ends.map((ended) => ended.output).join("");
  return { code: output === "" && ends.every(({ code }) => code === 0) ? 0 : 1, output };
}

/** Misspells the method calls on lines with a step marker. The syntax stays valid, so only type checking can notice. */
function misspellCalls(source: string) {
  return source.replaceAll(/\.(\w+)\((?=.*@ )/g, ".$1Misspelt(");
}

function unlessOnPath(program: string) {
  return which(program) === null ? program : null;
}

/** 0 when the program is not there. */
async function versionOf(program: string, flag: string, pattern: RegExp) {
  const { output } = await run(program, [flag], { output: "keep" });
  return Number(pattern.exec(output)?.[1] ?? 0);
}
