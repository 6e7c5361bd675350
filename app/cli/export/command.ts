/** `lockstep export` and `npm run picture`. The build bundles this file, so the installed command needs only Node. */
import { standalonePage } from "../../features/export/standalone-page.ts";
import { lockstepLine } from "../../../engine/node/launcher.ts";
import { checkReplaceable } from "../../../engine/node/output-file.ts";
import { renderImage, type VideoEncoder } from "./image.ts";
import { helpOf, parseRequest, type Request } from "./arguments.ts";
import { missingLibrariesIn } from "../../../engine/index.ts";
import { installRuntime } from "../runtime.ts";
import { playerFilesOf, type ReadSite, writeKit } from "./kit.ts";
import { OUTPUT_KINDS, writeOutput } from "./output.ts";
import { bundleOf, readSource } from "./source.ts";

export interface ExportHost {
  /** The command as the user types it. Default: this installation's `lockstep export` */
  readonly command?: string;
  /** The folder with the rasterizer, its fonts and the runtime for users' programs. */
  readonly assets: string;
  readonly readSite: ReadSite;
  /** Only a clone can encode video, which needs a browser. */
  readonly encodeVideo?: VideoEncoder | undefined;
}

/** @returns the exit code */
export async function exportCommand(args: string[], host: ExportHost): Promise<number> {
  try {
    const { command = lockstepLine("export") } = host;
    const request = parseRequest(args, command);
    process.stdout.write(
      `${request === null ? helpOf(command) : await withRuntime(() => carryOut(request, host), host)}\n`,
    );
    return 0;
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
    return 2;
  }
}

/** Loads the runtime only for a source that turns out to need it. */
function withRuntime(task: () => Promise<string>, { assets }: ExportHost): Promise<string> {
  return task().catch(async (error: unknown) => {
    if (missingLibrariesIn(error) === null) throw error;
    await installRuntime(assets);
    return await task();
  });
}

/** @returns the text to print */
async function carryOut(request: Request, host: ExportHost): Promise<string> {
  if (request.kind === "kit") return await writeKit(request, host.readSite);
  checkReplaceable(request.out, "Exporting to", OUTPUT_KINDS[request.kind]);
  const content =
    request.kind === ".html"
      ? await standalonePage(
          await bundleOf(await readSource(request.source, request.prepare), request.lang),
          request.lang,
          playerFilesOf(host.readSite),
        )
      : await renderImage(request, host.assets, host.encodeVideo);
  writeOutput(request.out, content);
  return request.out;
}
