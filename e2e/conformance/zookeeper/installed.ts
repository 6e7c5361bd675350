/** Finds a real ZooKeeper in the jars of Debian's libzookeeper-java, or fetches it from Maven Central. */
import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { NEWEST } from "../../../engine/systems/zookeeper/core/releases.ts";
import { fetchWith, type RealSystem } from "../real-system.ts";

/** ZooKeeper's POM marks these as provided, but a server needs them. */
const PROVIDED = ["io.dropwizard.metrics:metrics-core:4.1.12.1", "org.xerial.snappy:snappy-java:1.1.10.5"];
/** The server starts faster without a logger. */
const NO_LOGGER =
  "<exclusions><exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion></exclusions>";

export const REAL_ZOOKEEPER: RealSystem = {
  name: "zookeeper",
  newest: NEWEST,
  variable: "ZOOKEEPER_CLASSPATH",
  usualPath: "/usr/share/java/zookeeper.jar:/usr/share/java/zookeeper-jute.jar",
  pathIn: (folder) => join(folder, "*"),
  releaseAt(path) {
    const { stdout } = spawnSync("java", ["-cp", path, "org.apache.zookeeper.version.VersionInfoMain"], {
      encoding: "utf8",
    });
    return /version (\d+\.\d+\.\d+)/.exec(stdout ?? "")?.[1];
  },
  fetch(release, folder) {
    const pom = join(folder, "pom.xml");
    const needs = [`org.apache.zookeeper:zookeeper:${release}`, ...PROVIDED].map(
      (one) => `<dependency>${tags(one)}${NO_LOGGER}</dependency>`,
    );
    mkdirSync(folder, { recursive: true });
    writeFileSync(
      pom,
      `<project><modelVersion>4.0.0</modelVersion>${tags("lockstep:jars:1")}<dependencies>${needs.join("")}</dependencies></project>`,
    );
    return fetchWith(["mvn"], ["-B", "-f", pom, "dependency:copy-dependencies", `-DoutputDirectory=${folder}`]);
  },
};

function tags(coordinates: string): string {
  const [group, artifact, version] = coordinates.split(":");
  return `<groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version>`;
}
