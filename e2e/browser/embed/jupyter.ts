/** Runs a notebook with the real Jupyter, converts it to HTML, and serves it in JupyterLab. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { write } from "../../../scripts/lib/files.ts";
import { installCondaTool, succeed } from "./tools.ts";

const NAME = "outage";

interface Notebook {
  readonly htmlFile: string;
  /** JupyterLab runs until `visit` has ended. */
  inLab(visit: (url: string) => Promise<void>): Promise<void>;
}

/** Skips the current test if Jupyter cannot be installed. @param sources one for each code cell */
export async function runNotebook(folder: string, sources: readonly string[]): Promise<Notebook> {
  const command = await installCondaTool("jupyter");
  // Jupyter would keep its signatures and settings in the user's home folder.
  const home = ["JUPYTER_DATA_DIR", "JUPYTER_CONFIG_DIR", "IPYTHONDIR"].map((name) => `${name}=${folder}/.jupyter`);
  const jupyter = [...home, ...command];
  const cells = sources.map((source) => ({
    cell_type: "code",
    source,
    metadata: {},
    outputs: [],
    execution_count: null,
  }));
  write(join(folder, `${NAME}.ipynb`), JSON.stringify({ nbformat: 4, nbformat_minor: 4, metadata: {}, cells }));
  await succeed(folder, "env", ...jupyter, "execute", "--inplace", `${NAME}.ipynb`);
  // A notebook that its reader has run is trusted too.
  await succeed(folder, "env", ...jupyter, "trust", `${NAME}.ipynb`);
  // The tests allow no outside requests, so the page gets no scripts for formulas and widgets.
  const offline = ["mathjax_url", "require_js_url"].map((option) => `--HTMLExporter.${option}=data:,`);
  await succeed(folder, "env", ...jupyter, "nbconvert", "--to=html", ...offline, `${NAME}.ipynb`);
  return { htmlFile: `${NAME}.html`, inLab: (visit) => inLab(folder, jupyter, visit) };
}

async function inLab(folder: string, jupyter: readonly string[], visit: (url: string) => Promise<void>): Promise<void> {
  const quiet = ["--LabApp.news_url=None", "--LabApp.check_for_updates_class=jupyterlab.NeverCheckForUpdate"];
  const flags = ["lab", "--no-browser", "--allow-root", "--ip=127.0.0.1", "--port=0", ...quiet];
  const server = spawn("env", [...jupyter, ...flags], { cwd: folder, detached: true });
  try {
    for await (const line of createInterface(server.stderr)) {
      const [, origin, token] = /(http:\/\/127\.0\.0\.1:[1-9]\d*)\/lab(\?token=\w+)/.exec(line) ?? [];
      if (origin === undefined) continue;
      server.stderr.resume();
      return await visit(`${origin}/lab/tree/${NAME}.ipynb${token}`);
    }
    throw new Error("JupyterLab ended without printing its address.");
  } finally {
    // The server is a grandchild, so its whole group is ended.
    if (server.exitCode === null && server.pid !== undefined) {
      process.kill(-server.pid);
      await once(server, "exit");
    }
  }
}
