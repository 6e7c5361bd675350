#!/usr/bin/env node
/** The `lockstep` command. Once installed, it needs nothing but Node. */
import { readFileSync } from "node:fs";
import { findArtifacts } from "./artifacts.mjs";
import { runCheck } from "./check.mjs";
import { loadEngine } from "./engine.mjs";
import { exitWith } from "./errors.mjs";
import { runExport } from "./export.mjs";
import { readFlags } from "./flags.mjs";
import { GATEWAY_HELP } from "./gateway.mjs";
import { checkNode } from "./node-version.mjs";
import { OPEN_HELP, readRunFile } from "./open.mjs";
import { serve } from "./serve.mjs";
import { DEFAULT_PORT } from "./server.mjs";

const HELP = `Usage: lockstep [--port N] [--no-open] [--gateway]
       lockstep check FILE                    search your own lock for failures
       lockstep etcd [flags] -- COMMAND …     run tests against a simulated cluster
       lockstep explore [flags] -- COMMAND …  find a fault that fails a test
       lockstep open FILE                     watch a run file from its first fault
       lockstep export SOURCE OUT             write a story as HTML, an image or a kit

Serves Lockstep's page on 127.0.0.1, and opens it in your browser. Each subcommand has its own --help.

  -p, --port N    port to listen on; 0 picks a free port (default: ${DEFAULT_PORT}, or a free one if that is taken)
      --no-open   print the URL without opening a browser
  -v, --version   print the version
  -h, --help      print this help

${GATEWAY_HELP}`;

// A reader such as `head` may close the pipe before the output ends.
process.stdout.on("error", (/** @type {NodeJS.ErrnoException} */ error) => {
  if (error.code !== "EPIPE") throw error;
});

// For `check`, exit code 1 means that the lock has failed.
await main(process.argv.slice(2)).catch((error) => exitWith(error, process.argv[2] === "check" ? 2 : 1));

/** @param {string[]} args */
async function main(args) {
  checkNode();
  const { version } = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));
  if (args[0] === "etcd") process.exit(await (await loadEngine()).etcdCommand(args.slice(1), version));
  if (args[0] === "explore") process.exit(await (await loadEngine()).exploreCommand(args.slice(1), version));
  if (args[0] === "check") return void (process.exitCode = await runCheck(args.slice(1)));
  if (args[0] === "export") return void (process.exitCode = await runExport(args.slice(1)));
  if (args[0] === "open") return await openCommand(args.slice(1));
  const flags = readFlags(args, HELP, { version: { type: "boolean", short: "v" } });
  if (flags.more["version"] !== true) return await serve(await findArtifacts(), flags);
  console.log(version);
}

/** @param {string[]} args */
async function openCommand(args) {
  const flags = readFlags(args, OPEN_HELP, {}, "FILE");
  const runFile = await readRunFile(flags.positionals[0] ?? "");
  await serve(await findArtifacts(), flags, runFile);
}
