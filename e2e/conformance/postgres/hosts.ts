/**
 * Turns the code listings into runnable programs, by supplying the declarations that each expects from its application.
 * The job is driven by lines on stdin. The program prints the token of each write, and each value that it holds until
 * the next line.
 */
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { spawnSync } from "cross-spawn";
import type { ListingLanguage } from "../../../engine/labs/listings/listings.ts";

export interface ListingHost {
  readonly language: ListingLanguage;
  readonly needs: string;
  /** @returns for each listing, the command that runs it in that folder */
  build(folder: string, sources: readonly string[]): (readonly [string, ...string[]])[];
}

const PINS = join(import.meta.dirname, "../../../scripts/listings");
const PGX = "github.com/jackc/pgx/v5@v5.7.6";
const JDBC = "org.postgresql:postgresql:42.7.8";

function write(folder: string, path: string, text: string): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
}

const run = (cwd: string, tool: string, ...args: string[]): void => {
  const { status, stdout, stderr } = spawnSync(tool, args, { cwd, encoding: "utf8" });
  if (status !== 0) throw new Error(`${tool} failed:\n${stdout}${stderr}`);
};

/** Selects the lines for the names that the listing declares. */
function suppliedLines(source: string, lines: Readonly<Record<string, string>>): string {
  const declared = /application brings\.\n([^]*?)\n\n/.exec(source)?.[1]?.replaceAll(/\/\/.*/g, "") ?? "";
  return Object.entries(lines)
    .flatMap(([name, line]) => (new RegExp(`\\b${name}\\b`).test(declared) ? line : []))
    .join("\n");
}

const goHost = (source: string): string => `package listing
import ("context"; "database/sql"; "fmt"; "os"; _ "github.com/jackc/pgx/v5/stdlib")
type printer struct{}
func (printer) Write(_ string, token ...int64) { fmt.Println(token) }
func Main() error {
  lines := make(chan string)
  go func() { for line := ""; ; lines <- line { if _, err := fmt.Scanln(&line); err != nil { close(lines); return } } }()
  ctx, lock = context.Background(), os.Getenv("LOCK")
  db, _ = sql.Open("pgx", "default_query_exec_mode=exec")
  ${suppliedLines(source, {
    me: 'me = os.Getenv("ME")',
    id: "id = me",
    ttl: "ttl = 600e9",
    period: "period = 50e6",
    retry: "retry = 50e6",
    job: "job, resource = lines, printer{}",
    lost: 'lost = func() error { fmt.Fprintln(os.Stderr, "lost"); return nil }',
    think: "think = func(value int) int { fmt.Println(value); <-lines; return value + 1 }",
  })}
  return run()
}`;

const javaHost = (source: string): string => `
class Host extends Listing {
  final java.util.Scanner lines = new java.util.Scanner(System.in);
  void lost() { System.err.println("lost"); }
  int think(int value) { System.out.println(value); if (lines.hasNext()) lines.next(); return value + 1; }
  Host() {
    var source = new org.postgresql.ds.PGSimpleDataSource();
    source.setUrl("jdbc:postgresql://127.0.0.1:" + System.getenv("PGPORT") + "/postgres?user=postgres&prepareThreshold=0");
    db = source;
    lock = System.getenv("LOCK");
    ${suppliedLines(source, {
      me: 'me = System.getenv("ME");',
      id: "id = me;",
      ttl: "ttl = 600_000;",
      period: "period = 50;",
      retry: "retry = 50;",
      job: "job = () -> lines; resource = (item, token) -> System.out.println(java.util.Arrays.toString(token));",
    })}
  }
  public static void main(String[] args) throws Exception { new Host().run(); }
}`;

const NODE_HOST = `
import { createInterface } from "node:readline";
import pg from "pg";
const lines = createInterface(process.stdin)[Symbol.asyncIterator]();
Object.assign(globalThis, {
  pool: new pg.Pool(), lock: process.env.LOCK, me: process.env.ME, id: process.env.ME, ttl: 600_000, period: 50, retry: 50,
  job: lines, resource: { write: (_, token = "") => console.log(token) }, lost: () => console.error("lost"),
  think: async (value) => { console.log(String(value)); await lines.next(); return value + 1; },
});
await run();
await pool.end();`;

export const HOSTS: readonly ListingHost[] = [
  {
    language: "typescript",
    needs: "npm",
    build(folder, sources) {
      for (const pin of ["package.json", "package-lock.json"]) copyFileSync(join(PINS, pin), join(folder, pin));
      run(folder, "npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund");
      for (const [i, source] of sources.entries()) write(folder, `l${i}.ts`, source + NODE_HOST);
      return sources.map((_, i) => [process.execPath, `l${i}.ts`]);
    },
  },
  {
    language: "go",
    needs: "go",
    build(folder, sources) {
      for (const [i, source] of sources.entries()) {
        write(folder, `l${i}/listing.go`, source);
        write(folder, `l${i}/host.go`, goHost(source));
      }
      const imports = sources.map((_, i) => `import l${i} "hosts/l${i}"`).join("\n");
      const mains = `map[string]func() error{${sources.map((_, i) => `"${i}": l${i}.Main`).join(", ")}}`;
      write(
        folder,
        "main.go",
        `package main\nimport "os"\n${imports}\nfunc main() { if err := (${mains})[os.Args[1]](); err != nil { panic(err) } }`,
      );
      write(folder, "go.mod", `module hosts\ngo 1.23.0\nrequire ${PGX.replace("@", " ")}\n`);
      run(folder, "go", "build", "-mod=mod", "-trimpath", "-o", "hosts", ".");
      return sources.map((_, i) => [join(folder, "hosts"), String(i)]);
    },
  },
  {
    language: "java",
    needs: "mvn",
    build(folder, sources) {
      run(
        folder,
        "mvn",
        "-B",
        "-q",
        "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy",
        `-Dartifact=${JDBC}`,
        "-DoutputDirectory=.",
      );
      for (const [i, source] of sources.entries())
        write(folder, `l${i}/Listing.java`, `package l${i}; ${source}${javaHost(source)}`);
      const path = ["-cp", `.${delimiter}*`];
      run(folder, "javac", ...path, ...sources.map((_, i) => `l${i}/Listing.java`));
      return sources.map((_, i) => ["java", "-XX:TieredStopAtLevel=1", ...path, `l${i}.Host`]);
    },
  },
];
