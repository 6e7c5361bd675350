/**
 * For each language, how to fetch its libraries and compile all listings at once. The files in this folder pin the
 * versions.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { run, runPackage, TOOLS, which } from "../lib/process.mjs";

/**
 * @typedef {import("../lib/process.mjs").Exit} Exit
 *
 * @typedef {object} Compiler
 * @property {string} name
 * @property {import("../../engine/labs/listings/listings.ts").ListingLanguage} language
 * @property {() => Promise<string | null>} missing what would have to be installed
 * @property {readonly string[]} pins
 * @property {(cwd: string) => Promise<Exit>} [fetch] in a folder that has the pins
 * @property {(cwd: string, files: readonly string[]) => Promise<Exit>} compile in a folder below that one
 * @property {(source: string) => string} declareCounter adds the declarations of `counter` and `process`
 * @property {(source: string) => string} plant makes a mistake that it must find
 */

const CLASSPATH = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath";
const kept = (/** @type {string} */ cwd) => /** @type {const} */ ({ cwd, output: "keep" });

/** @type {readonly Compiler[]} */
export const COMPILERS = [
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

/** @type {Compiler["compile"]} */
function javac(cwd, files) {
  // Every class is called Listing, so each gets its own package. It goes on the first line, to keep the line numbers.
  for (const [i, file] of files.entries())
    writeFileSync(join(cwd, file), `package listing${i}; ${readFileSync(join(cwd, file), "utf8")}`);
  const env = { CLASSPATH: readFileSync(join(cwd, "../classpath"), "utf8") };
  const options = ["--release", "25", "-proc:none", "-Xmaxerrs", "10000"];
  return run("javac", [...options, "-Xlint:deprecation", "-Werror", ...files], { ...kept(cwd), env });
}

/** @type {Compiler["compile"]} */
function tsc(cwd, files) {
  writeFileSync(join(cwd, "tsconfig.json"), JSON.stringify({ extends: "../compiler-options.json", files }));
  return runPackage(TOOLS.tsc, ["--pretty", "false"], kept(cwd));
}

/**
 * Bash checks one file per run. It only warns about an unterminated here-document, so any output is a failure.
 *
 * @type {Compiler["compile"]}
 */
async function bash(cwd, files) {
  const ends = await Promise.all(files.map((file) => run("bash", ["-n", file], kept(cwd))));
  const output = ends.map((ended) => ended.output).join("");
  return { code: output === "" && ends.every(({ code }) => code === 0) ? 0 : 1, output };
}

/**
 * Misspells the method calls on lines with a step marker. The syntax stays valid, so only type checking can notice.
 *
 * @param {string} source
 */
function misspellCalls(source) {
  return source.replaceAll(/\.(\w+)\((?=.*@ )/g, ".$1Misspelt(");
}

/** @param {string} program */
function unlessOnPath(program) {
  return which(program) === null ? program : null;
}

/**
 * 0 when the program is not there.
 *
 * @param {string} program
 * @param {string} flag
 * @param {RegExp} pattern
 */
async function versionOf(program, flag, pattern) {
  const { output } = await run(program, [flag], { output: "keep" });
  return Number(pattern.exec(output)?.[1] ?? 0);
}
