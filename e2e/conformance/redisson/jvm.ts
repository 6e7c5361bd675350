/** Fetches Redisson from Maven Central, compiles the listings against it, and runs them in a JVM. */
import { execFileSync, spawn } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { LOCK } from "../../../engine/labs/locks/redisson/lock.ts";
import { listingSource } from "../../fixtures/listing-files.ts";
import { fetchWith, type Installed, type RealSystem } from "../real-system.ts";

/** Its path is a folder of jars. */
export const REAL_REDISSON: RealSystem = {
  name: "redisson",
  newest: "4.8.0",
  variable: "REDISSON_JARS",
  usualPath: "/usr/share/java",
  pathIn: (folder) => folder,
  releaseAt: (path) => (existsSync(path) ? /redisson-([\d.]+)\.jar/.exec(readdirSync(path).join())?.[1] : undefined),
  fetch(release, folder) {
    const pom = join(folder, "pom.xml");
    const named = (group: string) =>
      `<groupId>${group}</groupId><artifactId>redisson</artifactId><version>${release}</version>`;
    mkdirSync(folder, { recursive: true });
    writeFileSync(
      pom,
      `<project><modelVersion>4.0.0</modelVersion>${named("lockstep")}<dependencies><dependency>${named("org.redisson")}</dependency></dependencies></project>`,
    );
    return fetchWith(["mvn"], ["-B", "-f", pom, "dependency:copy-dependencies", `-DoutputDirectory=${folder}`]);
  },
};

/** @returns the class path */
export function compile({ path }: Installed, folder: string): string {
  const sources = Object.keys(LOCK.variants).map((variant) => {
    const file = join(folder, variant, "Listing.java");
    mkdirSync(join(folder, variant), { recursive: true });
    writeFileSync(file, `package ${variant.replace("-", "")}; ${listingSource(`${LOCK.id}-${variant}`, "java")}`);
    return file;
  });
  const classPath = [folder, join(path, "*")].join(delimiter);
  execFileSync("javac", [
    "-cp",
    classPath,
    "-d",
    folder,
    "-encoding",
    "UTF-8",
    join(import.meta.dirname, "Clients.java"),
    ...sources,
  ]);
  return classPath;
}

type Listener = (wall: number, what: string) => void;

export class Jvm {
  readonly #child;
  readonly #listeners: Listener[] = [];

  constructor(classPath: string) {
    const quick = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];
    this.#child = spawn("java", [...quick, "-cp", classPath, "Clients"], { stdio: ["pipe", "pipe", "ignore"] });
    // A JVM that a fault has killed is still sent `close`.
    this.#child.stdin.on("error", () => undefined);
    createInterface(this.#child.stdout).on("line", (line) => {
      const [id, wall, ...what] = line.split(" ");
      this.#listeners[Number(id)]?.(Number(wall), what.join(" "));
    });
  }

  /** @returns a function that sends a command to that client */
  open(
    settings: Readonly<Record<string, string | number | undefined>>,
    listener: Listener,
  ): (order: "run" | "close") => void {
    const id = this.#listeners.push(listener) - 1;
    const send = (order: string): void => void this.#child.stdin.write(`${id} ${order}\n`);
    const given = Object.entries(settings).filter(([, value]) => value !== undefined);
    send(["open", ...given.map((pair) => pair.join("="))].join(" "));
    return send;
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }
}
